/**
 * A payment is queued in the transaction that stores its final log, and moves to the feed once its outcome is final, so a
 * crash loses no event. A cursor identifies a set of events, as a deposit cursor does.
 *
 * Clients act on events, so a failure is delivered only if it is still the payment's outcome when it is read. It never
 * permits a refund, because a retry with its key can still pay.
 */
import { setImmediate } from "node:timers/promises";
import { abortable, TaskQueue } from "@mobilecoin-ts/runtime";
import type { SyncStatus, WithdrawalEvent, WithdrawalEvents } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { type FeedStatus, findReasonToWait } from "../../model/feed-status.ts";
import { type LogRecord, transactionLogOf } from "../../model/records/log-record.ts";
import { type Read, read, stream, type Write } from "../../storage/database/program.ts";
import { mapEntries } from "../../storage/database/table.ts";
import {
  formatCursor,
  parseCursor,
  type ReceivedSet,
  toDigest,
  weightOf,
} from "../../storage/deposit-cursor.ts";
import type { QueuedWithdrawal } from "../../storage/tables.ts";
import { enqueueWithdrawal, hashEvent, nameEvent, nameOutcome } from "../indexing/withdrawal-queue.ts";
import type { LogsContext } from "../payments/payment-logs.ts";

/** The number of queued payments that are examined in one transaction. */
const BATCH_SIZE = 50;

export class WithdrawalFeed implements WithdrawalEvents {
  readonly #context: LogsContext;
  readonly #readStatus: () => SyncStatus;
  readonly #tasks = new TaskQueue();
  #state: "opening" | "open" | "closed" = "opening";
  #lastCursor: string | undefined;
  /** The position in the queue up to which all payments are hidden failures. */
  #examined = -1;
  #needsReview = false;
  /** Whether the queue may have changed since it was last published. */
  #isDirty = true;
  #change = Promise.withResolvers<void>();

  constructor(context: LogsContext, readStatus: () => SyncStatus) {
    this.#context = context;
    this.#readStatus = readStatus;
  }

  get lastCursor(): string | undefined {
    return this.#lastCursor;
  }

  /** Starts publishing. All accounts must have their logs. */
  async start(): Promise<void> {
    this.#lastCursor = await read(this.#context.connection, this.#readLastCursor());
    this.#state = "open";
    this.notify();
  }

  /** Publishes in the background. @param isRevealed Whether a failure that was hidden has become final. */
  notify(isRevealed = false): void {
    this.#needsReview ||= isRevealed;
    this.#isDirty = true;
    this.publish().catch(this.#context.onFailure);
    this.wake();
  }

  /** Makes the waiting readers read again. */
  wake(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }

  /** Moves the final outcomes from the queue to the feed. */
  publish(): Promise<void> {
    return this.#tasks.run(async () => {
      if (!this.#isDirty || this.#state !== "open") return;
      if (this.#needsReview) this.#examined = -1;
      this.#isDirty = false;
      this.#needsReview = false;
      try {
        while (this.#state === "open" && (await this.#publishBatch())) await setImmediate();
      } catch (error) {
        this.#isDirty = true;
        this.#needsReview = true;
        throw error;
      }
    });
  }

  async read(after: string | undefined, limit: number): Promise<readonly WithdrawalEvent[]> {
    const { connection, tables, writer, onFailure } = this.#context;
    const status = this.#readStatus();
    if (status.state === "ledgerMismatch") return [];
    await writer
      .flush()
      .then(() => this.publish())
      .catch(onFailure);
    const position = await read(connection, this.#locate(after, status));
    const events: WithdrawalEvent[] = [];
    const doubted: LogRecord[] = [];
    for await (const row of stream(
      connection,
      tables.withdrawals.list(
        { after: position },
        mapEntries((entry) => entry),
      ),
    )) {
      if (events.length === limit) break;
      const { log, cursor } = row.value;
      const verdict = await read(connection, this.#verify(log));
      if (verdict === "held") break;
      if (verdict === "doubted") doubted.push(log);
      if (verdict !== "current") continue;
      // This event's cursor passes the failures that are in doubt, so they must be published again.
      for (const passed of doubted.splice(0))
        await writer
          .afterFlush(() => connection.transact(() => enqueueWithdrawal(tables, passed, true)))
          .then(() => this.notify());
      events.push({ id: nameEvent(log), cursor, log: transactionLogOf(log) });
    }
    return events;
  }

  async next(after: string | undefined, signal: AbortSignal): Promise<void> {
    for (;;) {
      const { promise } = this.#change;
      if (this.#state === "closed")
        throw new WalletServiceError("Closed", "the wallet service is shutting down");
      if ((await this.read(after, 1)).length > 0) return;
      await abortable(promise, signal);
    }
  }

  async close(): Promise<void> {
    this.#state = "closed";
    this.wake();
    await this.#tasks.run(async () => {});
  }

  /** Returns the position of the last event that a cursor covers. */
  *#locate(cursor: string | undefined, status: FeedStatus): Read<number> {
    const seq = parseMark(cursor).count - 1;
    const [row] = yield* this.#context.tables.withdrawals.find({ seq });
    if (row?.value.cursor === cursor) return seq;
    throw (
      findReasonToWait(status) ??
      new WalletServiceError(
        "UnknownCursor",
        "resuming from this cursor would skip or repeat withdrawal events, for example after a restore: repeat the request with redeliver=true, and skip the event ids that you have processed",
        { data: { recovery: "redeliver" }, retryable: false },
      )
    );
  }

  /**
   * Compares a published outcome with its payment. A failure is held briefly, at startup or during a call with its key. After a
   * restore or during its account's scan, it is in doubt for much longer, so other events pass it.
   */
  *#verify(published: LogRecord): Read<"current" | "outdated" | "held" | "doubted"> {
    if (published.status === "succeeded" || published.isCancelled) return "current";
    const found = yield* this.#findLog(published);
    if (found === undefined || nameOutcome(found.log) !== nameOutcome(published)) return "outdated";
    if (found.shown.status === "failed") return "current";
    if (found.shown.doubt !== undefined) return "doubted";
    return this.#readStatus().scanningAccountIds?.includes(published.accountId) ? "doubted" : "held";
  }

  *#findLog({ accountId, idempotencyKey }: Omit<QueuedWithdrawal, "isRepeat">) {
    const { queries } = this.#context;
    const log = yield* queries.findDecidingLog(accountId, idempotencyKey);
    return log && { log: { ...log, accountId, idempotencyKey }, shown: queries.describeLog(log) };
  }

  /** Examines the next queued payments, and returns whether there were any. No log changes in the meantime. */
  #publishBatch(): Promise<boolean> {
    const { connection, tables, writer } = this.#context;
    const queue = tables.withdrawalQueue;
    return writer.afterFlush(async () => {
      const batch = await read(connection, queue.take({ after: this.#examined }, BATCH_SIZE));
      const last = batch.at(-1);
      if (last === undefined) return false;
      const logs = new Map<string, LogRecord>();
      const done: string[] = [];
      for (const { key, value } of batch) {
        const found = await read(connection, this.#findLog(value));
        if (found?.shown.isFailureHidden) continue;
        if (found?.log.status === "succeeded" || found?.log.status === "failed") {
          const id = tables.hash("withdrawal", nameOutcome(found.log));
          const isRepeat = value.isRepeat && found.log.status === "failed" && !found.log.isCancelled;
          if (isRepeat || (await read(connection, tables.withdrawals.find({ id }))).length === 0)
            logs.set(id, found.log);
        } else if (found !== undefined && found.shown.idempotencyKey !== value.idempotencyKey) {
          // Another payment decides this one's outcome, and will not queue it again.
          this.#needsReview = true;
          continue;
        }
        done.push(key);
      }
      if (done.length > 0) this.#lastCursor = await connection.transact(() => this.#append(logs, done));
      // The queue reuses the positions at its end.
      this.#examined = Math.min(last.seq, (await read(connection, queue.findEnd())) - 1);
      return true;
    });
  }

  /** Appends logs under their hashed ids, removes rows from the queue, and returns the last cursor. */
  *#append(logs: ReadonlyMap<string, LogRecord>, done: readonly string[]): Write<string | undefined> {
    const { tables } = this.#context;
    let cursor = yield* this.#readLastCursor();
    const rows = Array.from(logs, ([id, log]) => {
      const { count, digest } = parseMark(cursor);
      cursor = formatCursor({
        count: count + 1,
        digest: toDigest(digest + weightOf({ publicKey: hashEvent(log) })),
      });
      return { key: String(count), seq: count, hashes: { id }, value: { log, cursor } };
    });
    yield* tables.withdrawals.put(rows);
    yield* tables.withdrawalQueue.remove("", done);
    return cursor;
  }

  *#readLastCursor(): Read<string | undefined> {
    return (yield* this.#context.tables.withdrawals.take({}, 1, "desc"))[0]?.value.cursor;
  }
}

function parseMark(cursor: string | undefined): ReceivedSet {
  const mark = cursor === undefined ? { count: 0, digest: 0n } : parseCursor(cursor)?.mark;
  if (mark !== undefined && "digest" in mark) return mark;
  throw new WalletServiceError(
    "UnknownCursor",
    "invalid withdrawal cursor: pass the `cursor` of a withdrawal event unchanged, or omit it to start at the first event",
  );
}
