export type { LastBlockInfo } from "@mobilecoin-ts/connection";
export { type Clock, systemClock } from "@mobilecoin-ts/runtime";
export { LedgerSyncError } from "./error.ts";
export { type NetworkStateOptions, NetworkStateTracker } from "./network/network-state.ts";
export { defaultQuorumSize, networkOfPeers, parseQuorumSet } from "./network/quorum-set-json.ts";
export { openDestination } from "./publish/destination.ts";
export { fileDestination } from "./publish/file-destination.ts";
export { LedgerPublisher, type StartFrom } from "./publish/ledger-publisher.ts";
export {
  type BlockSource,
  grpcBlockSource,
  MAX_BLOCKS_PER_ANSWER,
  type PolledBlockSource,
} from "./sources/block-source.ts";
export { archiveFetcher, archiveSource, type ContentsSource } from "./sources/contents-source.ts";
export { type EvidenceSource, grpcEvidenceSource } from "./sources/evidence-source.ts";
export { fetchNodeIdentity } from "./sources/node-identity.ts";
export { catchUp, type FollowLedgerOptions, followLedger } from "./sync/follow-ledger.ts";
export { observeLedger } from "./sync/ledger-metrics.ts";
export { LedgerSync, type LedgerSyncOptions } from "./sync/ledger-sync.ts";
export type { SyncStall } from "./sync/sync-stall.ts";
export { convertWatcherDb } from "./watcher/convert-watcher-db.ts";
export { type EvidenceJudge, evidenceJudge } from "./watcher/evidence-verifier.ts";
export { Watcher, type WatcherOptions } from "./watcher/watcher.ts";
export { readWatcherConfig, type WatcherConfig } from "./watcher/watcher-config.ts";
export { type SignerRecord, type Timestamp, type Violation, WatcherDb } from "./watcher/watcher-db.ts";
