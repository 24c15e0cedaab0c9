import { CHANGE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type BlockCount, type BlockIndex, decryptMemo } from "@mobilecoin-ts/transaction";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { ChangeKeys } from "./change-keys.ts";
import { SortedOutputs } from "./sorted-outputs.ts";
import type { FoundTxOut, UnverifiedTxOut, WalletTxOut } from "./wallet-tx-out.ts";

/** An output of an account, as it stands. */
export type AccountOutput =
  | { readonly state: "owned"; readonly output: WalletTxOut }
  /** Its key image is not known, so it may be spent. */
  | { readonly state: "unverified"; readonly output: UnverifiedTxOut }
  /** It is for a subaddress that the wallet does not look at, or not yet. */
  | { readonly state: "unclaimed"; readonly output: FoundTxOut };

/** What an account owns, as of a number of blocks. */
export abstract class OwnedOutputs {
  /** By key image, in hex. */
  readonly #owned = new Map<string, WalletTxOut>();
  /** Key images in hex, by public key in hex. */
  readonly #keyImages = new Map<string, string>();
  readonly #sorted = new SortedOutputs();
  /** Those that are not spent, by token id. */
  readonly #unspent = new Map<bigint, SortedOutputs>();
  readonly #watchers = new Set<(output: AccountOutput) => void>();
  readonly #view: ViewAccountKey;
  /** The blocks of locks and of outputs without a known key image, by public key in hex. */
  readonly #otherBlocks = new Map<string, BlockIndex>();
  /** The blocks of outputs with a nonzero value and no known key image, by public key in hex. */
  readonly #untracked = new Map<string, BlockIndex>();
  /** The lowest block in `#untracked`; undefined if it must be recomputed. */
  #firstUntracked: BlockIndex | undefined;
  readonly #spentBlocks = new Set<BlockIndex>();
  readonly #changeKeys = new ChangeKeys();
  readonly #spendKeys = new Map<bigint, Uint8Array>();

  constructor(view: ViewAccountKey) {
    this.#view = view;
  }

  /** What is told here was true at block `blockCount - 1`. */
  abstract get blockCount(): BlockCount;

  /** Outputs whose key images nobody has told yet, oldest first: they may be spent, and count nowhere else. */
  get unverified(): readonly UnverifiedTxOut[] {
    return [];
  }

  /** Takes key images of those. @throws SdkError `ForeignAnswer` for some that cannot be true */
  verify(_keyImages: readonly SyncedTxo[]): void {}

  /** All outputs ever received, oldest first. */
  get outputs(): readonly WalletTxOut[] {
    return this.#sorted.list;
  }

  /** Outputs not spent yet, oldest first; of one token where one is named. */
  unspent(tokenId?: bigint): WalletTxOut[] {
    if (tokenId !== undefined) return [...(this.#unspent.get(tokenId)?.list ?? [])];
    const unspent = [...this.#unspent.values()].flatMap(({ list }) => list);
    // A single token's are in order.
    return this.#unspent.size < 2
      ? unspent
      : unspent.sort((a, b) => (a.globalIndex < b.globalIndex ? -1 : 1));
  }

  /** Those of them that can still be spent, as far as is known by now. */
  spendable(tokenId?: bigint): WalletTxOut[] {
    return this.unspent(tokenId);
  }

  /** Sum of unspent outputs by token id, in smallest units. */
  balances(): ReadonlyMap<bigint, bigint> {
    return sumByToken(this.unspent());
  }

  /** The same for each subaddress that ever received something, by its index. */
  balancesBySubaddress(): ReadonlyMap<bigint, ReadonlyMap<bigint, bigint>> {
    const outputs = Map.groupBy(this.outputs, ({ subaddressIndex }) => subaddressIndex);
    return new Map(
      [...outputs]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([index, own]) => [index, sumByToken(own.filter(({ spentIn }) => spentIn === undefined))]),
    );
  }

  /** The account's output that this key image (32 bytes) spends. */
  find(keyImage: Uint8Array): WalletTxOut | undefined {
    return this.#owned.get(bytesToHex(keyImage));
  }

  /** The account's output with this public key (32 bytes). */
  findByPublicKey(publicKey: Uint8Array): WalletTxOut | undefined {
    const keyImage = this.#keyImages.get(bytesToHex(publicKey));
    return keyImage === undefined ? undefined : this.#owned.get(keyImage);
  }

  /** The same, also where nobody has told its key image yet. */
  received(publicKey: Uint8Array): UnverifiedTxOut | undefined {
    return this.findByPublicKey(publicKey);
  }

  /** Returns the block that contains the output with this public key, if the account's view key opens that output. */
  blockOf(publicKey: Uint8Array): BlockIndex | undefined {
    const block = this.findByPublicKey(publicKey)?.blockIndex ?? this.#otherBlocks.get(bytesToHex(publicKey));
    return block !== undefined && block < this.blockCount ? block : undefined;
  }

  /**
   * Returns false only if the account certainly spent nothing in this block. An earlier output with an unknown key
   * image may have been spent there.
   */
  maySpendIn(blockIndex: BlockIndex): boolean {
    if (this.#spentBlocks.has(blockIndex)) return true;
    if (this.#untracked.size === 0) return false;
    this.#firstUntracked ??= [...this.#untracked.values()].reduce(earlier);
    return this.#firstUntracked < blockIndex;
  }

  /** Returns the spend public keys of the subaddresses, other than the change subaddress, that may have received change. */
  changeSpendKeys(): Iterable<Uint8Array> {
    return this.#changeKeys.list;
  }

  /** Tells the watcher of all outputs, and then of each change at once; gives what ends that. */
  watch(watcher: (output: AccountOutput) => void): () => void {
    for (const output of this.all()) watcher(output);
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  protected *all(): Generator<AccountOutput> {
    for (const output of this.outputs) yield { state: "owned", output };
  }

  /** Records a lock output, which only `blockOf` reports. */
  protected putLock(publicKey: Uint8Array, blockIndex: BlockIndex): void {
    this.#otherBlocks.set(bytesToHex(publicKey), blockIndex);
  }

  protected putUnverified(output: UnverifiedTxOut): void {
    this.#noteChange(output);
    this.#putUntracked({ state: "unverified", output });
  }

  protected putUnclaimed(output: FoundTxOut, spendPublicKey: Uint8Array): void {
    this.#changeKeys.note(decryptMemo(output.txOut.eMemo, output.sharedSecret), () => spendPublicKey);
    this.#putUntracked({ state: "unclaimed", output });
  }

  #putUntracked(known: AccountOutput): void {
    const { txOut, blockIndex, amount } = known.output;
    const publicKey = bytesToHex(txOut.publicKey);
    this.#otherBlocks.set(publicKey, blockIndex);
    if (amount.value > 0n) {
      this.#untracked.set(publicKey, blockIndex);
      if (blockIndex < (this.#firstUntracked ?? 0n)) this.#firstUntracked = blockIndex;
    }
    this.#notify(known);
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

  /** Adds an output, or what has become of it. */
  protected put(output: WalletTxOut): void {
    const keyImage = bytesToHex(output.keyImage);
    const before = this.#owned.get(keyImage);
    this.#owned.set(keyImage, output);
    const publicKey = bytesToHex(output.txOut.publicKey);
    this.#keyImages.set(publicKey, keyImage);
    this.#otherBlocks.delete(publicKey);
    if (this.#untracked.delete(publicKey)) this.#firstUntracked = undefined;
    if (output.spentIn !== undefined) this.#spentBlocks.add(output.spentIn);
    if (before === undefined) this.#noteChange(output);
    this.#sort(output, before);
    this.#notify({ state: "owned", output });
  }

  #sort(output: WalletTxOut, before: WalletTxOut | undefined): void {
    if (before === undefined) this.#sorted.add(output);
    else this.#sorted.replace(output);
    const { tokenId } = output.amount;
    const unspent = this.#unspent.get(tokenId) ?? new SortedOutputs();
    const wasUnspent = before !== undefined && before.spentIn === undefined;
    if (output.spentIn === undefined) {
      if (wasUnspent) unspent.replace(output);
      else unspent.add(output);
    } else if (wasUnspent) unspent.remove(output);
    if (unspent.size > 0) this.#unspent.set(tokenId, unspent);
    else this.#unspent.delete(tokenId);
  }
}

function earlier(a: BlockIndex, b: BlockIndex): BlockIndex {
  return a < b ? a : b;
}

function sumByToken(outputs: readonly WalletTxOut[]): ReadonlyMap<bigint, bigint> {
  const sums = new Map<bigint, bigint>();
  for (const { amount } of outputs) sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) + amount.value);
  return sums;
}
