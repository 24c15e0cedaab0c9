import { measureFunding } from "../model/funding.ts";
import type { Funding, InvoiceFilter } from "../model/invoice-filter.ts";
import type { Invoice, InvoiceRecord } from "../model/invoices.ts";
import { findEndTime, hashInvoice } from "../model/records/invoice-record.ts";
import type { Listing, Read, Write } from "./database/program.ts";
import { BATCH_SIZE, type FoundEntry, mapEntries, type Where } from "./database/table.ts";
import type { Tables } from "./tables.ts";

/** A stored invoice. Its `account` is a `hashInvoiceOwner` value. */
export type InvoiceRow = Omit<FoundEntry<InvoiceRecord>, "row">;

/** The subaddress index of an invoice, and the time at which it ends. */
export type InvoiceWatch = readonly [index: bigint, endsAt: number];

/** A value of the `expiry` column: ten digits of Unix seconds, and a hexadecimal suffix that makes it unique. */
export const LIST_CURSOR = /^\d{10}[\da-f]{16}$/;
const END_OF_TIME = 9_999_999_999;

export class InvoiceIndex {
  readonly #tables: Tables;

  constructor(tables: Tables) {
    this.#tables = tables;
  }

  /** Returns the key of the rows that have this subaddress index. */
  hashIndex(subaddressIndex: bigint): string {
    return this.#tables.hash("invoice index", subaddressIndex);
  }

  selectFunding(funding: Funding | undefined): Where {
    return { funding: funding && this.#hashFunding(funding) };
  }

  *findById(id: string): Read<InvoiceRow | undefined> {
    const [row] = yield* this.#tables.invoices.find({ id: this.#tables.hash("invoice id", id) });
    return row;
  }

  *findByIndices(owner: string, indices: readonly bigint[]): Read<readonly InvoiceRow[]> {
    // A condition on the owner could make the database read all of its invoices.
    const rows = yield* this.#tables.invoices.find({ key: indices.map((index) => this.hashIndex(index)) });
    return rows.filter(({ account }) => account === owner);
  }

  /** Returns the subaddress indices of the owner's invoices that have these spend public keys. */
  *findIndices(owner: string, spendPublicKeys: readonly Uint8Array[]): Read<readonly bigint[]> {
    const address = spendPublicKeys.map((key) => this.#hashAddress(owner, key));
    return (yield* this.#tables.invoices.find({ address })).map(({ value }) => value.subaddressIndex);
  }

  /** Lists an owner's invoices, latest expiry first. */
  listWatches(owner: string, which: "all" | "watched"): Listing<InvoiceWatch> {
    return this.#tables.invoices.list(
      which === "all" ? { account: owner } : { watch: this.#hashWatch(owner, "watched") },
      mapEntries(({ value }): InvoiceWatch => [value.subaddressIndex, findEndTime(value)]),
      undefined,
      "desc",
    );
  }

  /** Returns a batch of the invoices that were retired while the clock was ahead, and are open again. */
  findReopened(owner: string, now: number): Read<readonly InvoiceRow[]> {
    const range = { from: formatTime(now + 1), below: formatTime(END_OF_TIME) };
    const watch = [this.#hashWatch(owner, "expired"), this.#hashWatch(owner, "dropped expired")];
    return this.#tables.invoices.takeBy("expiry", range, { watch }, BATCH_SIZE);
  }

  /** Returns the number of an owner's invoices that were retired early. */
  countDropped(owner: string): Read<number> {
    const watch = [this.#hashWatch(owner, "dropped expired"), this.#hashWatch(owner, "dropped cancelled")];
    return this.#tables.invoices.count({ watch });
  }

  /** Returns the matching rows, latest expiry first. */
  take(
    { funding, expiresFrom = 0, expiresBefore = END_OF_TIME, after }: InvoiceFilter,
    limit: number,
  ): Read<readonly InvoiceRow[]> {
    const end = formatTime(expiresBefore);
    const range = { from: formatTime(expiresFrom), below: after !== undefined && after < end ? after : end };
    return this.#tables.invoices.takeBy("expiry", range, this.selectFunding(funding), limit);
  }

  formatCursor({ id, expiresAt }: InvoiceRecord): string {
    const suffix = Buffer.from(this.#tables.hash("invoice order", id), "base64url").toString("hex", 0, 8);
    return formatTime(expiresAt) + suffix;
  }

  /** Returns the deposits of each invoice in feed order, with one query for the whole batch. */
  *readDeposits(
    rows: readonly Pick<InvoiceRow, "account" | "value">[],
  ): Read<readonly Invoice["deposits"][]> {
    const hashes = rows.map(({ account, value }) =>
      hashInvoice(this.#tables, account, value.subaddressIndex),
    );
    const entries = yield* this.#tables.deposits.find({ invoice: hashes });
    const byInvoice = Map.groupBy(
      entries.sort((a, b) => a.seq - b.seq),
      ({ row }) => row.invoice,
    );
    return hashes.map((hash) =>
      (byInvoice.get(hash) ?? []).map((entry) => {
        const { publicKey, value, tokenId, blockIndex, receivedAt, absentAt } = entry.value.record;
        return { publicKey, amount: { value, tokenId }, blockIndex, receivedAt, absentAt };
      }),
    );
  }

  *put(rows: readonly InvoiceRow[]): Write<void> {
    const deposits = yield* this.readDeposits(rows);
    const entries = [];
    for (const [i, { key, account, seq, value }] of rows.entries()) {
      const { funding } = measureFunding(value, deposits[i] ?? []);
      const hashes = {
        id: this.#tables.hash("invoice id", value.id),
        address: this.#hashAddress(account, value.address.spendPublicKey),
        expiry: this.formatCursor(value),
        funding: this.#hashFunding(funding),
        watch: this.#hashWatch(account, findWatchStatus(value)),
      };
      entries.push({ key, account, seq, hashes, value });
    }
    yield* this.#tables.invoices.put(entries);
  }

  /** Applies changes to an owner's invoices, and updates their index columns. Returns the previous records. */
  *update(
    owner: string,
    indices: readonly bigint[],
    changes: Pick<InvoiceRecord, "cancelledAt" | "isRetired" | "isDropped"> = {},
  ): Write<readonly InvoiceRecord[]> {
    const rows = yield* this.findByIndices(owner, indices);
    yield* this.put(rows.map((row) => ({ ...row, value: { ...row.value, ...changes } })));
    return rows.map(({ value }) => value);
  }

  #hashAddress(owner: string, spendPublicKey: Uint8Array): string {
    return this.#tables.hash("invoice address", owner, spendPublicKey);
  }

  #hashFunding(funding: Funding): string {
    return this.#tables.hash("invoice funding", funding);
  }

  #hashWatch(owner: string, status: ReturnType<typeof findWatchStatus>): string {
    return this.#tables.hash("invoice watch", owner, status);
  }
}

/** Returns `watched`, or the way in which a retired invoice ended and whether it was retired early. */
function findWatchStatus({ isRetired, isDropped, cancelledAt }: InvoiceRecord) {
  if (!isRetired) return "watched";
  const ending = cancelledAt === undefined ? "expired" : "cancelled";
  return isDropped ? (`dropped ${ending}` as const) : ending;
}

function formatTime(seconds: number): string {
  return String(seconds).padStart(10, "0");
}
