import type { BlockCount } from "@mobilecoin-ts/transaction";

/** The position of a recovery scan. */
export interface RecoveryProgress {
  readonly scannedBlockCount: BlockCount;
  readonly targetBlockCount: BlockCount;
}

/** An account's scan that has failed at a block, and is being retried. */
export interface StalledScan {
  readonly accountId: string;
  readonly blockIndex: bigint;
  /** A description of the problem and its fix. It contains no secrets. */
  readonly reason: string;
}

export type SyncState =
  /** Balances and the deposit feed include every block that the network is known to have. */
  | "synced"
  /** The network has not responded yet. */
  | "starting"
  /** The network has stopped responding, or no quorum confirms its height, so the height is unknown. */
  | "unreachable"
  /** The local ledger, or Fog, has fewer blocks than the network. */
  | "ledgerBehind"
  /** The local ledger or the wallet database belongs to a different chain than the network. No funds are reported. */
  | "ledgerMismatch"
  /** The service cannot write to its database, for example because the disk is full. */
  | "storeUnavailable"
  /** The blocks are available, but an account or the deposit feed has not processed all of them, or old outputs are being checked. */
  | "scanning";

/** Describes how current the service's data is. */
export interface SyncStatus {
  readonly state: SyncState;
  /** A description of the difference and its fix, if `state` is `ledgerMismatch`. */
  readonly mismatch?: string;
  /** A description of the problem, if `state` is `storeUnavailable`. */
  readonly storeProblem?: string;
  /** Whether `state` is `synced`. This is false for a moment after every new block. */
  readonly isSynced: boolean;
  /**
   * Whether the service is ready to receive traffic. Unlike `isSynced`, this stays true during the few seconds needed
   * to process a new block.
   *
   * It becomes true once the service has caught up. It is then false only while the network is unreachable, the ledger
   * sync is stalled, the store is unwritable or belongs to another chain, an account is being imported or rescanned, or
   * the service is more than 10 blocks behind. An unscanned block or a failing account makes it false after 5 seconds.
   * A background scan does not affect it, even if that scan is stalled.
   */
  readonly isReady: boolean;
  /** @internal Whether the service would be ready without the accounts that are in a long scan. Default: `isReady`. */
  readonly isServing?: boolean;
  readonly networkBlockCount: BlockCount;
  /** The lowest block count among the ledger and all accounts. */
  readonly syncedBlockCount: BlockCount;
  readonly blocksBehind: bigint;
  /** How long the service has been trying to catch up to a block that the network reported, in seconds. */
  readonly lagSeconds: number;
  /** The speed and the estimated remaining time of a first sync or a rescan. Absent unless the service is far behind. */
  readonly progress?:
    | { readonly blocksPerSecond: number; readonly remainingSeconds: number | undefined }
    | undefined;
  /** @internal Whether the service keeps up, but blocks arrive so often that waiting for `isSynced` may never end. */
  readonly isTrailing?: boolean;
  /** @internal Whether the feeds have every event that an earlier store can have delivered, except those of `scanningAccountIds`. */
  readonly hasCompleteFeeds?: boolean;
  /** @internal The accounts that are reading old blocks: in an import, a rescan or a background scan. */
  readonly scanningAccountIds?: readonly string[];
  /** @internal The number of blocks that all synced accounts have scanned. An unreadable block among them does not stall the service. */
  readonly scannedBlockCount?: BlockCount;
  /** @internal The scans of verified blocks that cannot continue. Each one affects only its own account. */
  readonly stalledScans?: readonly StalledScan[];
  /** @internal The deposit feed has every block that the network had this many milliseconds ago, except for accounts in a long scan. */
  readonly depositAgeMs?: number;
  /**
   * The ids of the stored accounts whose payments may not be detected: those without the network's Fog if the service trusts Fog,
   * and those with more subaddresses than the service can search.
   */
  readonly unservedAccountIds: readonly string[];
  /** Present unless every migrated balance has matched its source. It does not affect readiness. */
  readonly migration?: MigrationStatus | undefined;
  /** The number of blocks for which failed payments still read as pending. Present only during that wait after a restore. */
  readonly restoreBlocksRemaining?: bigint | undefined;
}

/** The accounts that were migrated from other software, and whose balances have not matched the old database. */
export interface MigrationStatus {
  /** The accounts whose balances have not been compared yet. */
  readonly unverifiedAccountIds: readonly string[];
  readonly mismatchedAccountIds: readonly string[];
}
