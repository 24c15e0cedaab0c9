import type { Scalar } from "@mobilecoin-ts/curve";
import { abortable } from "@mobilecoin-ts/runtime";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { missingBlock } from "../network/call-failure.ts";
import type { LedgerAccess, LedgerHeights } from "../network/ledger-access.ts";
import type { ScannedBlock } from "../network/scanned-block.ts";
import { checkedBlocks } from "../scan/checked-blocks.ts";
import { checkHere, InlineChecker, type OutputChecker } from "../scan/output-checker.ts";
import { ThreadChecker } from "../scan/thread-checker.ts";
import type { ContentPiece } from "../store/content-pieces.ts";
import type { AccountSource, ServiceHeights, SourceSyncOptions } from "./account-source.ts";
import { otherLedger } from "./ledger-binding.ts";
import type { BlockOutputs } from "./read-block.ts";
import type { Subaddresses } from "./subaddress-book.ts";
import type { WalletState } from "./wallet-state.ts";

/**
 * The default minimum number of outputs for a multithreaded scan. With fewer outputs, starting the threads takes longer than
 * the scan itself.
 */
const MIN_OUTPUTS_FOR_THREADS = 20_000n;

/** Scans every block for an account's outputs. */
export class LedgerSource implements AccountSource {
  readonly outputs: WalletState;
  readonly pollInterval = 50;
  readonly #ledger: LedgerAccess;
  readonly #viewPrivateKey: Scalar;
  #blockCount = 0n;
  #isLedgerChecked = false;

  constructor(ledger: LedgerAccess, outputs: WalletState, viewPrivateKey: Scalar) {
    this.#ledger = ledger;
    this.outputs = outputs;
    this.#viewPrivateKey = viewPrivateKey;
  }

  get heights(): ServiceHeights {
    return { ledger: this.#blockCount, known: this.#blockCount };
  }

  async sync({ signal, onProgress, throttle }: SourceSyncOptions): Promise<void> {
    const heights = await abortable(this.#ledger.heights?.() ?? this.#ledger.networkState(), signal);
    await abortable(this.#requireSameLedger(heights), signal);
    const { blockCount } = heights;
    this.#blockCount = blockCount;
    if (blockCount >= this.outputs.blockCount) await this.outputs.completeKeyImageLog(this.#ledger, signal);
    if (blockCount <= this.outputs.blockCount) return;
    using checker = this.#checkerFor(heights);
    const scan = checkedBlocks(this.#ledger.blocks(this.outputs.blockCount, blockCount), checker);
    try {
      for (;;) {
        const { done, value } = await abortable(scan.next(), signal);
        if (done === true) return;
        for (const { block, checked } of value) {
          if (checked.opened.length > 0) await this.outputs.prepare(checked, signal);
          signal?.throwIfAborted();
          this.outputs.apply(block, checked);
          onProgress?.({ blocks: this.outputs.blockCount, of: blockCount });
        }
        if (throttle !== undefined) await abortable(throttle(), signal);
      }
    } finally {
      // Do not await this, because a pending read may be slow.
      scan.return(undefined).catch(() => {});
    }
  }

  applyBlock(block: ScannedBlock, { blockCount, highestTokenId }: LedgerHeights): boolean {
    const { outputs } = this;
    if (!this.#isLedgerChecked || !outputs.hasCompleteLog || block.index !== outputs.blockCount) return false;
    const checked = checkHere([block], { viewPrivateKey: this.#viewPrivateKey, highestTokenId });
    // Finding an output's subaddress can take too long for a synchronous call.
    if (checked.opened.length > 0) return false;
    this.#blockCount = blockCount;
    outputs.apply(block, checked);
    return true;
  }

  /**
   * Checks that the state was synced from this ledger. This is needed for a state that has no `LedgerBinding`, such as
   * the result of `Wallet.store()`, and for a fork that has the same origin block.
   */
  async #requireSameLedger({ blockCount }: LedgerHeights): Promise<void> {
    if (this.#isLedgerChecked) return;
    if (this.outputs.blockCount > 0n) {
      for await (const first of this.#ledger.blocks(0n, 1n)) {
        if (this.outputs.isOfOtherThan(first)) throw otherLedger();
      }
    }
    const scanned = this.outputs.blockCount;
    // A ledger that is still catching up is compared again at the next sync.
    if (scanned > blockCount) return;
    if (scanned > 1n) {
      for await (const newest of this.#ledger.blocks(scanned - 1n, scanned)) {
        if (this.outputs.isOfOtherThan(newest)) throw otherLedger();
      }
    }
    this.#isLedgerChecked = true;
  }

  async verify(txos: readonly SyncedTxo[], signal: AbortSignal | undefined): Promise<void> {
    const missing = await this.outputs.completeKeyImageLog(this.#ledger, signal);
    if (missing !== undefined) throw missingBlock("NodeUnavailable", missing);
    await this.outputs.load(txos.map(({ keyImage }) => keyImage));
    this.outputs.verify(txos);
  }

  #checkerFor({ txOutCount, highestTokenId }: LedgerHeights): OutputChecker {
    const { scanThreads } = this.#ledger;
    const options = { viewPrivateKey: this.#viewPrivateKey, highestTokenId };
    const minOutputs = scanThreads?.minOutputs ?? MIN_OUTPUTS_FOR_THREADS;
    return scanThreads !== undefined && txOutCount - this.outputs.txOutCount > minOutputs
      ? new ThreadChecker(options, scanThreads)
      : new InlineChecker(options);
  }

  async readBlock(index: bigint): Promise<BlockOutputs> {
    for await (const block of this.#ledger.blocks(index, index + 1n)) if (block.index === index) return block;
    throw missingBlock("NodeUnavailable", index);
  }

  lookAt(subaddresses: Subaddresses): void {
    this.outputs.lookAt(subaddresses);
  }

  store(): Uint8Array {
    return this.outputs.store();
  }

  storedPieces(): readonly ContentPiece[] {
    return this.outputs.storedPieces();
  }
}
