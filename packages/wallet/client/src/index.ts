export { openWallet, updatedNetwork } from "@mobilecoin-ts/sdk";
export * from "./basics.ts";
