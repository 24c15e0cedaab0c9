export { MemoryLedgerService } from "./memory-ledger-service.ts";
export { MemoryReports } from "./memory-reports.ts";
export { MemoryView } from "./memory-view.ts";
export { PHONE_SDKS, PhoneContractError, StrictPhone } from "./strict-phone.ts";
