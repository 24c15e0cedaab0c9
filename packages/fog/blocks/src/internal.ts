export type { KeyImageRange } from "./block-provider.ts";
export { readKeyImageRange } from "./key-image-range.ts";
export { BLOCK_POLL_INTERVAL_MS, LedgerHeight } from "./ledger-height.ts";
export { isTimestampFinal } from "./timestamps.ts";
