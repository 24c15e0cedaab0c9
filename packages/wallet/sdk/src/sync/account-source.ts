import type { AccountKey } from "@mobilecoin-ts/account";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type { ContentPiece } from "../store/content-pieces.ts";
import type { IndexRange } from "./index-ranges.ts";
import type { OwnedOutputs } from "./owned-outputs.ts";
import type { BlockOutputs } from "./read-block.ts";
import type { Subaddresses } from "./subaddress-book.ts";

export interface SyncOptions {
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: { readonly blocks: bigint; readonly of: bigint }) => void;
}

/** What `WalletOptions` says of an account. */
export interface AccountSourceOptions {
  readonly account: AccountKey;
  readonly subaddresses: Iterable<Subaddresses>;
  readonly gapLimit: bigint | undefined;
  readonly stored: Uint8Array | undefined;
  /** The first block that can contain the account's outputs. Over Fog, only the recovery scan uses it. */
  readonly firstBlock?: bigint | undefined;
  /** The subaddresses that earlier sessions on the same store issued, over Fog and over a ledger. */
  readonly issued?: { readonly overFog: readonly IndexRange[]; readonly overLedger: readonly IndexRange[] };
}

/** How far the services are that a wallet asks, in numbers of blocks, as of their last answers. */
export interface ServiceHeights {
  readonly ledger: BlockCount;
  /** Where Fog finds the account's outputs. */
  readonly view?: BlockCount;
  /** The most that any server was heard to have. */
  readonly known: BlockCount;
}

/** Where a wallet learns what its account owns. */
export interface AccountSource {
  /** As of the last `sync`. */
  readonly outputs: OwnedOutputs;
  readonly heights: ServiceHeights;
  /** Milliseconds between looks while a payment is waited for. */
  readonly pollInterval: number;
  /** Learns what is new. Calls come one after another. */
  sync(options: SyncOptions): Promise<void>;
  /**
   * Scans blocks for outputs that `sync` cannot find, and returns the block count that it reached. The next `sync`
   * reports those outputs. It can run at the same time as `sync`. Sources that read all blocks do not have it.
   */
  recover?(options: SyncOptions): Promise<BlockCount>;
  /** Returns all outputs of a synced block, with which a wallet checks that a payment reached its payees. */
  readBlock?(index: BlockIndex): Promise<BlockOutputs>;
  /**
   * Adds the key images of unverified outputs together with their spends, so that a spent output never looks unspent. A
   * source needs this only if it does not see the key images of blocks.
   */
  verify?(txos: readonly SyncedTxo[], signal: AbortSignal | undefined): Promise<void>;
  /** Asks what is spent of outputs whose key images were told since the last `sync`, where the source does not know by itself. */
  learnSpent?(): Promise<void>;
  /** @throws RangeError for an index that is no u64, and for more subaddresses than can be looked at */
  lookAt(subaddresses: Subaddresses): void;
  /** What is known, to go on from another time; undefined where it is learnt anew. */
  store(): Uint8Array | undefined;
  /** The same in pieces, for sources that have much to keep. */
  storedPieces?(): readonly ContentPiece[];
}
