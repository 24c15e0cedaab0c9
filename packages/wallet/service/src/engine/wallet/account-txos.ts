import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Conditions } from "@mobilecoin-ts/sdk/internal";
import { isInvoiceIndex } from "@mobilecoin-ts/sdk/internal";
import type { TokenBalance, TxoStatus } from "../../model/engine.ts";
import { type OwnTxo, stateOf } from "../../model/records/own-txo.ts";
import type { Totals } from "../../storage/tables.ts";
import { type BalanceCategory, BalanceSheet } from "./balance-sheet.ts";

interface Held {
  readonly txo: OwnTxo;
  readonly category: BalanceCategory;
}

/** An account's outputs that are not known to be spent. Running sums make balances independent of their number. */
export class AccountTxos {
  /** The outputs, keyed by hex public key. */
  readonly #txos = new Map<string, Held>();
  /** Maps each key image to the public key of its output. Both are in hex. */
  readonly #keyImages = new Map<string, string>();
  /** The hex keys that each pending payment passed to `hold`, by payment id. */
  readonly #reservations = new Map<string, readonly string[]>();
  /** The number of pending payments that hold each hex key. */
  readonly #holders = new Map<string, number>();
  readonly #isViewOnly: boolean;
  readonly #isChecking: (txo: OwnTxo) => boolean;
  readonly #all: BalanceSheet;
  readonly #bySubaddress = new Map<bigint, BalanceSheet>();
  readonly #onInvoices = new Set<OwnTxo>();
  readonly #invoiceFunds = new Map<bigint, bigint>();

  /** @param isChecking Returns whether the background scan has yet to show whether an output was spent. */
  constructor(isViewOnly: boolean, isChecking: (txo: OwnTxo) => boolean) {
    this.#isChecking = isChecking;
    this.#isViewOnly = isViewOnly;
    this.#all = new BalanceSheet(isViewOnly);
  }

  /** Records an output's current state. */
  put(txo: OwnTxo): void {
    const name = bytesToHex(txo.txOut.publicKey);
    const before = this.#txos.get(name);
    if (before !== undefined) this.#count(before, "remove");
    const state = stateOf(txo);
    if (state === "spent") {
      this.#txos.delete(name);
      if (txo.keyImage) this.#keyImages.delete(bytesToHex(txo.keyImage));
      return;
    }
    const free = state === "unverified" && this.#isChecking(txo) ? "checking" : state;
    const held = { txo, category: state !== "orphaned" && this.isHeld(txo) ? "pending" : free } as const;
    this.#txos.set(name, held);
    if (txo.keyImage) this.#keyImages.set(bytesToHex(txo.keyImage), name);
    this.#count(held, "add");
  }

  /** Records that an output's spend check has started. The wallet does not report that as a change of the output. */
  noteCheck(publicKey: Uint8Array): void {
    const held = this.#txos.get(bytesToHex(publicKey));
    if (held?.category === "unverified") this.put(held.txo);
  }

  /** Finds an output by its 32-byte public key or key image. */
  find(key: Uint8Array): OwnTxo | undefined {
    return this.#find(bytesToHex(key))?.txo;
  }

  /** Returns the outputs whose key images a signer has yet to supply and that no payment spends, in ledger order. */
  get unverified(): readonly OwnTxo[] {
    const found = [...this.#txos.values()].filter(({ category }) => category === "unverified");
    return found.map(({ txo }) => txo).sort((a, b) => Number(a.globalIndex - b.globalIndex));
  }

  /** The public keys of the outputs that pending payments spend. */
  get reserved(): readonly Uint8Array[] {
    const held = Array.from(this.#holders.keys(), (key) => this.#find(key));
    return held.flatMap((one) => (one?.category === "pending" ? [one.txo.txOut.publicKey] : []));
  }

  /** Returns up to `limit` unspent or reserved outputs of a token that are worth at least `minValue`. */
  listSpendable(tokenId: bigint, minValue: bigint, limit: number): readonly OwnTxo[] {
    const found: OwnTxo[] = [];
    for (const { txo } of this.#txos.values()) {
      const { keyImage, amount } = txo;
      if (keyImage === undefined || amount.tokenId !== tokenId || amount.value < minValue) continue;
      if (found.push(txo) === limit) break;
    }
    return found;
  }

  /** The outputs with a value on invoice subaddresses, including those that pending payments spend. */
  get onInvoices(): ReadonlySet<OwnTxo> {
    return this.#onInvoices;
  }

  /** The total value of `onInvoices`, by token id. */
  get invoiceFunds(): ReadonlyMap<bigint, bigint> {
    return new Map([...this.#invoiceFunds].filter(([, value]) => value > 0n));
  }

  /** Returns whether a subaddress has an output that is not known to be spent. */
  hasFunds(subaddressIndex: bigint): boolean {
    return this.#bySubaddress.has(subaddressIndex);
  }

  statusOf(txo: OwnTxo): TxoStatus {
    const state = stateOf(txo);
    const isReserved =
      state !== "spent" && this.#txos.get(bytesToHex(txo.txOut.publicKey))?.category === "pending";
    return isReserved ? "pending" : state;
  }

  /** Returns whether a pending payment spends an output. */
  isHeld({ txOut, keyImage }: OwnTxo): boolean {
    return (
      this.#holders.size > 0 &&
      [txOut.publicKey, keyImage].some((key) => key && this.#holders.has(bytesToHex(key)))
    );
  }

  /** Returns whether an input that a payment holds is spent, apart from the inputs with these key images. */
  hasLostInput(payment: string, spentByPayment: readonly Uint8Array[]): boolean {
    const own = spentByPayment.map((keyImage) => bytesToHex(keyImage));
    return (this.#reservations.get(payment) ?? []).some((key) => !this.#find(key) && !own.includes(key));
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

  /**
   * Returns the balances of the account or of a subaddress. As in full-service, both have every token that the account
   * has held.
   */
  balances(
    readConditions: (tokenId: bigint) => Conditions,
    totals: Totals,
    subaddress?: { readonly index: bigint; readonly totals: Totals },
  ): ReadonlyMap<bigint, TokenBalance> {
    const tokenIds = new Set([...this.#all.tokenIds, ...totals.tokens.map(({ tokenId }) => tokenId)]);
    const sheet = subaddress
      ? (this.#bySubaddress.get(subaddress.index) ?? new BalanceSheet(this.#isViewOnly))
      : this.#all;
    const { tokens } = subaddress?.totals ?? totals;
    return new Map(
      [...tokenIds]
        .sort((a, b) => Number(a - b))
        .map((id) => [
          id,
          sheet.balance(
            id,
            readConditions(id),
            tokens.find(({ tokenId }) => tokenId === id),
          ),
        ]),
    );
  }

  #find(key: string): Held | undefined {
    return this.#txos.get(this.#keyImages.get(key) ?? key);
  }

  #changeHolders(key: string, change: 1 | -1): void {
    const holders = (this.#holders.get(key) ?? 0) + change;
    if (holders > 0) this.#holders.set(key, holders);
    else this.#holders.delete(key);
    const held = this.#find(key);
    if (held !== undefined) this.put(held.txo);
  }

  #count({ txo, category }: Held, change: "add" | "remove"): void {
    const { subaddressIndex, amount } = txo;
    this.#all[change](category, amount);
    if (subaddressIndex === undefined) return;
    const sheet = this.#bySubaddress.get(subaddressIndex) ?? new BalanceSheet(this.#isViewOnly);
    sheet[change](category, amount);
    if (sheet.isEmpty) this.#bySubaddress.delete(subaddressIndex);
    else this.#bySubaddress.set(subaddressIndex, sheet);
    if (!isInvoiceIndex(subaddressIndex) || amount.value === 0n) return;
    const before = this.#invoiceFunds.get(amount.tokenId) ?? 0n;
    this.#invoiceFunds.set(amount.tokenId, change === "add" ? before + amount.value : before - amount.value);
    if (change === "add") this.#onInvoices.add(txo);
    else this.#onInvoices.delete(txo);
  }
}
