/**
 * A recovery scan downloads blocks outside the enclave. The operator sees the block at which it starts or resumes, and
 * its speed, which is slightly lower for a block with many of the account's outputs. A `firstBlock`, like the blocks
 * that `planScan` samples, reveals the account's approximate age. A wallet never starts a scan automatically, because
 * an operator that withheld a record can guess that the next client to scan is its owner.
 *
 * No recovered key image is queried before the scan is complete, and that query is sent even if the scan found nothing.
 * Its size class counts all recovered outputs, including spent ones. The subaddresses that had funds are then added to
 * Fog view's queries, which reveals their number but not their indices.
 */
import type { ViewAccountKey } from "@mobilecoin-ts/account";
import type { LedgerClient, RecoveredOutputs } from "@mobilecoin-ts/fog/client";
import { type BlockCount, recordOfTxOut, type TxOutRecord } from "@mobilecoin-ts/transaction";
import type { SyncOptions } from "../../account/account-source.ts";
import { entriesOf } from "../../account/archive/spent-history.ts";
import type { Lock } from "../../account/outputs/lock-output.ts";
import type { FoundTxOut } from "../../account/outputs/wallet-tx-out.ts";
import {
  decodeStoredState,
  EMPTY_STATE,
  joinPieces,
  StateEncoder,
} from "../../account/state/stored-state.ts";
import type { WalletState } from "../../account/state/wallet-state.ts";
import { isInvoiceIndex } from "../../account/subaddresses/invoice-index.ts";
import { SubaddressBook } from "../../account/subaddresses/subaddress-book.ts";
import { SdkError } from "../../error.ts";
import { checkedBlocks } from "../../scan/checked-blocks.ts";
import { fogBlocks } from "./fog-blocks.ts";
import type { FogOutputs } from "./fog-outputs.ts";

/**
 * Runs a recovery scan. It downloads the available blocks before index `to` from Fog ledger, and applies them to the
 * view-only state `scan`. The requests do not depend on the results, so they do not reveal which blocks contain the
 * account's outputs.
 *
 * @param discard Called if two blocks contradict each other. Either can be wrong, so the scan must not be resumed.
 * @throws SdkError `FogUnavailable` if Fog lacks blocks or their output indexes are not contiguous.
 */
export async function scanFogBlocks(
  ledger: Pick<LedgerClient, "blocks">,
  scan: WalletState,
  to: BlockCount,
  { signal, onProgress }: SyncOptions,
  discard: () => void,
): Promise<void> {
  const checker = scan.createChecker();
  for await (const blocks of fogBlocks(ledger, scan.blockCount, to, signal)) {
    for await (const batch of checkedBlocks(blocks, checker)) {
      signal?.throwIfAborted();
      for (const { block, checked } of batch) {
        if (scan.txOutCount > 0n && block.firstTxOutIndex !== scan.txOutCount) {
          discard();
          throw new SdkError(
            "FogUnavailable",
            `Fog ledger's output indexes are not contiguous at block ${scan.blockCount}; call recover again, or use another Fog provider`,
            { retryable: true },
          );
        }
        scan.apply(block, checked);
      }
      onProgress?.({ blocks: scan.blockCount, of: to });
    }
  }
  if (scan.blockCount < to) throw recoveryIsBehind();
}

export function recoveryIsBehind(): SdkError {
  const message = "recovery is incomplete because Fog is behind; call recover again to continue";
  return new SdkError("FogUnavailable", message, { retryable: true });
}

interface Findings extends RecoveredOutputs {
  readonly locks: readonly Lock[];
}

/** Returns an output in the form of a Fog record. */
export function toFogRecord({
  txOut,
  globalIndex,
  blockIndex,
  receivedAt,
}: Omit<FoundTxOut, "sharedSecret">): TxOutRecord {
  return recordOfTxOut(txOut, { globalIndex, blockIndex, timestamp: receivedAt ?? 0n });
}

/** Returns the outputs and locks that a scan has found. */
export function findingsOf(view: ViewAccountKey, scan: WalletState): Findings {
  const state = decodeStoredState(view, scan.store());
  const outputs = [...state.unverified.map(({ found }) => found), ...state.unclaimed];
  return {
    blockCount: state.blockCount,
    records: outputs.map(toFogRecord),
    subaddresses: new Set(state.unverified.map(({ subaddressIndex }) => subaddressIndex)),
    locks: entriesOf(state.history).flatMap(({ locks }) => locks),
  };
}

/**
 * Returns the state of a scan that continues at `blockCount`. It has the subaddresses that earlier scans tracked, and
 * their unclaimed outputs, because later payments can bring those within the gap limit.
 */
export async function encodeContinuation(
  view: ViewAccountKey,
  outputs: FogOutputs,
  blockCount: bigint,
  gapLimit: bigint,
): Promise<Uint8Array> {
  const { firstBlock } = outputs;
  const isScanned = ({ blockIndex }: Pick<FoundTxOut, "blockIndex">) =>
    firstBlock <= blockIndex && blockIndex < blockCount;
  const unclaimed = outputs.state.unclaimed.filter(isScanned);
  const owned = await outputs.filter(isScanned);
  const subaddresses = new SubaddressBook(view, gapLimit);
  for (const { subaddressIndex } of owned) {
    if (isInvoiceIndex(subaddressIndex)) subaddresses.add(subaddressIndex);
    else subaddresses.noteUse(subaddressIndex);
  }
  return joinPieces(
    new StateEncoder(view).piecesOf({
      ...EMPTY_STATE,
      firstBlock: blockCount,
      blockCount,
      unclaimed,
      subaddresses: subaddresses.ranges,
    }),
  );
}

/** Returns the first block that a state has scanned. */
export function findFirstScanned({ coverage }: WalletState): bigint {
  return coverage.kind === "fromBlock" ? coverage.firstBlock : 0n;
}
