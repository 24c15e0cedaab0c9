/** The table of outputs, which mirrors what each account's wallet has reported. Its rows are in ledger order. */

import type { TxoFilter, TxoKey } from "../../model/engine.ts";
import { isPlaced, type OwnTxo, type PlacedTxo, stateOf } from "../../model/records/own-txo.ts";
import { txoIdOf } from "../../model/txo-id.ts";
import type { Listing, Read, Write } from "../../storage/database/program.ts";
import type { Where, Window } from "../../storage/database/table.ts";
import { hashDeposit } from "../../storage/deposit-entries.ts";
import type { Tables } from "../../storage/tables.ts";
import { mayBeDeposit } from "./block-classifier.ts";
import { addToSubaddresses } from "./totals.ts";

export interface OutputChanges {
  /** The outputs that have become spent, and with a negative amount, those that a rescan has not seen spent yet. */
  readonly spends: readonly PlacedTxo[];
  /** The outputs that now need to be classified for the deposit feed. */
  readonly arrivals: readonly PlacedTxo[];
}

/** One account's part of the table. */
export class OutputIndex {
  readonly #tables: Tables;
  readonly #account: string;

  /** @param account The keyed hash of the account's id. */
  constructor(tables: Tables, account: string) {
    this.#tables = tables;
    this.#account = account;
  }

  /** Stores the current state of outputs. Reporting a state again changes nothing. */
  *update(txos: readonly OwnTxo[]): Write<OutputChanges> {
    const { outputs, deposits, unclassified } = this.#tables;
    const account = this.#account;
    const latest = new Map(txos.map((txo) => [this.#hashKey(txo.txOut.publicKey), txo]));
    const stored = new Map(
      (yield* outputs.find({ key: [...latest.keys()] })).flatMap((entry) =>
        entry.account === account ? [[entry.key, entry] as const] : [],
      ),
    );
    const changed = [...latest]
      .filter(([key, txo]) => stored.get(key)?.row.state !== this.#hash("state", stateOf(txo)))
      .sort(([, a], [, b]) => Number(a.globalIndex - b.globalIndex));
    const known = changed.filter(([key]) => stored.has(key));
    const added = changed.filter(([key]) => !stored.has(key));
    yield* outputs.put(known.map(([key, txo]) => this.#toEntry(key, txo, stored.get(key)?.seq ?? 0)));
    // Placing rows can renumber others, so it follows the update of known rows.
    const ranks = added.map(([, txo]) => txo.globalIndex);
    const places = yield* outputs.place({ account }, ranks, (txo) => txo.globalIndex);
    yield* outputs.put(added.map(([key, txo], i) => this.#toEntry(key, txo, places[i] ?? 0)));

    const spends: PlacedTxo[] = [];
    const candidates = new Map<string, PlacedTxo>();
    for (const [key, txo] of changed) {
      const before = stored.get(key)?.value;
      if (isSpent(txo)) spends.push(txo);
      if (before && isSpent(before))
        spends.push({ ...before, amount: { ...before.amount, value: -before.amount.value } });
      if (isPlaced(txo) && !(before && isPlaced(before)) && mayBeDeposit(txo))
        candidates.set(hashDeposit(this.#tables, txo.txOut.publicKey), txo);
    }
    yield* addToSubaddresses(this.#tables, account, spends);
    for (const { key } of yield* deposits.find({ key: [...candidates.keys()] })) candidates.delete(key);
    const end = candidates.size > 0 ? yield* unclassified.findEnd({ account }) : 0;
    yield* unclassified.put(
      Array.from(candidates, ([key, value], i) => ({ key, account, seq: end + i, value })),
    );
    return { spends, arrivals: [...candidates.values()] };
  }

  /** Returns the account's outputs among those with these public keys. */
  *find(publicKeys: readonly Uint8Array[]): Read<OwnTxo[]> {
    const found = yield* this.#tables.outputs.find({ key: publicKeys.map((key) => this.#hashKey(key)) });
    return found.filter(({ account }) => account === this.#account).map(({ value }) => value);
  }

  /** Returns whether a tracked subaddress has ever received an output. */
  *hasPayment(subaddressIndex: bigint): Read<boolean> {
    const subaddress = this.#hash("subaddress", subaddressIndex);
    return (yield* this.#tables.outputs.take({ subaddress }, 1)).length > 0;
  }

  *findByKeyImages(keyImages: readonly Uint8Array[]): Read<OwnTxo[]> {
    const where = { key_image: keyImages.map((keyImage) => this.#hash("key image", keyImage)) };
    return (yield* this.#tables.outputs.find(where)).map(({ value }) => value);
  }

  /**
   * Lists the received outputs that match a filter.
   *
   * @param reserved The public keys of the outputs that pending payments spend.
   */
  *list<Item>(
    filter: TxoFilter,
    reserved: readonly Uint8Array[],
    convert: (txos: readonly OwnTxo[]) => Read<readonly Item[]>,
    window?: Window,
  ): Listing<Item> {
    const { outputs } = this.#tables;
    const {
      status,
      minReceivedBlockIndex: min,
      maxReceivedBlockIndex: max,
      spentBlockIndex: spentIn,
    } = filter;
    if (status === "created" || status === "secreted") return;
    const hash = (kind: string, value: string | bigint | undefined) =>
      value === undefined ? undefined : this.#hash(kind, value);
    const isOneBlock = min !== undefined && min === max;
    const keys = reserved.map((key) => this.#hashKey(key));
    const hashes: Where = {
      state: hash("state", status === "pending" ? undefined : status),
      token: hash("token", filter.tokenId),
      subaddress: hash("subaddress", filter.subaddressIndex),
      spent_in:
        spentIn === undefined ? undefined : [spentIn].flat().map((one) => this.#hash("spent in", one)),
      received_in: hash("received in", isOneBlock ? min : undefined),
    };
    // Every hash covers the account. A redundant condition could make the database choose a worse index.
    const isScoped = status !== "pending" && Object.values(hashes).some((value) => value !== undefined);
    const account = this.#account;
    const findLastBefore = (block: bigint) =>
      outputs.search({ account }, ({ blockIndex }) => blockIndex < block);
    const where: Where = {
      ...hashes,
      account: isScoped ? undefined : account,
      key: status === "pending" ? keys : undefined,
      exceptKeys: status === "unspent" || status === "unverified" ? keys : undefined,
      after: isOneBlock || !min ? undefined : yield* findLastBefore(min),
      before: isOneBlock || max === undefined ? undefined : (yield* findLastBefore(max + 1n)) + 1,
    };
    const order = filter.newestFirst ? "desc" : "asc";
    yield* outputs.list(where, (entries) => convert(entries.map(({ value }) => value)), window, order);
  }

  #toEntry(key: string, txo: OwnTxo, seq: number) {
    const hash = (kind: string, value: string | bigint | Uint8Array | undefined) =>
      value === undefined ? null : this.#hash(kind, value);
    const hashes = {
      id: this.#tables.hash("output id", txoIdOf(txo.txOut)),
      state: hash("state", stateOf(txo)),
      token: hash("token", txo.amount.tokenId),
      subaddress: hash("subaddress", txo.subaddressIndex),
      received_in: hash("received in", txo.blockIndex),
      spent_in: hash("spent in", txo.spentIn),
      key_image: hash("key image", txo.keyImage),
    };
    return { key, account: this.#account, seq, hashes, value: txo };
  }

  #hashKey(publicKey: Uint8Array): string {
    return this.#tables.hash("output", publicKey);
  }

  #hash(kind: string, value: string | bigint | Uint8Array): string {
    return this.#tables.hash(kind, this.#account, value);
  }
}

/** Finds an output in all accounts. */
export function findOutput(tables: Tables, by: TxoKey) {
  return tables.outputs.find(
    "id" in by ? { id: tables.hash("output id", by.id) } : { key: tables.hash("output", by.publicKey) },
  );
}

function isSpent(txo: OwnTxo): txo is PlacedTxo {
  return txo.spentIn !== undefined;
}
