/**
 * Converts the account states of releases 0.2 to 0.7 when they are read. The next save writes the current format.
 *
 * A conversion in this directory writes only formats that the previous release reads, so that both can share a store. It
 * is repeated if its write is interrupted. Stores may still have records of the retired kinds `open-payment`, `first sync`
 * and `receipt message`, which nothing reads, so do not reuse those names.
 */
import { DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { ACCOUNT_STATE } from "../account/state/account-records.ts";
import { joinPieces, type StoredState } from "../account/state/stored-state.ts";
import type { WalletRecords } from "../store/wallet-records.ts";

/** A state from which a block scan can resume. */
export interface LedgerState extends StoredState {
  readonly firstBlock: bigint;
  /** See `WalletState.recheckFrom`. Defaults to 0. */
  readonly recheckFrom?: bigint;
  /** Whether `recheckFrom` is only a guess, so that the outputs which the log accounts for can still be shown. */
  readonly mayHaveWholeLog?: boolean;
}

/** Reads the state of a Fog wallet that has none under its own id. Release 0.2 stored it under the empty id. */
export function readFormerFogState(records: WalletRecords): Promise<Uint8Array | undefined> {
  return records.get(ACCOUNT_STATE, "");
}

/**
 * Returns a ledger wallet's state with the facts that earlier releases did not store.
 *
 * @param firstBlock The block at which the caller wants the scan to start.
 */
export function migrateLedgerState(state: StoredState, firstBlock: bigint): LedgerState {
  const { keyImages, logLink, firstUnlogged } = state;
  return {
    ...state,
    firstBlock: state.firstBlock ?? inferScanStart(state, firstBlock),
    // Releases 0.4 and 0.5 logged blocks out of order after a switch from Fog.
    keyImages: [...keyImages].sort((a, b) => Number(a.blockIndex - b.blockIndex)),
    // Releases up to 0.5 stored no link, and used their log even if it had a gap.
    recheckFrom: logLink === undefined ? (firstUnlogged ?? inferFirstUnlogged(state)) : 0n,
    mayHaveWholeLog: firstUnlogged === undefined && keyImages.length > 0,
  };
}

/**
 * Returns a Fog wallet's encoded recovery scan, the block at which its next recovery continues, and the tracked
 * subaddresses that `state` does not list.
 *
 * @param client The Fog client that was restored from `state`.
 * @param recoveredEnd The block count up to which `state` has the findings of completed scans.
 */
export function migrateFogState(
  state: StoredState,
  client: {
    readonly snapshot: { readonly recoveredBlockCount: bigint };
    readonly searchedSubaddresses: Iterable<bigint>;
  },
  recoveredEnd: BlockCount | undefined,
) {
  // Releases before 0.8 removed the findings from a completed scan, and continued with the remainder.
  const hasCompleted = state.recoveredBlockCount > 0n || client.snapshot.recoveredBlockCount > 0n;
  const isRemainder = state.recovery.length > 0 && state.recoveryCount === undefined && hasCompleted;
  // Release 0.2 stored the tracked subaddresses only in the Fog client's state.
  const searched = state.subaddresses.length === 0 ? [...client.searchedSubaddresses] : [];
  return {
    scan: isRemainder ? undefined : joinPieces(state.recovery),
    continuesAt: isRemainder ? recoveredEnd : state.continuesAt,
    unlisted: searched.filter((index) => index !== DEFAULT_SUBADDRESS),
  };
}

/**
 * Returns the block at which a scan of release 0.2 started: block 0 if the scan included it, or else a nonzero
 * `firstBlock`, or else the earliest block that the state is known to include.
 */
function inferScanStart(state: StoredState, firstBlock: bigint): bigint {
  if (state.firstPublicKey.length > 0) return 0n;
  if (firstBlock > 0n) return firstBlock;
  let first: bigint = state.blockCount;
  for (const { blockIndex } of [...state.outputs, ...state.unverified.map(({ found }) => found)]) {
    if (blockIndex < first) first = blockIndex;
  }
  return first;
}

/**
 * Infers `firstUnlogged` for a state from release 0.2 or 0.3. A block that pays the account has key images unless it
 * mints, so if none were logged for it, the block probably came from Fog. A wrong guess only costs a lookup.
 */
function inferFirstUnlogged({ unclaimed, unverified, keyImages }: StoredState): bigint {
  const logged = new Set(keyImages.map(({ blockIndex }) => blockIndex));
  const blocks = [...unclaimed, ...unverified.map(({ found }) => found)].map(({ blockIndex }) => blockIndex);
  return blocks.every((block) => logged.has(block)) ? 0n : blocks.sort((a, b) => Number(a - b))[0]! + 1n;
}
