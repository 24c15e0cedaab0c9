import { AccountKey, GIFT_CODE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { type BlockCount, decryptMemo, scanTxOuts } from "@mobilecoin-ts/transaction";
import { findGiftKey } from "@mobilecoin-ts/transaction/internal";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { SdkError } from "../../error.ts";
import { type LedgerState, migrateLedgerState } from "../../migrations/account-state.ts";
import { preventProxy } from "../../prevent-proxy.ts";
import {
  type CheckedOutputs,
  checkOutputs,
  KEY_LENGTH,
  type OpenedOutput,
} from "../../scan/check-outputs.ts";
import { InlineChecker } from "../../scan/output-checker.ts";
import { scannableOutputs } from "../../scan/scannable-outputs.ts";
import type { LocalLedger, ScannedBlock } from "../../scan/scanned-block.ts";
import { type AccountKeys, viewKeyOf } from "../../signing/account-keys.ts";
import type { ContentPiece } from "../../store/content-pieces.ts";
import type { Entries } from "../archive/history-chunk.ts";
import { SubaddressFinder } from "../outputs/subaddress-finder.ts";
import { requireDistinct, type SubaddressTxOut, UnverifiedOutputs } from "../outputs/unverified-outputs.ts";
import {
  type FoundTxOut,
  openTxOut,
  ownedTxOut,
  readTxOut,
  type UnclaimedTxOut,
  type UnverifiedTxOut,
  type WalletTxOut,
} from "../outputs/wallet-tx-out.ts";
import type { ExternalSubaddresses } from "../subaddresses/external-subaddresses.ts";
import type { IndexRange } from "../subaddresses/index-ranges.ts";
import { rangeOf, SubaddressBook, type Subaddresses } from "../subaddresses/subaddress-book.ts";
import type { Coverage } from "./coverage.ts";
import { KeyImageLog, type Spending, type Spends } from "./key-image-log.ts";
import { OwnedOutputs } from "./owned-outputs.ts";
import type { CheckResult } from "./spend-checks.ts";
import {
  decodeStoredState,
  EMPTY_STATE,
  joinPieces,
  StateEncoder,
  type StoredState,
} from "./stored-state.ts";

/**
 * An account's outputs as of a given block count, built by applying each block once, in order. Outputs are found with
 * the view key, and are marked as spent when their key images appear in a block.
 *
 * Tracking a new subaddress also finds earlier payments to it, so the result does not depend on when tracking started.
 * For a view-only account, outputs are `unverified` until a signer supplies their key images. With the spend key,
 * an earlier payment is `unverified` only while its source has yet to check whether it was spent.
 *
 * A state to which you apply blocks yourself keeps its whole log of key images in memory. If you restore it from a wallet's
 * saved state, call `completeKeyImageLog`, or earlier payments to a newly tracked subaddress can stay `unverified`.
 */
export class WalletState extends OwnedOutputs {
  /** The account's keys, including the spend key. Undefined for a view-only account. */
  readonly #account: AccountKey | undefined;
  readonly #view: ViewAccountKey;
  readonly #encoder: StateEncoder;
  readonly #subaddresses: SubaddressBook;
  readonly #external: ExternalSubaddresses | undefined;
  readonly #finder: SubaddressFinder;
  /** The outputs for subaddresses that are not tracked yet, by spend public key. */
  readonly #unclaimed = new Map<string, UnclaimedTxOut[]>();
  readonly #unverified = new UnverifiedOutputs();
  /** @internal The key images of the blocks that were applied while an output's own key image was unknown. */
  keyImageLog: KeyImageLog;
  /** @internal Whether the source queries Fog for the spends that `verify` cannot find. */
  isWatchedOverFog = false;
  /**
   * @internal The first block that is missing from the stored log, or 0. Outputs may have been added on the
   * basis of that log, so the source checks all unspent outputs once, and then resets this value.
   */
  recheckFrom: bigint;
  /** @internal The progress of recoveries over Fog. `scan` returns the state of an unfinished one. */
  recovery: Pick<StoredState, "recoveryCount" | "continuesAt"> & {
    readonly scan?: () => readonly ContentPiece[];
  };
  /** @internal Whether spends that are not in memory are left to a background scan. See `startChecks`. */
  readonly scansInBackground: boolean;
  readonly #localLedger: LocalLedger | undefined;
  #firstBlock: bigint;
  #blockCount: BlockCount;
  #txOutCount: bigint;
  #verifiedCount: bigint;
  /** The ledger's identifier: the 32-byte public key of its first output. Empty if block 0 was not read. */
  #firstPublicKey: Uint8Array;
  /** The newest applied block, which distinguishes chains that share block 0. Its outputs may be decoded lazily. */
  #newest: { readonly outputs: readonly { readonly publicKey: Uint8Array }[] };

  /**
   * @param subaddresses The subaddresses to track, in addition to the change and gift code subaddresses and those
   * within the gap limit.
   * @param gapLimit The number of subaddresses to track from index 0 and after each one that was paid. Defaults to 100.
   * @param stored The result of an earlier call to `store`, from which to resume.
   * @param firstBlock The first block to apply. Defaults to 0. If `stored` starts at a later block, scanning starts
   * over.
   * @throws SdkError `StoredState` if `stored` is unusable, or the same RangeError as `lookAt`.
   */
  constructor(
    account: AccountKeys,
    subaddresses: Iterable<Subaddresses> = [],
    gapLimit?: bigint,
    stored?: Uint8Array,
    firstBlock?: bigint,
    /** @internal */
    external?: ExternalSubaddresses,
    /** @internal The ledger from which a `LedgerSource` syncs this state. */
    ledger?: { readonly localLedger?: LocalLedger | undefined; readonly scansInBackground?: boolean },
  ) {
    const view = viewKeyOf(account);
    const start = firstBlock ?? 0n;
    const decoded = stored && migrateLedgerState(decodeStoredState(view, stored), start);
    // Restart the scan if the stored state came from a Fog wallet or starts after `firstBlock`, because it may be
    // missing outputs. Also restart if the spend key would verify outputs whose spends cannot be looked up.
    const known: LedgerState =
      decoded === undefined ||
      decoded.fog !== undefined ||
      (account instanceof AccountKey &&
        ledger === undefined &&
        decoded.unverified.length > 0 &&
        (decoded.firstUnlogged ?? 0n) > 0n) ||
      (firstBlock !== undefined && start < decoded.firstBlock)
        ? { ...EMPTY_STATE, blockCount: start, firstBlock: start, subaddresses: decoded?.subaddresses ?? [] }
        : decoded;
    super(view, known);
    preventProxy(this, "WalletState");
    this.#account = account instanceof AccountKey ? account : undefined;
    this.#view = view;
    this.#encoder = new StateEncoder(view, known);
    this.#subaddresses = new SubaddressBook(view, gapLimit, known.subaddresses);
    this.#external = external;
    this.#finder = new SubaddressFinder(view, gapLimit, external);
    this.#localLedger = ledger?.localLedger;
    this.scansInBackground = ledger?.scansInBackground === true;
    this.keyImageLog = new KeyImageLog(known.keyImages, known.logLink);
    this.recheckFrom = known.recheckFrom ?? 0n;
    const discardsLog = ledger !== undefined && this.recheckFrom > 0n;
    if (discardsLog && !known.mayHaveWholeLog) this.keyImageLog.restart(known.blockCount);
    this.#blockCount = known.blockCount;
    this.#txOutCount = known.txOutCount;
    this.#verifiedCount = known.verifiedCount;
    const { recoveryCount, continuesAt, recovery } = known;
    this.recovery = { recoveryCount, continuesAt, scan: () => recovery };
    this.#firstPublicKey = known.firstPublicKey;
    this.#newest = { outputs: [{ publicKey: known.newestPublicKey }] };
    this.#firstBlock = known.firstBlock;
    for (const output of known.unclaimed) this.#addUnclaimed(output);
    // If the spend key is now available, the stored unverified outputs are verified. They may include locks.
    this.#addEarlierOutputs(
      known.unverified.filter(({ found, subaddressIndex }) => !this.#takeIfLock(found, subaddressIndex)),
    );
    // Another source may apply blocks without their key images, which would invalidate the checks.
    for (const check of this.scansInBackground ? known.spendChecks : [])
      if (this.#unverified.find(check.txOutPublicKey) !== undefined) this.spendChecks.add(check);
    for (const one of subaddresses) this.lookAt(one);
    // A caller with external subaddresses does this once it is watching, because spent outputs are not replayed to it.
    if (external === undefined) this.claimByMemos();
    if (discardsLog) this.dropKeyImageLog();
  }

  /** The number of blocks applied. The state reflects the ledger through block `blockCount - 1`. */
  override get blockCount(): BlockCount {
    return this.#blockCount;
  }

  override get coverage(): Coverage {
    return this.#firstBlock === 0n
      ? { kind: "allBlocks" }
      : { kind: "fromBlock", firstBlock: this.#firstBlock };
  }

  /** @internal Whether applying a block derives the key images of the outputs that it finds. */
  get derivesKeyImages(): boolean {
    return this.#account !== undefined;
  }

  /** The total number of outputs in the applied blocks, across all accounts. */
  get txOutCount(): bigint {
    return this.#txOutCount;
  }

  override get unverified(): readonly UnverifiedTxOut[] {
    return this.#unverified.outputs;
  }

  /**
   * Serializes the state so that another process can resume from it. It contains no keys, but it reveals what the
   * account received and spent, so protect it.
   */
  store(): Uint8Array {
    return joinPieces(this.storedPieces());
  }

  /**
   * Returns the same data as `store`, split into pieces. If a piece is the same object as in an earlier call, its
   * content has not changed.
   */
  storedPieces(): readonly ContentPiece[] {
    const { blocks, link } = this.keyImageLog;
    const { storedOutputs } = this;
    const unverified = this.#unverified.found;
    return this.#encoder.piecesOf({
      ...EMPTY_STATE,
      ...storedOutputs,
      blockCount: this.#blockCount,
      txOutCount: this.#txOutCount,
      firstBlock: this.#firstBlock,
      firstPublicKey: this.#firstPublicKey,
      newestPublicKey: this.#newestPublicKey,
      subaddresses: this.#subaddresses.ranges,
      unverified,
      spendChecks: this.spendChecks.list(),
      verifiedCount: this.#verifiedCount,
      recoveryCount: this.recovery.recoveryCount,
      continuesAt: this.recovery.continuesAt,
      recovery: this.recovery.scan?.() ?? [],
      keyImages: blocks,
      logLink: link.start > 0n && this.recheckFrom === 0n ? link : undefined,
      firstUnlogged: this.#firstUnlogged,
    });
  }

  /**
   * Returns whether this state was synced from a different ledger. The argument is block 0 or block `blockCount - 1` of
   * the ledger to compare with.
   */
  isOfOtherThan({ index, outputs }: ScannedBlock): boolean {
    const [first] = outputs;
    const known = index === 0n ? this.#firstPublicKey : this.#newestPublicKey;
    return known.length > 0 && first !== undefined && !equalBytes(known, first.publicKey);
  }

  get #newestPublicKey(): Uint8Array {
    return this.#newest.outputs[0]?.publicKey ?? new Uint8Array(0);
  }

  /**
   * Tracks these subaddresses from now on, and finds their earlier outputs.
   *
   * @throws RangeError if an index is not an unsigned 64-bit integer, or the range has more than ten million indexes.
   */
  lookAt(subaddresses: Subaddresses): void {
    const range = rangeOf(subaddresses);
    if (this.#external?.covers(range.from)) {
      this.#subaddresses.recognize(range);
      this.#claim();
    } else {
      if (this.#subaddresses.add(range)) this.#claim();
      this.issued.add(range);
    }
  }

  /** @internal See `AccountSource.isTracked`. */
  isTracked(index: bigint): boolean {
    return this.#subaddresses.has(index);
  }

  /** @internal Tracks stored ranges, which can exceed the size limit of `lookAt`. */
  track(ranges: readonly IndexRange[]): void {
    if (ranges.filter((range) => this.#subaddresses.extend(range)).length > 0) this.#claim();
  }

  /** @internal */
  override claimByMemos(): void {
    this.#claimGifts();
    const found = this.listUnclaimed().flatMap(
      (output) => this.#findByMemo(output, output.spendPublicKey) ?? [],
    );
    this.track(found.map(rangeOf));
  }

  /** Adds the gifts that a view-only wallet or an earlier release has stored as unclaimed. */
  #claimGifts(): void {
    const gifts: SubaddressTxOut[] = [];
    for (const [key, outputs] of this.#unclaimed) {
      const others: UnclaimedTxOut[] = [];
      for (const output of outputs) {
        const { spendPublicKey: _, ...found } = output;
        const subaddressIndex = this.#findGift(found);
        if (subaddressIndex === undefined) others.push(output);
        else gifts.push({ found, subaddressIndex });
      }
      if (others.length > 0) this.#unclaimed.set(key, others);
      else this.#unclaimed.delete(key);
    }
    this.#addEarlierOutputs(gifts);
  }

  /** Returns the gift code subaddress if an output has a hashed gift key, which only the spend key can show. */
  #findGift({ txOut }: FoundTxOut): bigint | undefined {
    return this.#account && findGiftKey(this.#account, txOut) && GIFT_CODE_SUBADDRESS;
  }

  /** @internal Derives the subaddresses that `apply` needs for these outputs, without blocking the event loop. */
  async prepare({ opened }: CheckedOutputs, signal: AbortSignal | undefined): Promise<void> {
    await this.prepareKeys(
      opened.map(({ spendPublicKey }) => spendPublicKey),
      signal,
    );
  }

  /** @internal Works like `prepare`, given the outputs' spend public keys. */
  async prepareKeys(keys: readonly Uint8Array[], signal: AbortSignal | undefined): Promise<void> {
    for (const key of keys) await this.#subaddresses.prepare(key, signal);
    const found = await this.#external?.find(
      keys.filter((key) => this.#subaddresses.find(key) === undefined),
    );
    for (const index of found ?? []) this.lookAt(index);
  }

  /**
   * Applies the next block.
   *
   * @param checked The result of checking the block's outputs with the view key, if it was computed already.
   * @throws RangeError if `block` is not the next block.
   */
  apply(block: ScannedBlock, checked?: CheckedOutputs): void {
    if (block.index !== this.#blockCount) {
      throw new RangeError(
        `blocks must be applied in order: expected block ${this.#blockCount}, got block ${block.index}`,
      );
    }
    const known = checked ?? checkOutputs(this.#view.viewPrivateKey, scannableOutputs([block]));
    this.#findOutputs(block, known);
    this.#applyKeyImages(block);
    if (block.index === 0n) this.#firstPublicKey = block.outputs[0]?.publicKey ?? this.#firstPublicKey;
    this.#newest = block;
    this.#blockCount += 1n;
    this.#txOutCount = block.firstTxOutIndex + BigInt(known.count);
    this.#finishChecks(this.spendChecks.takeSpent(block));
  }

  /** @internal The block from which every block is applied. */
  get firstBlock(): bigint {
    return this.#firstBlock;
  }

  /** @internal Sets the next block and the first block of a state that has not applied any block. */
  moveTo(blockCount: bigint, firstBlock = blockCount): void {
    this.#firstBlock = firstBlock;
    this.#blockCount = blockCount;
  }

  /** @internal Starts or resumes a separate scan from an earlier block, which is saved with this state. */
  openEarlierScan(firstBlock: bigint): WalletState {
    const pieces = this.recovery.scan?.() ?? [];
    const stored = pieces.length > 0 ? joinPieces(pieces) : undefined;
    // The scan never reads its blocks twice: this state checks the outputs that it leaves unverified.
    const scan = new WalletState(this.#account ?? this.#view, [], 0n, stored, firstBlock, this.#external, {
      scansInBackground: true,
    });
    scan.track(this.#subaddresses.ranges);
    this.recovery = { ...this.recovery, scan: () => scan.storedPieces() };
    return scan;
  }

  /** @internal Adds the missing outputs and spends of a scan that has reached `blockCount`, and takes its first block. */
  async addEarlierScan(scan: WalletState): Promise<void> {
    const locks = (await scan.history.readAll()).flatMap((part) => part.locks);
    const { unclaimed } = scan.storedOutputs;
    const keys = [...locks, ...[...scan.all()].map(({ output }) => output.txOut)];
    await this.load(keys.map(({ publicKey }) => publicKey));
    await this.prepareKeys(
      unclaimed.map(({ spendPublicKey }) => spendPublicKey),
      undefined,
    );
    const isNew = (key: Uint8Array, blockIndex: bigint) => blockIndex < this.#blockCount && !this.has(key);

    for (const lock of locks) if (isNew(lock.publicKey, lock.blockIndex)) this.putLock(lock);
    for (const output of scan.outputs) {
      // A later spend is recorded when its block is applied.
      const isSpent = output.spentIn !== undefined && output.spentIn < this.#blockCount;
      if (isNew(output.txOut.publicKey, output.blockIndex))
        this.put(isSpent ? output : { ...output, spentIn: undefined, spentAt: undefined });
      else if (isSpent && this.findUnspent(output.keyImage)) this.put(output);
    }
    for (const output of scan.#unverified.found)
      if (isNew(output.found.txOut.publicKey, output.found.blockIndex)) this.#addUnverified(output);
    for (const { spendPublicKey, ...found } of unclaimed) {
      if (!isNew(found.txOut.publicKey, found.blockIndex)) continue;
      const subaddressIndex = this.#subaddresses.find(spendPublicKey) ?? this.#findGift(found);
      if (subaddressIndex === undefined) this.#addUnclaimed({ ...found, spendPublicKey });
      else this.#addUnverified({ found, subaddressIndex });
    }

    // The log lacks blocks that could have spent the new outputs.
    this.dropKeyImageLog();
    this.track(scan.#subaddresses.ranges);
    if (scan.#firstBlock < this.#firstBlock) this.#firstBlock = scan.#firstBlock;
    this.recovery = { ...this.recovery, scan: () => [] };
    this.revise();
  }

  /** @internal Returns a checker that prepares blocks for `apply` on the calling thread. */
  createChecker(): InlineChecker {
    return new InlineChecker({ viewPrivateKey: this.#view.viewPrivateKey, highestTokenId: undefined });
  }

  /** @internal Applies a block from Fog, which lists only the key images that the account already knows. */
  applyFromFog(block: ScannedBlock, checked?: CheckedOutputs): void {
    this.apply(block, checked);
    this.recheckFrom = 0n;
    this.dropKeyImageLog();
  }

  /** The first block whose key images are needed but not in memory, or 0 if there is none. */
  get #firstUnlogged(): bigint {
    const unverified = this.#unverified.found.map(({ found }) => found);
    const firstNeeded = this.findSearchStart([...this.storedOutputs.unclaimed, ...unverified]);
    return firstNeeded < this.keyImageLog.link.start ? firstNeeded : this.recheckFrom;
  }

  /** Whether `completeKeyImageLog` has nothing to read. */
  get hasCompleteLog(): boolean {
    return this.#firstUnlogged === 0n;
  }

  /**
   * Reads the key images that a wallet's saved state omits into memory, so that the state works without a wallet. If the
   * ledger is behind, it changes nothing and returns the first missing block. Throws the ledger's errors.
   */
  async completeKeyImageLog(
    ledger: { blocks(start: bigint, end: bigint): AsyncIterable<ScannedBlock> },
    signal?: AbortSignal,
  ): Promise<bigint | undefined> {
    if (this.hasCompleteLog) return undefined;
    const log = new KeyImageLog([]);
    // A gap in the stored log can affect any output.
    const from = this.recheckFrom > 0n ? this.#firstBlock : this.#firstUnlogged;
    let next = from;
    log.restart(from);
    for await (const block of ledger.blocks(from, this.#blockCount)) {
      signal?.throwIfAborted();
      if (block.index !== next) break;
      log.add(block);
      next++;
    }
    if (next < this.#blockCount) return next;
    const unspent = this.unspent().map(({ keyImage }) => keyImage);
    for (const [keyImage, spending] of log.find(unspent, from) ?? [])
      this.#spend(hexToBytes(keyImage), spending);
    this.keyImageLog = log;
    this.recheckFrom = 0n;
    if (this.hasUnchecked) this.verify(this.listUnchecked());
    return undefined;
  }

  /** @internal Discards the logged key images, because the source can look them up. */
  dropKeyImageLog(): void {
    this.keyImageLog.restart(this.#isWaiting ? this.#blockCount : 0n);
  }

  /** @internal Returns the first block that could have spent one of these outputs, or `blockCount` if there is none. */
  findSearchStart(outputs: readonly { readonly blockIndex: bigint }[]): bigint {
    return outputs.reduce<bigint>(
      (first, { blockIndex }) => (blockIndex < first ? blockIndex + 1n : first),
      this.#blockCount,
    );
  }

  /** @internal Returns the unverified outputs to which these key images belong. */
  selectUnverified(txos: readonly SyncedTxo[]): UnverifiedTxOut[] {
    return txos.flatMap(({ txOutPublicKey }) => this.#unverified.find(txOutPublicKey) ?? []);
  }

  /** @internal */
  override get hasUnchecked(): boolean {
    return this.derivesKeyImages && this.#unverified.size > 0;
  }

  /** @internal Returns the key images of the unverified outputs that have no check, if the account has a spend key. */
  listUnchecked(): SyncedTxo[] {
    const account = this.#account;
    if (account === undefined) return [];
    const unchecked = this.#unverified.found.filter(
      ({ found }) => !this.spendChecks.has(found.txOut.publicKey),
    );
    return unchecked.map(({ found, subaddressIndex }) => ({
      txOutPublicKey: found.txOut.publicKey,
      keyImage: ownedTxOut(account, found, subaddressIndex).keyImage,
    }));
  }

  /**
   * @internal Accepts the key images of unverified outputs. An output stays unverified until `searchBlock` has covered the
   * blocks that the log lacks, or its spend is found. Load a signer's key images first.
   *
   * @throws SdkError `ForeignAnswer` if two outputs would share a key image.
   */
  startChecks(txos: readonly SyncedTxo[]): void {
    const { spendChecks, keyImageLog } = this;
    const end = keyImageLog.link.start;
    const checks = txos.flatMap(({ txOutPublicKey, keyImage }) => {
      const output = this.#unverified.find(txOutPublicKey);
      if (output === undefined || spendChecks.has(txOutPublicKey)) return [];
      return [{ txOutPublicKey, keyImage, next: output.blockIndex + 1n, end }];
    });
    if (checks.length === 0) return;
    if (!this.derivesKeyImages)
      requireDistinct(
        checks,
        (keyImage) => spendChecks.hasKeyImage(keyImage) || this.find(keyImage) !== undefined,
      );

    const spends = keyImageLog.find(
      checks.map(({ keyImage }) => keyImage),
      end,
    );
    const finished: CheckResult[] = [];
    for (const check of checks) {
      const spending = spends?.get(bytesToHex(check.keyImage));
      if (spending !== undefined) finished.push({ ...check, spending });
      else if (check.next >= end) finished.push(check);
      else spendChecks.add(check);
    }
    this.#finishChecks(finished);
  }

  /** @internal Passes the background scan's next block to the spend checks. Throws the errors of `SpendChecks.advance`. */
  searchBlock(block: ScannedBlock): void {
    // An earlier scan can run ahead, and `apply` finds the spends in those blocks.
    const searched = block.index < this.#blockCount ? block : { ...block, keyImages: [] };
    this.#finishChecks(this.spendChecks.advance(searched));
  }

  #finishChecks(results: readonly CheckResult[]): void {
    if (results.length === 0) return;
    const spends = new Map<string, Spending>();
    for (const { keyImage, spending } of results) if (spending) spends.set(bytesToHex(keyImage), spending);
    // `startChecks` has compared the key images with those of the other outputs.
    this.#putVerified(results, spends, () => false);
  }

  /**
   * @internal Returns the spends of these key images, or undefined if neither memory nor a local ledger has all the
   * applied blocks since `from`. Throws the local ledger's errors.
   */
  findSpends(keyImages: readonly Uint8Array[], from: bigint): Spends | undefined {
    return this.keyImageLog.find(keyImages, from) ?? this.findLocalSpends(keyImages);
  }

  /** @internal Works like `findSpends`, but uses only the local ledger. */
  findLocalSpends(keyImages: readonly Uint8Array[]): Spends | undefined {
    const ledger = this.#localLedger;
    if (ledger === undefined) return undefined;
    // A ledger that is behind, or that belongs to another chain, would report spent outputs as unspent.
    const newest = ledger.findBlock(this.#blockCount - 1n);
    if (newest === undefined || this.isOfOtherThan(newest)) return undefined;
    const spends = new Map<string, Spending>();
    for (const keyImage of keyImages) {
      const spentIn = ledger.findSpend(keyImage);
      if (spentIn !== undefined)
        spends.set(bytesToHex(keyImage), { spentIn, spentAt: ledger.findBlock(spentIn)?.signedAt });
    }
    return spends;
  }

  #applyKeyImages(block: ScannedBlock): void {
    const spending = { spentIn: block.index, spentAt: block.signedAt };
    for (const keyImage of block.keyImages) this.#spend(keyImage, spending);
    if (!this.#isWaiting) return;
    if (this.#localLedger === undefined) this.keyImageLog.add(block);
    else this.keyImageLog.restart(block.index + 1n);
  }

  #findOutputs(block: ScannedBlock, { opened, spendPublicKeys }: CheckedOutputs): void {
    const { index: blockIndex, signedAt: receivedAt, firstTxOutIndex } = block;
    for (const { position, spendPublicKey, ...secrets } of [
      ...opened,
      ...this.#findOwned(block, spendPublicKeys),
    ]) {
      const globalIndex = firstTxOutIndex + BigInt(position);
      const found = { txOut: block.outputs[position]!, globalIndex, blockIndex, receivedAt, ...secrets };
      this.#addFound(found, spendPublicKey);
    }
  }

  #addFound(found: FoundTxOut, spendPublicKey: Uint8Array): void {
    const subaddressIndex =
      this.#subaddresses.find(spendPublicKey) ??
      this.#findGift(found) ??
      this.#trackByMemo(found, spendPublicKey);
    if (subaddressIndex !== undefined) this.#addOutput(found, subaddressIndex);
    else this.#addUnclaimed({ ...found, spendPublicKey: spendPublicKey.slice() });
  }

  /** Tracks and returns an output's subaddress, if its memo reveals it. */
  #trackByMemo(found: FoundTxOut, spendPublicKey: Uint8Array): bigint | undefined {
    const index = this.#findByMemo(found, spendPublicKey);
    if (index !== undefined) this.track([rangeOf(index)]);
    return index;
  }

  #findByMemo({ txOut, sharedSecret }: FoundTxOut, spendPublicKey: Uint8Array): bigint | undefined {
    return this.#finder.find(decryptMemo(txOut.eMemo, sharedSecret), spendPublicKey);
  }

  /** Yields the outputs, of any token, whose spend public keys belong to tracked subaddresses. */
  *#findOwned(block: ScannedBlock, spendPublicKeys: Uint8Array): Generator<OpenedOutput> {
    const { table } = this.#subaddresses;
    for (let at = 0; at < spendPublicKeys.length; at += KEY_LENGTH) {
      const spendPublicKey = spendPublicKeys.subarray(at, at + KEY_LENGTH);
      if (table.find(spendPublicKey) === undefined) continue;
      const position = at / KEY_LENGTH;
      for (const { amount, sharedSecret } of scanTxOuts(this.#view, [block.outputs[position]!], table)) {
        yield { position, amount, sharedSecret, spendPublicKey };
      }
    }
  }

  override received(publicKey: Uint8Array): UnverifiedTxOut | undefined {
    return this.#unverified.find(publicKey) ?? this.findByPublicKey(publicKey);
  }

  /**
   * Accepts the key images of unverified outputs, and marks any of those outputs that were already spent.
   *
   * @throws SdkError `StoredState` if the state was saved by a wallet that looks earlier spends up in its ledger or store.
   */
  override verify(keyImages: readonly SyncedTxo[]): void {
    const from = this.findSearchStart(this.selectUnverified(keyImages));
    const spends = this.findSpends(
      keyImages.map(({ keyImage }) => keyImage),
      from,
    );
    if (spends === undefined && !this.isWatchedOverFog) {
      throw new SdkError(
        "StoredState",
        `cannot check whether the outputs were spent, because the state lacks the key images since block ${from}; use the wallet's acceptKeyImages, or call completeKeyImageLog first`,
      );
    }
    this.verifyWithSpends(keyImages, spends ?? new Map());
  }

  /** @internal Works like `verify`, given all spends of these key images in the applied blocks. */
  verifyWithSpends(keyImages: readonly SyncedTxo[], spends: Spends): void {
    this.#putVerified(keyImages, spends, (keyImage) => this.find(keyImage) !== undefined);
  }

  #putVerified(
    keyImages: readonly SyncedTxo[],
    spends: Spends,
    isKnown: (keyImage: Uint8Array) => boolean,
  ): void {
    const verified = this.#unverified.take(keyImages, isKnown);
    if (!this.derivesKeyImages) this.#verifiedCount += BigInt(verified.length);
    this.#putWithSpends(
      verified.map(({ found, ...own }) => readTxOut(found, own)),
      spends,
    );
  }

  /**
   * Marks an output as spent. Use this if the spend was not found by applying a block, for example if Fog reported it.
   */
  noteSpent(keyImage: Uint8Array, spending: Spending): void {
    this.#spend(keyImage, spending);
  }

  /** @internal The keys and subaddresses with which a recovery scan finds the same outputs as this state. */
  get scanScope(): { readonly view: ViewAccountKey; readonly subaddresses: readonly IndexRange[] } {
    return { view: this.#view, subaddresses: this.#subaddresses.ranges };
  }

  /** @internal */
  override remove(publicKeys: ReadonlySet<string>, history: readonly Entries[]): void {
    this.#unverified.remove(publicKeys);
    for (const [key, outputs] of this.#unclaimed) {
      const kept = outputs.filter(({ txOut }) => !publicKeys.has(bytesToHex(txOut.publicKey)));
      if (kept.length > 0) this.#unclaimed.set(key, kept);
      else this.#unclaimed.delete(key);
    }
    super.remove(publicKeys, history);
  }

  /** @internal Moves to a recovery scan's position, and adds the findings that are missing. Load their keys first. */
  adoptScan(
    scan: WalletState,
    result: Pick<Entries, "locks"> & {
      readonly findings: readonly UnclaimedTxOut[];
      readonly rechecked: readonly WalletTxOut[];
      readonly spends: Spends;
    },
  ): void {
    this.#blockCount = scan.#blockCount;
    if (scan.#blockCount > scan.#firstBlock) {
      this.#txOutCount = scan.#txOutCount;
      this.#newest = scan.#newest;
    }
    this.#putWithSpends(result.rechecked, result.spends);
    for (const lock of result.locks) if (!this.has(lock.publicKey)) this.putLock(lock);
    for (const { spendPublicKey, ...found } of result.findings)
      if (!this.has(found.txOut.publicKey)) this.#addFound(found, spendPublicKey);
    this.dropKeyImageLog();
  }

  #addOutput(found: FoundTxOut, subaddressIndex: bigint): void {
    if (this.#takeIfLock(found, subaddressIndex)) return;
    if (this.#account === undefined) this.#addUnverified({ found, subaddressIndex });
    else this.put(ownedTxOut(this.#account, found, subaddressIndex));
    if (this.#subaddresses.noteUse(subaddressIndex)) this.#claim();
  }

  /** Records the output if it is a lock (see `isLockOutput`), and returns whether it was one. */
  #takeIfLock(found: FoundTxOut, subaddressIndex: bigint): boolean {
    return found.amount.value === 0n && this.takeLock(openTxOut(found, subaddressIndex));
  }

  #addUnverified(output: SubaddressTxOut): void {
    this.putUnverified(this.#unverified.add(output));
  }

  #addUnclaimed(output: UnclaimedTxOut): void {
    this.putUnclaimed(output);
    const spendPublicKey = bytesToHex(output.spendPublicKey);
    const others = this.#unclaimed.get(spendPublicKey);
    if (others === undefined) this.#unclaimed.set(spendPublicKey, [output]);
    else others.push(output);
  }

  /** Adds the outputs that were received by newly tracked subaddresses before tracking started. */
  #claim(): void {
    if (this.#unclaimed.size === 0) return;
    const claimed: SubaddressTxOut[] = [];
    for (const [spendPublicKey, subaddressIndex] of this.#subaddresses.derive()) {
      const outputs = this.#unclaimed.get(spendPublicKey);
      if (outputs === undefined) continue;
      this.#unclaimed.delete(spendPublicKey);
      this.#subaddresses.noteUse(subaddressIndex);
      claimed.push(...outputs.map(({ spendPublicKey: _, ...found }) => ({ found, subaddressIndex })));
    }
    this.#addEarlierOutputs(claimed);
  }

  /** Adds outputs from earlier blocks. They are unverified unless their key images and spends are available now. */
  #addEarlierOutputs(outputs: readonly SubaddressTxOut[]): void {
    const account = this.#account;
    if (outputs.length === 0) return;
    const owned =
      account && outputs.map((output) => ownedTxOut(account, output.found, output.subaddressIndex));
    let spends: Spends | undefined;
    try {
      spends =
        owned &&
        this.findSpends(
          owned.map(({ keyImage }) => keyImage),
          this.findSearchStart(owned),
        );
    } catch {
      // The next sync repeats the lookup, and reports the local ledger's error.
    }
    if (owned !== undefined && spends !== undefined) this.#putWithSpends(owned, spends);
    else for (const output of outputs) this.#addUnverified(output);
  }

  /** Adds owned outputs together with their spends, so that no watcher sees a spent output as unspent. */
  #putWithSpends(outputs: readonly WalletTxOut[], spends: Spends): void {
    for (const output of outputs) {
      const spending = spends.get(bytesToHex(output.keyImage));
      // A later spend is recorded when its block is applied.
      this.put(
        spending !== undefined && spending.spentIn < this.#blockCount ? { ...output, ...spending } : output,
      );
    }
    if (!this.#isWaiting) this.dropKeyImageLog();
  }

  /**
   * Whether the account has outputs whose spends cannot be detected yet, because the subaddress is untracked or the key
   * image is unknown.
   */
  get #isWaiting(): boolean {
    return this.#unclaimed.size > 0 || this.#unverified.size > 0;
  }

  #spend(keyImage: Uint8Array, spending: Spending): void {
    const output = this.findUnspent(keyImage);
    if (output !== undefined) this.put({ ...output, ...spending });
  }
}
