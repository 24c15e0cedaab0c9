export { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
