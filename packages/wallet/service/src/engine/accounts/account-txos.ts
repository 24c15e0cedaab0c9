import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { AccountOutput } from "@mobilecoin-ts/sdk";
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { TokenBalance, TxoFilter, TxoStatus } from "../engine.ts";
import { type BalanceCategory, BalanceSheet } from "./balance-sheet.ts";
import { txoIdOf } from "./txo-id.ts";

/** An output that an account received. */
export class OwnTxo {
  found: AccountOutput;
  /** Whether a pending payment spends this output. */
  isReserved = false;
  #id: string | undefined;

  /** The output's public key, in hex. */
  readonly name: string;

  constructor(found: AccountOutput, name: string) {
    this.found = found;
    this.name = name;
  }

  get id(): string {
    this.#id ??= txoIdOf(this.found.output.txOut);
    return this.#id;
  }

  get subaddressIndex(): bigint | undefined {
    return this.found.state === "unclaimed" ? undefined : this.found.output.subaddressIndex;
  }

  get spentIn(): BlockIndex | undefined {
    return this.found.state === "owned" ? this.found.output.spentIn : undefined;
  }

  get category(): Exclude<BalanceCategory, "secreted"> {
    const { state } = this.found;
    if (state === "unclaimed") return "orphaned";
    if (this.spentIn !== undefined) return "spent";
    if (this.isReserved) return "pending";
    return state === "owned" ? "unspent" : "unverified";
  }
}

/** A list of outputs in ledger order, with their totals. */
class TxoList {
  readonly sheet = new BalanceSheet();
  readonly #txos: OwnTxo[] = [];
  #isSorted = true;

  add(txo: OwnTxo): void {
    const last = this.#txos.at(-1);
    if (last !== undefined && globalIndexOf(last) > globalIndexOf(txo)) this.#isSorted = false;
    this.#txos.push(txo);
  }

  get sorted(): readonly OwnTxo[] {
    if (!this.#isSorted) this.#txos.sort((a, b) => (globalIndexOf(a) < globalIndexOf(b) ? -1 : 1));
    this.#isSorted = true;
    return this.#txos;
  }
}

/** All outputs that an account received. Running totals make balance queries independent of the number of outputs. */
export class AccountTxos {
  /** The account's outputs, keyed by hex public key. */
  readonly #txos = new Map<string, OwnTxo>();
  /** Maps each key image to the public key of its output. Both are in hex. */
  readonly #keyImages = new Map<string, string>();
  /** The hex keys that each pending payment passed to `hold`, by payment id. */
  readonly #reservations = new Map<string, readonly string[]>();
  /** The number of pending payments that hold each hex key. */
  readonly #holders = new Map<string, number>();
  readonly #all = new TxoList();
  readonly #bySubaddress = new Map<bigint, TxoList>();

  /**
   * Records an output's current state. Returns whether the output is new, and whether its subaddress has just become
   * known.
   */
  put(found: AccountOutput): { readonly txo: OwnTxo; readonly isNew: boolean; readonly isPlaced: boolean } {
    const publicKey = bytesToHex(found.output.txOut.publicKey);
    let txo = this.#txos.get(publicKey);
    const isNew = txo === undefined;
    const wasPlaced = txo?.subaddressIndex !== undefined;
    if (txo === undefined) {
      txo = new OwnTxo(found, publicKey);
      this.#txos.set(publicKey, txo);
      this.#all.add(txo);
    } else {
      this.#count(txo, "remove");
      txo.found = found;
    }
    const { subaddressIndex } = txo;
    const isPlaced = subaddressIndex !== undefined && !wasPlaced;
    if (isPlaced) this.#listOf(subaddressIndex).add(txo);
    if (found.state === "owned") this.#keyImages.set(bytesToHex(found.output.keyImage), publicKey);
    txo.isReserved = this.#isHeld(txo);
    this.#count(txo, "add");
    return { txo, isNew, isPlaced };
  }

  /** Finds an output by its 32-byte public key. */
  find(publicKey: Uint8Array): OwnTxo | undefined {
    return this.#txos.get(bytesToHex(publicKey));
  }

  /** Finds an output by its 32-byte key image. */
  spentBy(keyImage: Uint8Array): OwnTxo | undefined {
    const publicKey = this.#keyImages.get(bytesToHex(keyImage));
    return publicKey === undefined ? undefined : this.#txos.get(publicKey);
  }

  get all(): Iterable<OwnTxo> {
    return this.#txos.values();
  }

  /**
   * Replaces the inputs that a pending payment reserves. Pass an empty list when the payment has finished.
   *
   * @param inputKeys The key image or the public key of each input. A reservation also applies if its output or key
   * image becomes known later, as it does after a rescan.
   */
  hold(payment: string, inputKeys: readonly Uint8Array[]): void {
    const keys = inputKeys.map((key) => bytesToHex(key));
    for (const key of this.#reservations.get(payment) ?? []) this.#changeHolders(key, -1);
    for (const key of keys) this.#changeHolders(key, 1);
    if (keys.length > 0) this.#reservations.set(payment, keys);
    else this.#reservations.delete(payment);
  }

  #changeHolders(key: string, change: 1 | -1): void {
    const holders = (this.#holders.get(key) ?? 0) + change;
    if (holders > 0) this.#holders.set(key, holders);
    else this.#holders.delete(key);
    const txo = this.#txos.get(this.#keyImages.get(key) ?? key);
    if (txo === undefined) return;
    this.#count(txo, "remove");
    txo.isReserved = this.#isHeld(txo);
    this.#count(txo, "add");
  }

  #isHeld({ name, found }: OwnTxo): boolean {
    if (this.#holders.size === 0) return false;
    if (this.#holders.has(name)) return true;
    return found.state === "owned" && this.#holders.has(bytesToHex(found.output.keyImage));
  }

  /** Adds an amount to the `secreted` balance (the total paid to others), or subtracts the amount from that balance. */
  countSecreted(amount: Amount, change: "add" | "remove"): void {
    this.#all.sheet[change]("secreted", amount);
  }

  balances(fees: ReadonlyMap<bigint, bigint>, subaddress?: bigint): ReadonlyMap<bigint, TokenBalance> {
    const { sheet } = this.#all;
    if (subaddress === undefined) return sheet.balances(fees);
    // As in full-service, a subaddress's balances include every token that the account has held, even if the balance at
    // that subaddress is zero.
    return (this.#bySubaddress.get(subaddress)?.sheet ?? new BalanceSheet()).balances(fees, sheet.tokenIds);
  }

  /** Yields the matching outputs in ledger order, or in reverse if `newestFirst` is set. */
  *list(filter: TxoFilter): Generator<OwnTxo> {
    const { subaddressIndex, minReceivedBlockIndex: min = 0n, maxReceivedBlockIndex: max } = filter;
    const list = subaddressIndex === undefined ? this.#all : this.#bySubaddress.get(subaddressIndex);
    const txos = list?.sorted ?? [];
    const from = partitionPoint(txos, (txo) => txo.found.output.blockIndex >= min);
    const to =
      max === undefined ? txos.length : partitionPoint(txos, (txo) => txo.found.output.blockIndex > max);
    for (let i = 0; i < to - from; i++) {
      const txo = txos[filter.newestFirst ? to - 1 - i : from + i]!;
      if (isWanted(txo, filter)) yield txo;
    }
  }

  #count(txo: OwnTxo, change: "add" | "remove"): void {
    const { subaddressIndex, category } = txo;
    const { amount } = txo.found.output;
    this.#all.sheet[change](category, amount);
    if (subaddressIndex !== undefined) this.#listOf(subaddressIndex).sheet[change](category, amount);
  }

  #listOf(subaddress: bigint): TxoList {
    let list = this.#bySubaddress.get(subaddress);
    if (list === undefined) {
      list = new TxoList();
      this.#bySubaddress.set(subaddress, list);
    }
    return list;
  }
}

function globalIndexOf({ found }: OwnTxo): bigint {
  return found.output.globalIndex;
}

function isWanted(txo: OwnTxo, { status, tokenId, spentBlockIndex }: TxoFilter): boolean {
  const category: TxoStatus = txo.category;
  return (
    (status === undefined || category === status) &&
    (tokenId === undefined || txo.found.output.amount.tokenId === tokenId) &&
    (spentBlockIndex === undefined || txo.spentIn === spentBlockIndex)
  );
}

/**
 * Returns the position of the first output that satisfies a predicate. The list must be ordered so that all later
 * outputs satisfy the predicate too.
 */
function partitionPoint(txos: readonly OwnTxo[], holds: (txo: OwnTxo) => boolean): number {
  let low = 0;
  let high = txos.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(txos[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
