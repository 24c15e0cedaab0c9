import { setImmediate } from "node:timers/promises";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Connection, Write } from "../../storage/database/program.ts";

/** The cost of the updates in one transaction, which bounds how long SQLite blocks the event loop. An output costs 1. */
const MAX_TRANSACTION_COST = 200;

/** Turns one account's updates into rows. */
export interface UpdateTarget<Update> {
  /** Writes updates in their order, and returns a function to call once they are committed. */
  write(updates: readonly Update[]): Write<() => void>;
  /** Returns a function to call once all updates that are queued now have been committed. */
  checkpoint(): () => void;
}

/** Commits the changes that wallets report, in order. The changes of one block share a transaction unless they are many. */
export class TableWriter<Update> {
  readonly #connection: Connection;
  readonly #onFailure: (error: unknown) => void;
  readonly #tasks = new TaskQueue();
  readonly #queued: {
    readonly target: UpdateTarget<Update>;
    readonly update: Update;
    readonly cost: number;
  }[] = [];
  #isScheduled = false;

  constructor(connection: Connection, onFailure: (error: unknown) => void) {
    this.#connection = connection;
    this.#onFailure = onFailure;
  }

  get backlog(): number {
    return this.#queued.length;
  }

  add(target: UpdateTarget<Update>, update: Update, cost: number): void {
    this.#queued.push({ target, update, cost });
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate()
      .then(() => {
        this.#isScheduled = false;
        return this.flush();
      })
      .catch(this.#onFailure);
  }

  /** Commits the queued updates. If the database fails, they stay queued for the next call. */
  async flush(): Promise<void> {
    if (this.#queued.length > 0) await this.afterFlush(async () => {});
  }

  /** Commits the queued updates, and then runs a task during which no others are committed. */
  afterFlush<T>(task: () => Promise<T>): Promise<T> {
    return this.#tasks.run(async () => {
      const checkpoints = Array.from(new Set(this.#queued.map(({ target }) => target)), (one) =>
        one.checkpoint(),
      );
      for (let left = this.#queued.length; left > 0;) {
        left -= await this.#commitBatch(left);
        if (left > 0) await setImmediate();
      }
      for (const reached of checkpoints) reached();
      return task();
    });
  }

  /** Commits at most `limit` updates, and returns their number. */
  async #commitBatch(limit: number): Promise<number> {
    let count = 0;
    for (let cost = 0; count < limit && cost < MAX_TRANSACTION_COST;)
      cost += this.#queued[count++]?.cost ?? 0;
    const byTarget = Map.groupBy(this.#queued.slice(0, count), ({ target }) => target);
    const callbacks = await this.#connection.transact(function* () {
      const written: (() => void)[] = [];
      for (const [target, own] of byTarget)
        written.push(yield* target.write(own.map(({ update }) => update)));
      return written;
    });
    this.#queued.splice(0, count);
    for (const committed of callbacks) committed();
    return count;
  }
}
