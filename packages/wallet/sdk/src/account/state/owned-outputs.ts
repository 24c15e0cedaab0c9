import { CHANGE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { type BlockCount, type BlockIndex, decryptMemo, giftCodeShortHash } from "@mobilecoin-ts/transaction";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { SdkError } from "../../error.ts";
import { sumByToken } from "../../sum-by-token.ts";
import {
  type AccountBlock,
  type BlockQuery,
  readAccountBlocks,
  sortOldestFirst,
} from "../archive/account-blocks.ts";
import type { Entries, HistoryKey } from "../archive/history-chunk.ts";
import { entriesOf, SpentHistory, type StoredHistory } from "../archive/spent-history.ts";
import { findUnclaimedForm } from "../outputs/hashed-gift.ts";
import { isLockOutput, type Lock, readLockTerms } from "../outputs/lock-output.ts";
import type { FoundTxOut, UnclaimedTxOut, UnverifiedTxOut, WalletTxOut } from "../outputs/wallet-tx-out.ts";
import { IndexRanges } from "../subaddresses/index-ranges.ts";
import type { Coverage } from "./coverage.ts";
import { ChangeKeys, type StoredChangeKeys } from "./legacy-change-keys.ts";
import { SpendChecks } from "./spend-checks.ts";

/** An account's output in its current state. */
export type AccountOutput =
  | {
      readonly state: "owned";
      /** The output with its key image. `spentIn` is set once it is spent. */
      readonly output: WalletTxOut;
    }
  /** The output's key image is unknown, so the wallet cannot tell whether the output has been spent. */
  | {
      readonly state: "unverified";
      /** The output, without a key image. */
      readonly output: UnverifiedTxOut;
    }
  /** The output belongs to a subaddress that the wallet does not track. */
  | {
      readonly state: "unclaimed";
      /** The output as it was found by the view key. */
      readonly output: FoundTxOut;
    };

/** The part of the stored state that all sources share. */
export interface StoredOutputs {
  /** The unspent outputs. Any spent outputs and locks in this list move to the history when it is loaded. */
  readonly outputs: readonly WalletTxOut[];
  readonly unclaimed: readonly UnclaimedTxOut[];
  readonly history: StoredHistory;
  readonly tokenIds: readonly bigint[];
  readonly changeKeys: StoredChangeKeys;
}

/**
 * An account's outputs as of a given block count. To save time, spent outputs stay encoded. Only `outputs`,
 * `balancesBySubaddress` and `watch` decode all of them. If the history is paged, call `load` before looking up a key.
 */
export abstract class OwnedOutputs {
  /**
   * @internal The subaddresses that the caller has asked to track. Those that the wallet tracks automatically (see
   * `GAP_LIMIT`) are not included.
   */
  readonly issued: IndexRanges = new IndexRanges();
  /** @internal */
  readonly history: SpentHistory;
  /** @internal The `unverified` outputs whose key images are known, and for whose spends a background scan is searching. */
  readonly spendChecks: SpendChecks = new SpendChecks();
  readonly #view: ViewAccountKey;
  /** The unspent outputs, keyed by hex key image. */
  readonly #unspent = new Map<string, WalletTxOut>();
  /** The unspent outputs, keyed by hex public key. */
  readonly #unspentByPublicKey = new Map<string, WalletTxOut>();
  /** The outputs sent to subaddresses that the wallet does not track, keyed by hex public key. */
  readonly #unclaimed = new Map<string, UnclaimedTxOut>();
  /**
   * The block index of each output whose key image is unknown, keyed by hex public key. Zero-value outputs are
   * omitted.
   */
  readonly #untracked = new Map<string, BlockIndex>();
  /** The lowest block in `#untracked`; undefined if it must be recomputed. */
  #firstUntracked: BlockIndex | undefined;
  /** The short hashes in the gift funding memos that have been read, by block index. */
  readonly #giftHashes = new Map<BlockIndex, readonly Uint8Array[]>();
  /** The blocks that `loadGiftMemos` has read. */
  readonly #searchedForGifts = new Set<BlockIndex>();
  readonly #tokenIds: Set<bigint>;
  readonly #changeKeys: ChangeKeys;
  /** A cache of subaddress spend public keys, by index. */
  readonly #spendKeys = new Map<bigint, Uint8Array>();
  readonly #watchers = new Set<(output: AccountOutput) => void>();
  readonly #removalWatchers = new Set<() => void>();
  #revision = 0;
  #hasDroppedCopies = false;
  #captured: (() => readonly WalletTxOut[]) | undefined;
  #sortedUnspent: readonly WalletTxOut[] | undefined;

  /** Restores everything in `stored` except `unclaimed`, which the subclass adds. */
  constructor(view: ViewAccountKey, { outputs, history, tokenIds, changeKeys }: StoredOutputs) {
    this.#view = view;
    this.history = new SpentHistory(history.chunks, history.archived);
    this.#tokenIds = new Set(tokenIds);
    this.#changeKeys = new ChangeKeys(changeKeys);
    for (const lock of history.locks) this.putLock(lock);
    for (const output of [...history.spent, ...outputs]) if (!this.takeLock(output)) this.put(output);
  }

  /** The block count to which this state is synced. */
  abstract get blockCount(): BlockCount;

  /** Describes which of the account's incoming payments this state covers. */
  abstract get coverage(): Coverage;

  /** A counter that increases whenever the owned outputs, the unverified outputs or the coverage change. */
  get revision(): number {
    return this.#revision;
  }

  /** @internal The number of unspent outputs. */
  get unspentCount(): number {
    return this.#unspent.size;
  }

  /** The ids of all tokens that the account has received, including those in spent outputs. */
  get tokenIds(): readonly bigint[] {
    return [...this.#tokenIds];
  }

  /** Outputs whose key images are unknown, oldest first. They may have been spent, and are not part of `outputs`. */
  get unverified(): readonly UnverifiedTxOut[] {
    return [];
  }

  /** @internal Returns the unverified outputs whose key images a signer has yet to supply. */
  listUnsigned(): UnverifiedTxOut[] {
    return this.unverified.filter(({ txOut }) => !this.spendChecks.has(txOut.publicKey));
  }

  /** @internal Returns the outputs of a token that are waiting for their spend checks. */
  listChecking(tokenId: bigint): UnverifiedTxOut[] {
    if (this.spendChecks.size === 0) return [];
    return this.unverified.filter(
      ({ txOut, amount }) => amount.tokenId === tokenId && this.spendChecks.has(txOut.publicKey),
    );
  }

  /** @internal Whether an account with a spend key has unverified outputs, whose spends the next sync looks up. */
  get hasUnchecked(): boolean {
    return false;
  }

  /** Adds the key images of unverified outputs. @throws SdkError `ForeignAnswer` if the key images are inconsistent. */
  verify(_keyImages: readonly SyncedTxo[]): void {}

  /** @internal Claims the stored unclaimed outputs that are gifts, or whose memos reveal their subaddresses. */
  claimByMemos(): void {}

  /** All outputs ever received, oldest first. */
  get outputs(): readonly WalletTxOut[] {
    return this.captureOutputs()();
  }

  /**
   * Returns a function that provides `outputs` as it is now. The spent outputs are not decoded until that function is
   * first called.
   */
  captureOutputs(): () => readonly WalletTxOut[] {
    if (this.history.isPaged) return rejectPaged;
    if (this.#captured === undefined) {
      const history = this.history.stored;
      const unspent = [...this.#unspent.values()];
      let all: readonly WalletTxOut[] | undefined;
      this.#captured = () => {
        all ??= sortOldestFirst([...entriesOf(history).flatMap(({ spent }) => spent), ...unspent]);
        return all;
      };
    }
    return this.#captured;
  }

  /** Returns the unspent outputs, oldest first, optionally filtered by token. */
  unspent(tokenId?: bigint): WalletTxOut[] {
    return this.sharedUnspent.filter(({ amount }) => tokenId === undefined || amount.tokenId === tokenId);
  }

  /** @internal The unspent outputs, oldest first. The list keeps its identity until they change, so never hand it to an app. */
  get sharedUnspent(): readonly WalletTxOut[] {
    this.#sortedUnspent ??= sortOldestFirst([...this.#unspent.values()]);
    return this.#sortedUnspent;
  }

  /**
   * Returns the outputs that can still be spent. These are unspent at `blockCount`, and not known to be spent in any
   * later block.
   */
  spendable(tokenId?: bigint): WalletTxOut[] {
    return this.unspent(tokenId).filter((output) => !this.isSpentSince(output));
  }

  /** @internal Returns whether an output that is unspent at `blockCount` is known to be spent in a later block. */
  isSpentSince(_output: WalletTxOut): boolean {
    return false;
  }

  /** Returns the sum of the unspent outputs by token id, in smallest units. */
  balances(): ReadonlyMap<bigint, bigint> {
    return sumByToken(this.unspent());
  }

  /** Returns the balances of each subaddress that ever received an output, by subaddress index. */
  balancesBySubaddress(): ReadonlyMap<bigint, ReadonlyMap<bigint, bigint>> {
    const outputs = Map.groupBy(this.outputs, ({ subaddressIndex }) => subaddressIndex);
    return new Map(
      [...outputs]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([index, own]) => [index, sumByToken(own.filter(({ spentIn }) => spentIn === undefined))]),
    );
  }

  /**
   * @internal Returns a page of the blocks in which the account received or spent outputs, newest first by default. The
   * page reflects the state at the time of the call. Throws the store's errors.
   */
  readBlocks(query: BlockQuery): Promise<AccountBlock[]> {
    const to = earlier(query.to ?? this.blockCount, this.blockCount);
    return readAccountBlocks([...this.#unspent.values(), ...this.unverified], this.history.parts, {
      ...query,
      to,
    });
  }

  /** @internal Returns the account's part of one block, if it has any. */
  async readBlock(index: BlockIndex): Promise<AccountBlock | undefined> {
    return (await this.readBlocks({ from: index, to: index + 1n, limit: 1 }))[0];
  }

  /** @internal Returns the spent and unspent outputs that match, oldest first. It reads the whole history in parts. */
  async filter(matches: (output: WalletTxOut) => boolean): Promise<WalletTxOut[]> {
    const found = this.unspent().filter(matches);
    for (const part of this.history.parts) found.push(...(await part.readEntries()).spent.filter(matches));
    return sortOldestFirst(found);
  }

  /**
   * @internal Prepares lookups by these key images, public keys and block indexes, and returns this object. If the
   * history is paged, `find`, `findByPublicKey`, `received`, `blockOf`, `has` and `maySpendIn` throw for other keys.
   */
  async load(keys: readonly HistoryKey[]): Promise<this> {
    await this.history.load(
      keys,
      (key) =>
        typeof key !== "bigint" && (this.findUnspent(key) ?? this.findUnspentByPublicKey(key)) !== undefined,
    );
    return this;
  }

  /** @internal Returns the unspent output with this key image. The key does not need to be loaded. */
  findUnspent(keyImage: Uint8Array): WalletTxOut | undefined {
    return this.#unspent.get(bytesToHex(keyImage));
  }

  /** @internal Returns the unspent output with this public key. The key does not need to be loaded. */
  findUnspentByPublicKey(publicKey: Uint8Array): WalletTxOut | undefined {
    return this.#unspentByPublicKey.get(bytesToHex(publicKey));
  }

  /** Returns the account's output with this key image (32 bytes). */
  find(keyImage: Uint8Array): WalletTxOut | undefined {
    return this.findUnspent(keyImage) ?? this.history.findSpent(keyImage, (output) => output.keyImage);
  }

  /** Returns the account's output with this public key (32 bytes). */
  findByPublicKey(publicKey: Uint8Array): WalletTxOut | undefined {
    return (
      this.findUnspentByPublicKey(publicKey) ??
      this.history.findSpent(publicKey, ({ txOut }) => txOut.publicKey)
    );
  }

  /** Returns the account's output with this public key, whether or not its key image is known. */
  received(publicKey: Uint8Array): UnverifiedTxOut | undefined {
    return this.findByPublicKey(publicKey);
  }

  /**
   * Returns the block index for the output with this public key. Only outputs that the account's view key can decrypt
   * are found.
   */
  blockOf(publicKey: Uint8Array): BlockIndex | undefined {
    const block = this.#lookUp(publicKey)?.blockIndex;
    return block !== undefined && block < this.blockCount ? block : undefined;
  }

  /** Returns whether an output with this public key is recorded, in any state and any block. */
  has(publicKey: Uint8Array): boolean {
    return this.#lookUp(publicKey) !== undefined;
  }

  /** @internal Returns the output with this public key, if it belongs to a subaddress that the wallet does not know. */
  findUnclaimed(publicKey: Uint8Array): UnclaimedTxOut | undefined {
    return this.#unclaimed.get(bytesToHex(publicKey));
  }

  /** @internal Returns the outputs of nonzero value that belong to subaddresses that the wallet does not know. */
  listUnclaimed(): UnclaimedTxOut[] {
    return [...this.#unclaimed.values()].filter(({ amount }) => amount.value > 0n);
  }

  /** @internal Returns a block's outputs of any value that belong to subaddresses that the wallet does not know. */
  listUnclaimedIn(block: BlockIndex): UnclaimedTxOut[] {
    return [...this.#unclaimed.values()].filter(({ blockIndex }) => blockIndex === block);
  }

  /**
   * @internal Works like `listUnclaimed`, but omits gifts. Without the spend key, a gift stays unclaimed, and only the memo
   * of its transaction's change identifies it.
   */
  listUntracked(): UnclaimedTxOut[] {
    return this.listUnclaimed().filter(
      ({ blockIndex, txOut }) =>
        !this.#giftHashes
          .get(blockIndex)
          ?.some((hash) => equalBytes(hash, giftCodeShortHash(txOut.publicKey))),
    );
  }

  /** @internal Reads the funding memos that `listUntracked` needs from the encoded history. Throws the store's errors. */
  async loadGiftMemos(): Promise<void> {
    for (const { blockIndex, txOut, sharedSecret } of this.listUntracked()) {
      if (blockIndex >= this.blockCount || this.#searchedForGifts.has(blockIndex)) continue;
      // A gift has an empty memo.
      const mayBeGift = decryptMemo(txOut.eMemo, sharedSecret).every((byte) => byte === 0);
      if (!mayBeGift) continue;
      for (const output of (await this.readBlock(blockIndex))?.received ?? []) this.#noteGift(output);
      this.#searchedForGifts.add(blockIndex);
    }
  }

  /**
   * @internal Removes the unclaimed copies of spent gifts. An earlier release does not recognize a spent gift's record,
   * so its recovery scan stores the output again. Only the first call does anything. Throws the store's errors.
   */
  async dropGiftCopies(): Promise<void> {
    if (this.#hasDroppedCopies) return;
    const publicKeys = this.listUnclaimed().map(({ txOut }) => txOut.publicKey);
    await this.load(publicKeys);
    for (const publicKey of publicKeys) {
      if (this.findByPublicKey(publicKey) === undefined) continue;
      this.#markOwned(bytesToHex(publicKey));
      this.revise();
    }
    this.#hasDroppedCopies = true;
  }

  /** @internal The subaddresses that have received change, but that Fog is not queried for. */
  get unqueried(): readonly bigint[] {
    return [];
  }

  /** @internal Works like `has` for owned, unclaimed and lock outputs, but ignores the archived part of the history. */
  hasInMemory(publicKey: Uint8Array): boolean {
    const known = this.findUnspentByPublicKey(publicKey) ?? this.#unclaimed.get(bytesToHex(publicKey));
    return (known ?? this.history.findInMemory(publicKey)) !== undefined;
  }

  /** @internal Returns the first block that contains one of the account's outputs, or `limit` if that is earlier. */
  findFirstBlock(limit: bigint): bigint {
    const { isPaged, stored } = this.history;
    const outputs = [...[...this.all()].map(({ output }) => output), ...stored.spent];
    const chunks = isPaged ? [...stored.archived, ...stored.chunks] : [];
    return [
      ...outputs.map(({ blockIndex }) => blockIndex),
      ...chunks.map(({ span }) => span?.first ?? 0n),
    ].reduce(earlier, limit);
  }

  #lookUp(publicKey: Uint8Array): { readonly blockIndex: BlockIndex } | undefined {
    return (
      this.received(publicKey) ??
      this.#unclaimed.get(bytesToHex(publicKey)) ??
      this.history.findLock(publicKey)
    );
  }

  /**
   * Returns whether the account may have spent an output in this block. Returns false only if the account is known to
   * have spent nothing. Any earlier output whose key image is unknown counts as a possible spend.
   */
  maySpendIn(blockIndex: BlockIndex): boolean {
    if (this.history.hasSpendIn(blockIndex)) return true;
    if (this.#untracked.size === 0) return false;
    this.#firstUntracked ??= [...this.#untracked.values()].reduce(earlier);
    return this.#firstUntracked < blockIndex;
  }

  /** @internal Returns whether the unfinished spend checks may change the result of `maySpendIn`. */
  awaitsSpendIn(blockIndex: BlockIndex): boolean {
    if (this.spendChecks.size === 0 || this.history.hasSpendIn(blockIndex)) return false;
    return this.unverified.some(
      (output) => output.blockIndex < blockIndex && this.spendChecks.has(output.txOut.publicKey),
    );
  }

  /**
   * Returns the spend public key of each subaddress that may have received change. The standard change subaddress is
   * not included.
   */
  changeSpendKeys(): Iterable<Uint8Array> {
    return this.#changeKeys.stored.keys;
  }

  /** Replays all outputs to `watcher`, then reports each change synchronously. Returns an unsubscribe function. */
  watch(watcher: (output: AccountOutput) => void): () => void {
    for (const output of this.all()) watcher(output);
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  /** @internal Calls `watcher` whenever a recovery removes outputs or spends. Returns an unsubscribe function. */
  watchRemovals(watcher: () => void): () => void {
    this.#removalWatchers.add(watcher);
    return () => this.#removalWatchers.delete(watcher);
  }

  /** @internal Removes the outputs with these hex public keys, given the current history. Locks are never removed. */
  remove(publicKeys: ReadonlySet<string>, history: readonly Entries[]): void {
    if (publicKeys.size === 0) return;
    for (const publicKey of publicKeys) {
      const output = this.#unspentByPublicKey.get(publicKey);
      if (output !== undefined) this.#unspent.delete(bytesToHex(output.keyImage));
      this.#unspentByPublicKey.delete(publicKey);
      this.#unclaimed.delete(publicKey);
      this.#untracked.delete(publicKey);
    }

    const isKept = ({ txOut }: WalletTxOut) => !publicKeys.has(bytesToHex(txOut.publicKey));
    const kept = history.map(({ spent, locks }) => ({ spent: spent.filter(isKept), locks }));
    if (!history.every(({ spent }) => spent.every(isKept))) this.history.rewrite(kept);

    this.#tokenIds.clear();
    for (const { amount } of [...kept.flatMap(({ spent }) => spent), ...this.#unspent.values()])
      this.#tokenIds.add(amount.tokenId);
    this.#firstUntracked = undefined;
    this.#captured = undefined;
    this.#sortedUnspent = undefined;
    this.revise();
    for (const watcher of this.#removalWatchers) watcher();
  }

  protected *all(): Generator<AccountOutput> {
    for (const output of this.history.isPaged ? this.unspent() : this.outputs)
      yield { state: "owned", output };
    for (const output of this.unverified) yield { state: "unverified", output };
    for (const output of this.#unclaimed.values()) yield { state: "unclaimed", output };
  }

  protected get storedOutputs(): StoredOutputs {
    return {
      outputs: [...this.#unspent.values()],
      unclaimed: [...this.#unclaimed.values()],
      history: this.history.stored,
      tokenIds: this.tokenIds,
      changeKeys: this.#changeKeys.stored,
    };
  }

  protected revise(): void {
    this.#revision++;
  }

  /**
   * Records a lock output, which marks an idempotency key as used. Locks are not listed with the other outputs. Only
   * `blockOf` reports them.
   */
  protected putLock({ publicKey, blockIndex, terms }: Lock): void {
    this.history.addLock({
      publicKey: publicKey.slice(),
      blockIndex,
      terms: terms && { ...terms, tag: terms.tag.slice() },
    });
  }

  /** Records the output if it is a lock (see `isLockOutput`), and returns whether it was one. */
  protected takeLock(output: UnverifiedTxOut): boolean {
    if (!isLockOutput(output)) return false;
    const { txOut, blockIndex, amount, memoPayload } = output;
    this.putLock({
      publicKey: txOut.publicKey,
      blockIndex,
      terms: readLockTerms(amount.tokenId, memoPayload),
    });
    return true;
  }

  protected putUnverified(output: UnverifiedTxOut): void {
    this.#unclaimed.delete(bytesToHex(output.txOut.publicKey));
    this.#noteChange(output);
    this.#noteGift(output);
    this.revise();
    this.#putUntracked({ state: "unverified", output });
  }

  protected putUnclaimed(output: UnclaimedTxOut): void {
    this.#unclaimed.set(bytesToHex(output.txOut.publicKey), output);
    this.#changeKeys.note(decryptMemo(output.txOut.eMemo, output.sharedSecret), () => output.spendPublicKey);
    this.#putUntracked({ state: "unclaimed", output });
  }

  /** Adds an owned output, or replaces an unspent output with its spent form. */
  protected put(owned: WalletTxOut): void {
    const needsFlag = !owned.hasHashedKey && findUnclaimedForm(this.#view, owned, owned.subaddressIndex);
    const output: WalletTxOut = needsFlag ? { ...owned, hasHashedKey: true } : owned;
    const keyImage = bytesToHex(output.keyImage);
    const publicKey = bytesToHex(output.txOut.publicKey);
    this.#markOwned(publicKey);
    this.#tokenIds.add(output.amount.tokenId);
    this.#noteChange(output);
    this.#noteGift(output);
    if (output.spentIn === undefined) {
      this.#unspent.set(keyImage, output);
      this.#unspentByPublicKey.set(publicKey, output);
    } else {
      this.#unspent.delete(keyImage);
      this.#unspentByPublicKey.delete(publicKey);
      this.history.addSpent(output, output.spentIn);
    }
    this.#captured = undefined;
    this.#sortedUnspent = undefined;
    this.revise();
    this.#notify({ state: "owned", output });
  }

  #markOwned(publicKey: string): void {
    this.#unclaimed.delete(publicKey);
    if (this.#untracked.delete(publicKey)) this.#firstUntracked = undefined;
  }

  #putUntracked(known: AccountOutput): void {
    const { txOut, blockIndex, amount } = known.output;
    if (amount.value > 0n) {
      this.#untracked.set(bytesToHex(txOut.publicKey), blockIndex);
      if (blockIndex < (this.#firstUntracked ?? 0n)) this.#firstUntracked = blockIndex;
    }
    this.#notify(known);
  }

  #noteGift({ blockIndex, memo }: UnverifiedTxOut): void {
    if (memo?.kind !== "giftCodeFunding") return;
    const known = this.#giftHashes.get(blockIndex) ?? [];
    if (known.some((hash) => equalBytes(hash, memo.giftCodeHash))) return;
    this.#giftHashes.set(blockIndex, [...known, memo.giftCodeHash]);
    this.revise();
  }

  #noteChange({ subaddressIndex: index, memoPayload }: UnverifiedTxOut): void {
    if (index === CHANGE_SUBADDRESS) return;
    this.#changeKeys.note(memoPayload, () => {
      const key = this.#spendKeys.get(index) ?? this.#view.subaddressSpendPublicKey(index).encode();
      this.#spendKeys.set(index, key);
      return key;
    });
  }

  #notify(output: AccountOutput): void {
    for (const watcher of this.#watchers) watcher(output);
  }
}

function rejectPaged(): never {
  throw new SdkError(
    "HistoryPaged",
    'spent outputs are not in memory, because the wallet was opened with history: "paged"; use snapshot.unspent or wallet.history',
  );
}

function earlier(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}
