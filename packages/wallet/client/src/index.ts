export { openWallet } from "@mobilecoin-ts/sdk";
export * from "./basics.ts";
