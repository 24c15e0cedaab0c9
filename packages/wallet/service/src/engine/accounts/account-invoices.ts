/**
 * Makes an account's wallet find the payments to its invoices, without holding old invoices in memory. A block scan looks up
 * each unknown subaddress in the store. Fog view must be queried for each invoice, so ended ones are retired from the queries.
 */
import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { ExternalSubaddresses } from "@mobilecoin-ts/sdk/internal";
import type { AccountKeys } from "../../model/records/account-record.ts";
import { hashInvoiceOwner, isInvoiceIndex } from "../../model/records/invoice-record.ts";
import { type Connection, collect, type Read, read } from "../../storage/database/program.ts";
import { BATCH_SIZE } from "../../storage/database/table.ts";
import type { Tables } from "../../storage/tables.ts";
import { InvoiceIndex } from "../indexing/invoice-index.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";
import type { TrackedSubaddresses } from "./tracked-subaddresses.ts";

/** The time for which Fog view is still queried for an invoice that has ended, in seconds. */
const WATCH_PERIOD = 24 * 60 * 60;

export class AccountInvoices implements ExternalSubaddresses {
  /** The `hashInvoiceOwner` value of the account's keys. */
  readonly owner: string;
  readonly tracked: TrackedSubaddresses;
  readonly #connection: Connection;
  readonly #index: InvoiceIndex;

  constructor(
    { connection, tables }: { readonly connection: Connection; readonly tables: Tables },
    keys: AccountKeys,
    tracked: TrackedSubaddresses,
  ) {
    this.owner = hashInvoiceOwner(tables, keys);
    this.tracked = tracked;
    this.#connection = connection;
    this.#index = new InvoiceIndex(tables);
  }

  get queried(): ReadonlyMap<bigint, number> {
    return this.tracked.invoices;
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
    if (this.tracked.queriesFogView) this.tracked.loadInvoices(await this.#list("watched"));
  }

  /** Makes a wallet that has just been opened search for the earlier payments that its state may lack. */
  async completeHistory(opened: AccountWallet): Promise<void> {
    if (!this.tracked.queriesFogView) {
      // The service may have crashed after recreating a paid invoice, and before saving the wallet.
      const orphans = opened.wallet.snapshot.untrackedSubaddresses.map((key) => hexToBytes(key));
      for (const index of await this.find(orphans)) opened.lookAt(index);
    } else if (opened.isFirstSync) {
      // The history includes spent outputs, so retired invoices are searched once more, even beyond the limit.
      const all = await this.#list("all");
      this.tracked.loadInvoices(all, all.length);
    }
  }

  /** Retires the invoices that ended long enough ago and have no funds, unless `isSearching` selects them. */
  async retire(opened: AccountWallet, now: number, isSearching: (index: bigint) => boolean): Promise<void> {
    const due = [...this.queried]
      .filter(
        ([index, endsAt]) =>
          endsAt + WATCH_PERIOD <= now && !opened.txos.hasFunds(index) && !isSearching(index),
      )
      .map(([index]) => index);
    // After a crash, the wallet would not find the outputs that its stored state lacks.
    if (due.length > 0) await opened.wallet.save();
    while (due.length > 0) {
      const batch = due.splice(0, BATCH_SIZE);
      await this.#connection.transact(() => this.#index.update(this.owner, batch, { isRetired: true }));
      // A rescan has started, and needs these invoices.
      if (opened.isClosed) return;
      for (const index of batch) this.tracked.invoices.delete(index);
    }
  }

  #list(which: "all" | "watched") {
    return read(this.#connection, collect(this.#index.listWatches(this.owner, which)));
  }
}
