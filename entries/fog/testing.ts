export { MemoryLedgerService, MemoryReports, MemoryView } from "@mobilecoin-ts/fog/testing";
