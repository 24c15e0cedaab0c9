/**
 * Orders invoices by expiry, so that no invoice is ever placed behind a reader's position.
 *
 * Positions are times on a logical clock: the service's clock plus a stored offset. If the service's clock goes back
 * past a position that is in use, the offset grows by the difference, and the invoices that have not expired move ahead.
 * A position from another branch of the store's history may have passed invoices that its store did not have.
 */

import { randomInt } from "node:crypto";
import type { ExpiryPosition } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { type FeedStatus, findReasonToWait } from "../../model/feed-status.ts";
import type { LogicalClock } from "../../model/records/invoice-record.ts";
import { type Connection, collect, read, type Write } from "../../storage/database/program.ts";
import { mapEntries, type Where } from "../../storage/database/table.ts";
import { InvoiceIndex, type InvoiceRow } from "../../storage/invoice-index.ts";
import type { Tables } from "../../storage/tables.ts";

/** A row's sequence number is its logical time times this number, plus its position among the rows with that time. */
const POSITIONS_PER_SECOND = 1_000_000;

/** The number of seconds after which a postponed invoice is due again. */
const POSTPONEMENT = 5;

type UnplacedRow = Omit<InvoiceRow, "seq">;

/** The order of the stored invoices. Calls must not overlap. Each `now` is the service's clock, in Unix seconds. */
export class ExpiryOrder {
  readonly #connection: Connection;
  readonly #tables: Tables;
  readonly #readStatus: () => FeedStatus;
  #clock: LogicalClock = { offset: 0, horizon: 0, branches: [] };

  constructor(connection: Connection, tables: Tables, readStatus: () => FeedStatus) {
    this.#readStatus = readStatus;
    this.#connection = connection;
    this.#tables = tables;
  }

  /** Reads the stored clock, and starts a new branch, because any start may be that of a copy of the store. */
  async load(): Promise<void> {
    const [row] = await read(this.#connection, this.#tables.invoiceClock.find({}));
    const clock = row?.value ?? this.#clock;
    await this.#save({ ...clock, branches: [...clock.branches, randomInt(2 ** 32)] });
  }

  /** Returns the position that follows all invoices that have expired. */
  findEnd(now: number): ExpiryPosition {
    const { offset, horizon, branches } = this.#clock;
    return { seq: toLastPosition(Math.max(now + offset, horizon)), offset, branch: branches.at(-1) ?? 0 };
  }

  /** Stores an invoice, unless it is already stored with this expiry. If it has expired, it is ordered by the current time. */
  async insert(row: UnplacedRow, now: number): Promise<void> {
    await this.#correctClock(now);
    const { offset } = this.#clock;
    if (row.value.expiresAt <= now) await this.#raiseHorizon(now + offset);
    const tables = this.#tables;
    await this.#connection.transact(function* () {
      const [stored] = yield* tables.invoices.find({ key: row.key, account: row.account });
      if (stored?.value.expiresAt !== row.value.expiresAt) yield* place(tables, row, now, offset);
    });
  }

  /**
   * Returns the next matching rows that are due, with their positions.
   *
   * @throws WalletServiceError `UnknownCursor` if resuming from the position could skip a row.
   */
  async take(position: ExpiryPosition, now: number, limit: number, where: Where) {
    await this.#correctClock(now);
    const { seq: end, offset, branch } = this.findEnd(now);
    // A restore can lose a part of the offset. The rows then have positions that are earlier by that much.
    const after = Math.max(0, position.seq - Math.max(0, position.offset - offset) * POSITIONS_PER_SECOND);
    if (after > end) throw this.#reject("it is ahead of the service's clock");
    if (!this.#clock.branches.includes(position.branch)) {
      const passed = await read(this.#connection, this.#tables.invoices.take({ before: after + 1 }, 1));
      if (passed.length > 0)
        throw this.#reject("it is from a store that may have lacked some of these invoices");
    }
    const rows = await read(
      this.#connection,
      this.#tables.invoices.take({ ...where, after, before: end + 1 }, limit),
    );
    await this.#raiseHorizon(Math.floor((rows.at(-1)?.seq ?? after) / POSITIONS_PER_SECOND));
    return rows.map((row) => ({ row, position: { seq: row.seq, offset, branch } }));
  }

  /** Moves rows that `take` has just returned ahead of every reader, so that readers can continue with the next ones. */
  postpone(rows: readonly UnplacedRow[], now: number): Promise<void> {
    return this.#save(this.#clock, rows, now + POSTPONEMENT - 1);
  }

  /** Returns the error for an unusable position. New blocks cannot make it valid, so only a scanning account causes a wait. */
  #reject(reason: string): WalletServiceError {
    return findReasonToWait({ ...this.#readStatus(), hasCompleteFeeds: true }) ?? cannotResume(reason);
  }

  async #raiseHorizon(horizon: number): Promise<void> {
    if (horizon > this.#clock.horizon) await this.#save({ ...this.#clock, horizon });
  }

  async #correctClock(now: number): Promise<void> {
    const { offset, horizon } = this.#clock;
    if (now + offset >= horizon) return;
    const ahead = this.#tables.invoices.list(
      { after: toLastPosition(now + offset) },
      mapEntries((row) => row),
    );
    await this.#save(
      { ...this.#clock, offset: horizon - now },
      await read(this.#connection, collect(ahead)),
      now,
    );
  }

  /** Stores the clock, and places the rows in `moved` according to it. */
  async #save(clock: LogicalClock, moved: readonly UnplacedRow[] = [], now = 0): Promise<void> {
    const tables = this.#tables;
    await this.#connection.transact(function* () {
      for (const row of moved) yield* place(tables, row, now, clock.offset);
      yield* tables.invoiceClock.put([{ key: "", value: clock }]);
    });
    this.#clock = clock;
  }
}

function cannotResume(reason: string): WalletServiceError {
  return new WalletServiceError(
    "UnknownCursor",
    `cannot resume from this cursor without skipping expiries, because ${reason}: pass \`redeliver=true\` to receive all events again under the same ids`,
    { data: { recovery: "redeliver" } },
  );
}

function toLastPosition(time: number): number {
  return (time + 1) * POSITIONS_PER_SECOND - 1;
}

function* place(
  tables: Tables,
  { key, account, value }: UnplacedRow,
  now: number,
  offset: number,
): Write<void> {
  const due = Math.max(value.expiresAt, now + 1) + offset;
  const [after, before] = [toLastPosition(due - 1), toLastPosition(due) + 1];
  const seq = Math.max(after + 1, yield* tables.invoices.findEnd({ after, before }));
  yield* new InvoiceIndex(tables).put([{ key, account, seq, value }]);
}
