export { findRepeatedNode } from "./network/repeated-node.ts";
export { listDistinctArchives } from "./sources/distinct-archives.ts";
export { agreedHeaders, findHeaderError } from "./sync/header-agreement.ts";
export { SYNC_TASK } from "./sync/ledger-sync.ts";
export { VerifiedChain } from "./sync/verified-chain.ts";
export { CLOCK_SKEW_SECONDS } from "./times/claims.ts";
export { BACKFILL_TASK, TimeRecorder } from "./times/time-recorder.ts";
