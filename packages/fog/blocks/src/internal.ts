export { LedgerHeight } from "./ledger-height.ts";
