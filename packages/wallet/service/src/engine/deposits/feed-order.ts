import { LruMap } from "@mobilecoin-ts/runtime";
import type { DepositCursor } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { type FeedStatus, findReasonToWait } from "../../model/feed-status.ts";
import { collect, type Read } from "../../storage/database/program.ts";
import { BATCH_SIZE, mapEntries } from "../../storage/database/table.ts";
import {
  type Detour,
  formatCursor,
  type Mark,
  parseCursor,
  type ReceivedSet,
  toDigest,
  weightOf,
} from "../../storage/deposit-cursor.ts";
import { advance, readPosition } from "../../storage/deposit-entries.ts";
import { endsAt } from "../../storage/migrations/released-cursors.ts";
import type { StoredDeposit, Tables } from "../../storage/tables.ts";
import { type FeedRow, lengthsToTry, reorder } from "./reorder.ts";

/**
 * The maximum number of cursor positions to cache. The cache is for cursors issued by feeds that order the deposits
 * differently.
 */
const MAX_CACHED_POSITIONS = 16;

/**
 * A reader's position. The reader has received the first `count` rows, in either the feed's own order or the order of a
 * `Detour`.
 */
interface FeedPosition extends ReceivedSet {
  readonly detour?: Detour & { readonly order: readonly number[] };
}

/**
 * The sequence of published deposits. It issues cursors, and can resume from a cursor issued by any deposit feed that
 * is based on the same ledger. Resuming reads one row, unless that feed had another order.
 */
export class FeedOrder {
  readonly #tables: Tables;
  readonly #readStatus: () => FeedStatus;
  /**
   * Maps each cursor to its position. If the search for a cursor's position failed, the value is instead the feed's
   * length at the time of that search.
   */
  readonly #positions = new LruMap<FeedPosition | number>(MAX_CACHED_POSITIONS);

  constructor(tables: Tables, readStatus: () => FeedStatus = () => ({})) {
    this.#tables = tables;
    this.#readStatus = readStatus;
  }

  /**
   * Returns up to `limit` deposits that were not yet delivered as of the cursor `after`.
   *
   * @throws WalletServiceError `UnknownCursor`
   */
  *read(after: DepositCursor | undefined, limit: number): Read<readonly StoredDeposit[]> {
    const start: FeedPosition =
      after === undefined ? readPosition(undefined) : yield* this.#positionOf(after);
    const { detour } = start;
    let position: ReceivedSet = start;
    const entries: StoredDeposit[] = [];
    for (let isAtEnd = false; !isAtEnd && entries.length < limit;) {
      const { count } = position;
      const length = Math.min(limit - entries.length, BATCH_SIZE);
      const seq = Array.from({ length }, (_, i) => detour?.order[count + i] ?? count + i);
      const found = new Map(
        (yield* this.#tables.deposits.find({ seq })).map((one) => [one.seq, one.value.record]),
      );
      for (const record of seq.flatMap((one) => found.get(one) ?? [])) {
        position = advance(position, record);
        // At the end of a detour, the reader has received the same deposits as one that followed the feed's own order.
        const remaining = detour !== undefined && position.count < detour.length ? detour : undefined;
        entries.push({ record, cursor: formatCursor(position, remaining) });
      }
      isAtEnd = found.size < length;
    }
    const last = entries.at(-1);
    if (last !== undefined && detour !== undefined && position.count < detour.length)
      this.#positions.set(last.cursor, { ...position, detour });
    return entries;
  }

  *#positionOf(cursor: DepositCursor): Read<FeedPosition> {
    const parsed = parseCursor(cursor);
    if (parsed === undefined) {
      throw new WalletServiceError(
        "UnknownCursor",
        "invalid deposit cursor: pass the `cursor` of a deposit unchanged, or omit it to start at the first deposit",
      );
    }
    const { mark, detour } = parsed;
    // The feed can grow during the reads, so the error describes the state before them.
    const status = this.#readStatus();
    const own = yield* this.#inOwnOrder(mark);
    if (own !== undefined) return own;
    const cached = this.#positions.get(cursor);
    if (typeof cached === "object") return cached;
    const length = yield* this.#tables.deposits.findEnd();
    const reasonToWait = findReasonToWait(status);
    // A count that matches by chance would resolve a cursor without a digest to the wrong position, so such a cursor is
    // resolved only when the feed is complete.
    if (cached !== length && mark.count <= length && ("digest" in mark || reasonToWait === undefined)) {
      const position = yield* this.#search(mark, detour);
      this.#positions.set(cursor, position ?? length);
      if (position !== undefined) return position;
    }
    throw reasonToWait ?? cannotResume(mark.count, length);
  }

  *#inOwnOrder(mark: Mark): Read<FeedPosition | undefined> {
    const [last] = yield* this.#tables.deposits.find({ seq: mark.count - 1 });
    if (last === undefined) return undefined;
    const { record } = last.value;
    const position = readPosition(last.value);
    const isMatch = "digest" in mark ? mark.digest === position.digest : endsAt(mark, record);
    return isMatch ? position : undefined;
  }

  *#search(mark: Mark, known: Detour | undefined): Read<FeedPosition | undefined> {
    const compact = mapEntries<StoredDeposit, FeedRow>(({ value }) => {
      const { publicKey, blockIndex, globalIndex, isOwnTransfer } = value.record;
      return { publicKey: publicKey.slice(), blockIndex, globalIndex, isOwnTransfer };
    });
    const rows = yield* collect(this.#tables.deposits.list({}, compact));
    const { count } = mark;
    const detours = lengthsToTry(rows).map((length) => ({ origin: mark, length }));
    for (const { origin, length } of known && "digest" in mark ? [known, ...detours] : detours) {
      const order =
        length > rows.length || count > length ? undefined : reorder(rows.slice(0, length), origin);
      if (order === undefined) continue;
      const digest = toDigest(totalWeight(order.slice(0, count).map((position) => rows[position]!)));
      if ("digest" in mark && mark.digest !== digest) continue;
      return (
        (yield* this.#inOwnOrder({ count, digest })) ?? { count, digest, detour: { origin, length, order } }
      );
    }
    return undefined;
  }
}

function totalWeight(records: readonly FeedRow[]): bigint {
  return records.reduce((sum, record) => sum + weightOf(record), 0n);
}

function cannotResume(received: number, length: number): WalletServiceError {
  return new WalletServiceError(
    "UnknownCursor",
    `cannot resume from this cursor without skipping or repeating deposits: it covers ${received} deposits that cannot all be ` +
      `identified among the ${length} in this feed. After a restore or re-import, import any missing accounts from ` +
      "their original first blocks, assign the missing addresses, repeat the requests of missing invoices, sync key images, " +
      "and retry. Otherwise pass `redeliver=true` to receive all deposits again under the same ids, and skip those that you " +
      "have already credited",
    { retryable: received > length, data: { recovery: "redeliver" } },
  );
}
