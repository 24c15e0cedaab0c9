export { connectWebHid, type LedgerTransport } from "@mobilecoin-ts/sdk/ledger-device/webhid";
