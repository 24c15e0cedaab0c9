import type { ViewAccountKey } from "@mobilecoin-ts/account";
import type { LedgerClient, RecoveredOutputs } from "@mobilecoin-ts/fog/client";
import { type BlockCount, recordOfTxOut } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { checkedBlocks } from "../scan/checked-blocks.ts";
import type { SyncOptions } from "./account-source.ts";
import { fogBlocks } from "./fog-blocks.ts";
import type { Lock } from "./lock-output.ts";
import { entriesOf, NO_HISTORY } from "./spent-history.ts";
import { decodeStoredState, joinPieces, StateEncoder } from "./stored-state.ts";
import type { WalletState } from "./wallet-state.ts";

/**
 * Runs a recovery scan. It downloads the available blocks before index `to` from Fog ledger, and applies them to the
 * view-only state `scan`. The requests do not depend on the results, so they do not reveal which blocks contain the
 * account's outputs.
 */
export async function scanFogBlocks(
  ledger: Pick<LedgerClient, "blocks">,
  scan: WalletState,
  to: BlockCount,
  { signal, onProgress }: SyncOptions,
): Promise<void> {
  const checker = scan.createChecker();
  for await (const blocks of fogBlocks(ledger, scan.blockCount, to, signal)) {
    for await (const batch of checkedBlocks(blocks, checker)) {
      signal?.throwIfAborted();
      for (const { block, checked } of batch) scan.apply(block, checked);
      onProgress?.({ blocks: scan.blockCount, of: to });
    }
  }
}

export function recoveryIsBehind(): SdkError {
  const message = "recovery is incomplete because Fog is behind; call recover again to continue";
  return new SdkError("FogUnavailable", message, { retryable: true });
}

interface Findings extends RecoveredOutputs {
  readonly locks: readonly Lock[];
  /**
   * The stored state from which the next scan continues. It contains the scan position, the tracked subaddresses, and
   * any outputs sent to untracked subaddresses. Those outputs are kept because later payments can cause the wallet to
   * start tracking their subaddresses.
   */
  readonly remainder: Uint8Array;
}

/** Splits a scan into the outputs that it found and the state from which the next scan continues. */
export function findingsOf(view: ViewAccountKey, scan: WalletState): Findings {
  const state = decodeStoredState(view, scan.store());
  const outputs = [...state.unverified.map(({ found }) => found), ...state.unclaimed];
  const pieces = new StateEncoder(view).piecesOf({ ...state, unverified: [], history: NO_HISTORY });
  return {
    blockCount: state.blockCount,
    records: outputs.map(({ txOut, globalIndex, blockIndex, receivedAt }) =>
      recordOfTxOut(txOut, { globalIndex, blockIndex, timestamp: receivedAt ?? 0n }),
    ),
    subaddresses: new Set(state.unverified.map(({ subaddressIndex }) => subaddressIndex)),
    locks: entriesOf(state.history).flatMap(({ locks }) => locks),
    remainder: joinPieces(pieces),
  };
}
