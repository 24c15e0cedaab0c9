export { SYNC_TASK } from "./sync/ledger-sync.ts";
