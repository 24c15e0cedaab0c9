import { bytesToHex } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import type { Deposit, DepositCursor } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { type EngineRecords, PagedTable } from "../store/paged-table.ts";
import { type DepositRecord, depositOf, depositRecordCodec } from "./deposit-record.ts";
import { FeedOrder } from "./feed-order.ts";

const DEFAULT_LIMIT = 100;

export interface FeedContext {
  /** Returns the comment on a deposit's subaddress, or an empty string if there is no comment. */
  readonly commentOf: (record: DepositRecord) => string;
  /** Returns whether the feed has every deposit that the service can currently find. */
  readonly isSynced: () => boolean;
}

/** An append-only list of deposits in the order in which they were found. Each is stored before it is published. */
export class DepositFeed {
  readonly #table: PagedTable<DepositRecord>;
  readonly #context: FeedContext;
  readonly #published: FeedOrder;
  /** The hex public keys of all deposits in the table. */
  readonly #known = new Set<string>();
  #wait = Promise.withResolvers<void>();
  #isClosed = false;

  constructor(table: PagedTable<DepositRecord>, context: FeedContext) {
    this.#table = table;
    this.#context = context;
    this.#published = new FeedOrder(context.isSynced);
    for (const row of table.rows) if (row !== undefined) this.#known.add(bytesToHex(row.publicKey));
    this.#publish(table.length);
  }

  /** Loads the table of stored deposits to pass to the constructor. */
  static load(records: EngineRecords): Promise<PagedTable<DepositRecord>> {
    return PagedTable.open(records, "deposits", depositRecordCodec);
  }

  get lastCursor(): DepositCursor | undefined {
    return this.#published.lastCursor;
  }

  /** Whether some deposits are not stored yet, for example because a write failed. */
  get hasUnpublished(): boolean {
    return this.#table.length > this.#published.length;
  }

  /** Returns whether the feed contains the output with this hex public key. */
  has(publicKey: string): boolean {
    return this.#known.has(publicKey);
  }

  /** Appends the deposits that are new, and returns them once they are stored. Calls must not overlap. */
  async add(deposits: readonly DepositRecord[]): Promise<readonly Deposit[]> {
    for (const deposit of deposits) {
      const publicKey = bytesToHex(deposit.publicKey);
      if (this.#known.has(publicKey)) continue;
      this.#known.add(publicKey);
      this.#table.add(deposit);
    }
    if (!this.hasUnpublished) return [];
    const { length } = this.#table;
    await this.#table.flush();
    const before = this.lastCursor;
    this.#publish(length);
    this.#wake();
    return this.list(before, length);
  }

  /** Implements `WalletEngine.deposits`. */
  list(after: DepositCursor | undefined, limit = DEFAULT_LIMIT): readonly Deposit[] {
    return this.#published
      .read(after, limit)
      .map(({ record, cursor }) => depositOf(record, cursor, this.#context.commentOf(record)));
  }

  /** Implements `WalletEngine.nextDeposit`. */
  async next(after: DepositCursor | undefined, signal?: AbortSignal): Promise<void> {
    while (this.#published.read(after, 1).length === 0) {
      if (this.#isClosed) throw new WalletServiceError("Closed", "the wallet service is shutting down");
      await abortable(this.#wait.promise, signal);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
  }

  #publish(length: number): void {
    for (const row of this.#table.rows.slice(this.#published.length, length)) {
      if (row === undefined) {
        throw new WalletServiceError(
          "StoreDamaged",
          "a deposit is missing from the stored feed: restore the store from a backup",
        );
      }
      this.#published.append(row);
    }
  }

  #wake(): void {
    const { resolve } = this.#wait;
    this.#wait = Promise.withResolvers();
    resolve();
  }
}
