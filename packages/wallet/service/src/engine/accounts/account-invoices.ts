/**
 * Makes an account's wallet find the payments to its invoices, without holding old invoices in memory. A block scan looks up
 * each unknown subaddress in the store. Fog view must be queried for each invoice, so ended ones are retired from the queries:
 * after a day, or earlier if the account is full. An invoice that is retired early is called dropped.
 *
 * A drop survives a restart and a failover. The invoice's state covers the payments that reached the ledger before it, and its dust
 * can still be spent or moved. A later payment, even one that was pending, appears only after a recheck. A rescan watches all
 * invoices again, and a restart afterwards drops those that still do not fit.
 */

import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { ExternalSubaddresses } from "@mobilecoin-ts/sdk/internal";
import { isInvoiceIndex } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { AccountKeys } from "../../model/records/account-record.ts";
import { findEndTime, hashInvoiceOwner } from "../../model/records/invoice-record.ts";
import { type Connection, collect, type Read, read, stream } from "../../storage/database/program.ts";
import { BATCH_SIZE, mapEntries } from "../../storage/database/table.ts";
import { InvoiceIndex } from "../../storage/invoice-index.ts";
import type { Tables } from "../../storage/tables.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";
import type { TrackedSubaddresses } from "./tracked-subaddresses.ts";

/** The time for which Fog view is still queried for an invoice that has ended, in seconds. */
const WATCH_PERIOD = 24 * 60 * 60;

type Selection = (indices: readonly bigint[]) => readonly bigint[];

export class AccountInvoices implements ExternalSubaddresses {
  /** The `hashInvoiceOwner` value of the account's keys. */
  readonly owner: string;
  readonly tracked: TrackedSubaddresses;
  readonly #connection: Connection;
  readonly #tables: Tables;
  readonly #index: InvoiceIndex;
  #droppedCount = 0;

  constructor(
    { connection, tables }: { readonly connection: Connection; readonly tables: Tables },
    keys: AccountKeys,
    tracked: TrackedSubaddresses,
  ) {
    this.owner = hashInvoiceOwner(tables, keys);
    this.tracked = tracked;
    this.#connection = connection;
    this.#tables = tables;
    this.#index = new InvoiceIndex(tables);
  }

  get queried(): ReadonlyMap<bigint, number> {
    return this.tracked.invoices;
  }

  /** The number of invoices that were dropped and have not been rechecked. */
  get droppedCount(): number {
    return this.#droppedCount;
  }

  covers(index: bigint): boolean {
    return isInvoiceIndex(index) && !this.tracked.isInRanges(index);
  }

  find(spendPublicKeys: readonly Uint8Array[]): Promise<readonly bigint[]> {
    return read(this.#connection, this.#index.findIndices(this.owner, spendPublicKeys));
  }

  /** Returns the idempotency keys of the invoices among these subaddresses, by subaddress index. */
  *readIdempotencyKeys(indices: readonly bigint[]): Read<ReadonlyMap<bigint, string>> {
    const wanted = indices.filter(isInvoiceIndex);
    const rows = wanted.length === 0 ? [] : yield* this.#index.findByIndices(this.owner, wanted);
    return new Map(rows.map(({ value }) => [value.subaddressIndex, value.idempotencyKey]));
  }

  /** Returns whether the wallet would find a new payment to a stored invoice. */
  isWatched(index: bigint): boolean {
    return !this.tracked.queriesFogView || this.queried.has(index);
  }

  /** Loads the watched invoices. Call it before opening the wallet, whose pending payments can start a sync. */
  async load(): Promise<void> {
    if (!this.tracked.queriesFogView) return;
    this.tracked.loadInvoices(await this.#list("watched"));
    this.#droppedCount = await read(this.#connection, this.#index.countDropped(this.owner));
  }

  /** Makes a wallet that has just been opened search for the earlier payments that its state may lack. */
  async completeHistory(opened: AccountWallet): Promise<void> {
    if (!this.tracked.queriesFogView) {
      // The service may have crashed after recreating a paid invoice, and before saving the wallet.
      const orphans = opened.wallet.snapshot.untrackedSubaddresses.map((key) => hexToBytes(key));
      for (const index of await this.find(orphans)) opened.lookAt(index);
      opened.wallet[INTERNALS].outputs.claimByMemos();
    } else if (opened.isFirstSync) {
      // The history includes spent outputs, so retired invoices are searched once more, even beyond the limit.
      const all = await this.#list("all");
      this.tracked.loadInvoices(all, all.length);
    } else await this.#searchUnsaved(opened);
  }

  /** Retires the invoices that ended long enough ago and have no funds, unless `isSearching` selects them. */
  retire(opened: AccountWallet, now: number, isSearching: (index: bigint) => boolean): Promise<void> {
    const isDue = (index: bigint) => !opened.txos.hasFunds(index) && !isSearching(index);
    const ended = this.listEnded(now - WATCH_PERIOD).filter(isDue);
    return this.#unwatch(opened, ended, (batch) => batch.filter(isDue), false);
  }

  /** Returns the watched invoices that had ended by a time, in the order in which they ended. */
  listEnded(time: number): bigint[] {
    const ended = [...this.queried].filter(([, endsAt]) => endsAt <= time);
    return ended.sort(([, a], [, b]) => a - b).map(([index]) => index);
  }

  /** Retires invoices early, apart from those that `select` omits when it is called just before they are stored. */
  drop(opened: AccountWallet, indices: readonly bigint[], select: Selection): Promise<void> {
    return this.#unwatch(opened, indices, select, true);
  }

  /** Stores that an invoice is watched again. */
  markWatched(index: bigint): Promise<void> {
    return this.#mark([index], { isRetired: false, isDropped: false });
  }

  async #unwatch(opened: AccountWallet, indices: readonly bigint[], select: Selection, isDropped: boolean) {
    if (indices.length === 0) return;
    // After a crash, the wallet would not find the outputs that its stored state lacks. Saving is too slow for each
    // order of a full account, so the drop of an unpaid invoice skips it.
    if (!isDropped || (await this.#hasPayments(opened, indices))) await opened.wallet.save();
    for (let start = 0; start < indices.length; start += BATCH_SIZE) {
      // A sync may have found a payment in the meantime.
      const batch = select(indices.slice(start, start + BATCH_SIZE));
      await this.#mark(batch, { isRetired: true, isDropped });
      // A rescan has started, and needs these invoices.
      if (opened.isClosed) return;
      for (const index of batch) this.tracked.invoices.delete(index);
    }
  }

  async #hasPayments(opened: AccountWallet, indices: readonly bigint[]): Promise<boolean> {
    if (indices.some((index) => opened.txos.hasFunds(index))) return true;
    const rows = await read(this.#connection, this.#index.findByIndices(this.owner, indices));
    return (await read(this.#connection, this.#index.readDeposits(rows))).flat().length > 0;
  }

  async #mark(
    indices: readonly bigint[],
    changes: Record<"isRetired" | "isDropped", boolean>,
  ): Promise<void> {
    const before = await this.#connection.transact(() => this.#index.update(this.owner, indices, changes));
    for (const { isRetired, isDropped } of before)
      this.#droppedCount += Number(changes.isDropped) - Number(isRetired === true && isDropped === true);
  }

  /**
   * Searches again for the retired invoices whose payments are in the tables, but not in the wallet's stored state. A sync
   * that is running when an invoice is retired can still find a payment to it, and the service can crash before it saves.
   */
  async #searchUnsaved(opened: AccountWallet): Promise<void> {
    const outputs = this.#tables.outputs.list(
      { account: opened.index.key },
      mapEntries(({ value }) => value),
      undefined,
      "desc",
    );
    const unsaved = new Set<bigint>();
    for await (const { blockIndex, subaddressIndex: index } of stream(this.#connection, outputs)) {
      if (blockIndex < opened.savedBlockCount) break;
      if (index !== undefined && this.covers(index) && !this.queried.has(index)) unsaved.add(index);
    }
    for (const { value } of await read(
      this.#connection,
      this.#index.findByIndices(this.owner, [...unsaved]),
    )) {
      this.tracked.invoices.set(value.subaddressIndex, findEndTime(value));
      opened.lookAt(value.subaddressIndex);
    }
  }

  #list(which: "all" | "watched") {
    return read(this.#connection, collect(this.#index.listWatches(this.owner, which)));
  }
}
