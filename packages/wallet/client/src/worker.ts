export { generateMnemonic } from "@mobilecoin-ts/account";
export * from "@mobilecoin-ts/sdk/worker";
export * from "./shared.ts";
