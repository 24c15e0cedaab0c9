import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { abortable } from "@mobilecoin-ts/runtime";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type {
  AccountSource,
  RecoverOptions,
  ServiceHeights,
  SourceSyncOptions,
  SyncOptions,
} from "../../account/account-source.ts";
import type { Spending, Spends } from "../../account/state/key-image-log.ts";
import type { WalletState } from "../../account/state/wallet-state.ts";
import type { Subaddresses } from "../../account/subaddresses/subaddress-book.ts";
import { SdkError } from "../../error.ts";
import { missingBlock } from "../../network/call-failure.ts";
import type { LedgerAccess, LedgerHeights } from "../../network/ledger-access.ts";
import { readLedgerBlock } from "../../network/read-ledger-block.ts";
import { checkedBlocks } from "../../scan/checked-blocks.ts";
import { checkHere, InlineChecker, type OutputChecker } from "../../scan/output-checker.ts";
import type { BlockOutputs, ScannedBlock } from "../../scan/scanned-block.ts";
import { ThreadChecker } from "../../scan/thread-checker.ts";
import type { ContentPiece } from "../../store/content-pieces.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { otherLedger } from "../binding/ledger-binding.ts";

/**
 * The default minimum number of outputs for a multithreaded scan. With fewer outputs, starting the threads takes longer than
 * the scan itself.
 */
const MIN_OUTPUTS_FOR_THREADS = 20_000n;

/** Scans every block for an account's outputs. */
export class LedgerSource implements AccountSource {
  readonly outputs: WalletState;
  readonly pollInterval = 50;
  readonly followsQuorum: boolean;
  readonly prepareRepair?: NonNullable<AccountSource["prepareRepair"]>;
  rereadCount = 0;
  readonly #ledger: LedgerAccess;
  readonly #viewPrivateKey: Scalar;
  readonly #logRecords: WalletRecords | undefined;
  #blockCount = 0n;
  /** The block count including the blocks that cannot be read yet. */
  #knownBlockCount = 0n;
  #isLedgerChecked = false;
  /** The untrusted source that may name an output before the first block. It is released once the scan starts. */
  #fog: AccountSource | undefined;
  /** Reads the blocks to apply. An earlier scan shares them with the account's spend checks. */
  #readBlocks = (from: bigint, to: bigint, _signal?: AbortSignal): AsyncIterable<ScannedBlock> =>
    this.#ledger.blocks(from, to);

  constructor(
    ledger: LedgerAccess,
    outputs: WalletState,
    viewPrivateKey: Scalar,
    logRecords?: WalletRecords,
    openFog?: () => AccountSource | undefined,
  ) {
    // Without a stored ledger, storage must not grow with the chain, so older blocks are read again instead.
    this.#logRecords = ledger.verifiesBlocks ? undefined : logRecords;
    this.#ledger = ledger;
    this.outputs = outputs;
    this.followsQuorum = ledger.readQuorumHeights !== undefined;
    this.#viewPrivateKey = viewPrivateKey;
    if (ledger.verifiesBlocks) this.prepareRepair = (options) => this.#scanOldBlocks(options);
    this.#startChecks();
    if (outputs.txOutCount === 0n) this.#fog = openFog?.();
    // No block counts as scanned until the start is known.
    if (this.#fog !== undefined) outputs.moveTo(0n, outputs.firstBlock);
  }

  get heights(): ServiceHeights {
    // An archive's height is known only from the blocks that it has supplied.
    const ledger = this.followsQuorum ? this.outputs.blockCount : this.#blockCount;
    return { ledger, known: this.#knownBlockCount };
  }

  async sync(options: SourceSyncOptions): Promise<void> {
    const { signal } = options;
    const heights = await abortable(this.#readTarget(options), signal);
    this.#noteHeights(heights);
    try {
      await abortable(this.#requireSameLedger(heights), signal);
      await this.#syncTo(heights, options);
    } catch (error) {
      const behind = this.#knownBlockCount - this.outputs.blockCount;
      throw this.followsQuorum && behind > 0n ? addLag(error, behind) : error;
    }
    if (!options.acceptsLag) await this.#noteLaterBlocks(signal);
  }

  /** Records the blocks that the quorum has added during a long sync, so that its snapshot reports them as missing. */
  async #noteLaterBlocks(signal: AbortSignal | undefined): Promise<void> {
    // The sync has reached its target, so it succeeds even if the nodes no longer respond.
    const poll = this.#ledger.readQuorumHeights?.({ acceptsRecent: true }).catch(() => undefined);
    const latest = poll && (await abortable(poll, signal));
    if (latest !== undefined) this.#noteHeights(latest);
  }

  /** Returns the size of the chain that a sync must reach. */
  #readTarget({ acceptsLag }: SyncOptions): Promise<LedgerHeights> {
    return (acceptsLag ? undefined : this.#ledger.readQuorumHeights?.()) ?? this.#readAvailable();
  }

  #readAvailable(): Promise<LedgerHeights> {
    return this.#ledger.heights?.() ?? this.#ledger.networkState();
  }

  #noteHeights({ blockCount, storedBlockCount }: LedgerHeights): void {
    const quorum = this.followsQuorum ? this.#ledger.findQuorumBlockCount?.() : undefined;
    this.#blockCount = blockCount;
    this.#knownBlockCount = quorum ?? storedBlockCount ?? blockCount;
  }

  async #syncTo(heights: LedgerHeights, options: SourceSyncOptions): Promise<void> {
    const { signal } = options;
    const { outputs } = this;
    const { blockCount } = heights;
    if (blockCount < outputs.blockCount) return;
    if (this.#fog !== undefined) {
      await this.#fog.sync({ ...(signal && { signal }) });
      const named = this.#fog.outputs;
      if (named.blockCount < outputs.firstBlock && named.blockCount < blockCount)
        throw missingBlock("FogUnavailable", named.blockCount);
      outputs.moveTo(named.findFirstBlock(outputs.firstBlock));
      this.#fog = undefined;
    }
    if (outputs.recheckFrom > 0n) await this.#recheckUnspent(signal);
    // The state may have a log from a source without a local ledger.
    if (this.#ledger.localLedger !== undefined) outputs.dropKeyImageLog();
    if (blockCount > outputs.blockCount) await this.#scan(heights, options);
    if (outputs.keyImageLog.needsPageOut) await this.#pageOut(signal);
    if (outputs.scansInBackground) this.#startChecks();
    else while (outputs.hasUnchecked) await this.verify(outputs.listUnchecked(), signal);
  }

  #startChecks(): void {
    if (this.outputs.scansInBackground) this.outputs.startChecks(this.outputs.listUnchecked());
  }

  /**
   * Runs the account's one scan of old blocks while syncs continue, and returns a function that adds the findings to the
   * state. A scan from an earlier block can leave spend checks for the next call.
   */
  async #scanOldBlocks(options: RecoverOptions): Promise<() => Promise<void>> {
    const { firstBlock = this.outputs.firstBlock, signal } = options;
    if (firstBlock < this.outputs.firstBlock) return this.#scanEarlier(firstBlock, options);
    await abortable(this.#finishChecks(options), signal);
    return async () => {};
  }

  async #finishChecks({ signal, onProgress }: RecoverOptions): Promise<void> {
    const { spendChecks } = this.outputs;
    for (let range = spendChecks.findRange(); range !== undefined; range = spendChecks.findRange()) {
      for await (const { index } of this.#readOldBlocks(range.from, range.to, signal)) {
        onProgress?.({ blocks: index + 1n, of: range.to });
        if (!spendChecks.needsPass) break;
      }
    }
  }

  /** Yields consecutive blocks after the spend checks have searched them. @throws SdkError `NodeUnavailable` at a gap. */
  async *#readOldBlocks(from: bigint, to: bigint, signal?: AbortSignal): AsyncGenerator<ScannedBlock> {
    const { outputs } = this;
    outputs.spendChecks.startPass(from);
    await this.#requireAppliedBlocks();
    let next = from;
    for await (const block of this.#ledger.blocks(from, to)) {
      signal?.throwIfAborted();
      if (block.index !== next) break;
      outputs.searchBlock(block);
      next++;
      yield block;
    }
    if (next < to) throw missingBlock("NodeUnavailable", next);
  }

  /** Checks that the ledger has the blocks that the state has applied. */
  async #requireAppliedBlocks(): Promise<void> {
    const { blockCount } = this.outputs;
    const heights = await this.#readAvailable();
    if (heights.blockCount < blockCount) throw missingBlock("NodeUnavailable", heights.blockCount);
    await this.#requireSameLedger(heights);
  }

  async #scanEarlier(firstBlock: bigint, recovery: RecoverOptions): Promise<() => Promise<void>> {
    const { outputs } = this;
    // This scan only has to reach the account's own.
    const options = { ...recovery, acceptsLag: true };
    const scan = outputs.openEarlierScan(firstBlock);
    const source = new LedgerSource(this.#ledger, scan, this.#viewPrivateKey);
    source.#readBlocks = (from, to, signal) => this.#readOldBlocks(from, to, signal);
    await source.sync(options);
    // A long scan leaves new blocks and subaddresses, for which syncs should not wait.
    scan.track(outputs.scanScope.subaddresses);
    await source.sync(options);
    return async () => {
      await source.sync(options);
      if (scan.blockCount < outputs.blockCount) throw missingBlock("NodeUnavailable", scan.blockCount);
      await outputs.addEarlierScan(scan);
      this.#startChecks();
    };
  }

  async #recheckUnspent(signal: AbortSignal | undefined): Promise<void> {
    const { outputs } = this;
    const keyImages = outputs.unspent().map(({ keyImage }) => keyImage);
    if (keyImages.length > 0) {
      const spends =
        outputs.findLocalSpends(keyImages) ??
        (await abortable(this.#rereadSpends(keyImages, outputs.firstBlock, signal), signal));
      for (const [keyImage, spending] of spends) {
        if (spending.spentIn < outputs.blockCount) outputs.noteSpent(hexToBytes(keyImage), spending);
      }
    }
    outputs.recheckFrom = 0n;
  }

  #pageOut(signal: AbortSignal | undefined): Promise<void> {
    return this.outputs.keyImageLog.pageOut(this.#logRecords, signal);
  }

  async #scan(heights: LedgerHeights, { signal, onProgress, throttle }: SourceSyncOptions): Promise<void> {
    const { blockCount } = heights;
    using checker = this.#checkerFor(heights);
    const scan = checkedBlocks(this.#readBlocks(this.outputs.blockCount, blockCount, signal), checker);
    try {
      for (;;) {
        const { done, value } = await abortable(scan.next(), signal);
        if (done === true) return;
        for (const { block, checked } of value) {
          if (checked.opened.length > 0) await this.outputs.prepare(checked, signal);
          signal?.throwIfAborted();
          this.outputs.apply(block, checked);
          if (this.outputs.keyImageLog.needsPageOut) await this.#pageOut(signal);
          onProgress?.({ blocks: this.outputs.blockCount, of: blockCount });
        }
        if (throttle !== undefined) await abortable(throttle(), signal);
      }
    } finally {
      // Do not await this, because a pending read may be slow.
      scan.return(undefined).catch(() => {});
    }
  }

  applyBlock(block: ScannedBlock, heights: LedgerHeights): boolean {
    const { outputs } = this;
    const { highestTokenId } = heights;
    if (!this.#isLedgerChecked || block.index !== outputs.blockCount) return false;
    if (outputs.hasUnchecked || outputs.recheckFrom > 0n || outputs.keyImageLog.needsPageOut) return false;
    const checked = checkHere([block], { viewPrivateKey: this.#viewPrivateKey, highestTokenId });
    // Finding an output's subaddress can take too long for a synchronous call.
    if (checked.opened.length > 0) return false;
    this.#noteHeights(heights);
    outputs.apply(block, checked);
    return true;
  }

  /**
   * Checks that the state was synced from this ledger. This is needed for a store that has no `LedgerBinding` yet, and
   * for a fork that has the same origin block.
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
    const { outputs } = this;
    // An output that becomes unverified during the search may be older than the blocks that the search covers.
    const wanted = txos.filter((txo) => outputs.selectUnverified([txo]).length > 0);
    if (wanted.length === 0) return;
    const keyImages = wanted.map(({ keyImage }) => keyImage);
    if (outputs.scansInBackground) return (await outputs.load(keyImages)).startChecks(wanted);
    const from = outputs.findSearchStart(outputs.selectUnverified(wanted));
    const spends =
      outputs.findSpends(keyImages, from) ??
      (await outputs.keyImageLog.findStored(keyImages, from, this.#logRecords, signal)) ??
      (await abortable(this.#rereadSpends(keyImages, from, signal), signal));
    await outputs.load(keyImages);
    outputs.verifyWithSpends(wanted, spends);
    if (outputs.keyImageLog.needsPageOut) await this.#pageOut(signal);
  }

  /**
   * Finds spends by reading blocks again, because `spentIn` would show a server the key images. Starting at `from` shows
   * it when the account was paid, so only verified blocks, which have no stored log, are read from there.
   */
  async #rereadSpends(keyImages: readonly Uint8Array[], from: bigint, signal?: AbortSignal): Promise<Spends> {
    const { blockCount } = this.outputs;
    await this.#requireAppliedBlocks();
    const wanted = new Set(keyImages.map((keyImage) => bytesToHex(keyImage)));
    const spends = new Map<string, Spending>();
    let next = this.#ledger.verifiesBlocks ? from : this.outputs.firstBlock;
    this.rereadCount++;
    using _ = { [Symbol.dispose]: () => void this.rereadCount-- };
    for await (const block of this.#ledger.blocks(next, blockCount)) {
      signal?.throwIfAborted();
      if (block.index !== next) break;
      for (const keyImage of block.keyImages) {
        const hex = bytesToHex(keyImage);
        if (wanted.has(hex)) spends.set(hex, { spentIn: block.index, spentAt: block.signedAt });
      }
      next++;
    }
    if (next < blockCount) throw missingBlock("NodeUnavailable", next);
    return spends;
  }

  #checkerFor({ txOutCount, highestTokenId }: LedgerHeights): OutputChecker {
    const { scanThreads } = this.#ledger;
    const options = { viewPrivateKey: this.#viewPrivateKey, highestTokenId };
    const minOutputs = scanThreads?.minOutputs ?? MIN_OUTPUTS_FOR_THREADS;
    return scanThreads !== undefined && txOutCount - this.outputs.txOutCount > minOutputs
      ? new ThreadChecker(options, scanThreads)
      : new InlineChecker(options);
  }

  readBlock(index: bigint): Promise<BlockOutputs> {
    return readLedgerBlock(this.#ledger, index);
  }

  lookAt(subaddresses: Subaddresses): void {
    const { revision } = this.outputs;
    this.outputs.lookAt(subaddresses);
    if (this.outputs.revision !== revision) this.#startChecks();
  }

  isTracked(index: bigint): boolean {
    return this.outputs.isTracked(index);
  }

  storedPieces(): readonly ContentPiece[] {
    return this.outputs.storedPieces();
  }
}

/** Adds the number of missing blocks to a `NodeUnavailable` error, and returns any other error unchanged. */
function addLag(error: unknown, blocksBehind: bigint): unknown {
  if (!(error instanceof SdkError && error.is("NodeUnavailable"))) return error;
  const message = `the wallet is ${blocksBehind} block(s) behind the network, because ${error.message}`;
  const { retryable, cause, data } = error;
  return new SdkError("NodeUnavailable", message, { retryable, cause, data: { ...data, blocksBehind } });
}
