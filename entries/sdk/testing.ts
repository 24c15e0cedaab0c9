export { type StoreCheck, storeChecks } from "@mobilecoin-ts/sdk/testing";
