export {
  type BlockSource,
  type Clock,
  type ContentsSource,
  type FollowLedgerOptions,
  followLedger,
  type LastBlockInfo,
  type LedgerSyncOptions,
  type NetworkStateOptions,
  NetworkStateTracker,
  type PolledBlockSource,
  type SyncStall,
} from "@mobilecoin-ts/ledger-sync";
