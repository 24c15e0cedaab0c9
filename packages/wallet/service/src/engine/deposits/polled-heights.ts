/**
 * A block is newer than every poll at which the nodes did not have it. That decides whether a payment without a timestamp is
 * late. A lost poll can therefore make a late payment count as on time, but never the reverse.
 */
import { list, struct, u32 } from "@mobilecoin-ts/documents";
import { wallClock } from "@mobilecoin-ts/runtime";
import { decimal } from "../../model/shapes.ts";
import { read } from "../../storage/database/program.ts";
import { InvoiceIndex } from "../../storage/invoice-index.ts";
import { type EngineRecords, StoredValue } from "../../storage/stored-value.ts";
import type { IndexContext } from "../indexing/account-index.ts";

const MAX_POLLS = 1_000;

/** A quorum's block count, and the time of the request in Unix seconds. */
type Poll = { readonly blockCount: bigint; readonly time: number };
type Database = Pick<IndexContext, "connection" | "tables">;

const POLLS = list(struct<Poll>({ blockCount: ["block_count", decimal], time: ["time", u32] }));

export class PolledHeights {
  readonly #database: Database;
  readonly #stored: StoredValue<readonly Poll[]>;
  /** The latest poll for each block count, in ascending order. */
  #polls: readonly Poll[] = [];
  #savedAt = 0;

  constructor(records: EngineRecords, database: Database) {
    this.#database = database;
    this.#stored = new StoredValue(records, ["polled-heights", ""], POLLS);
  }

  async load(): Promise<void> {
    const polls = (await this.#stored.get()) ?? [];
    this.#savedAt = polls.at(-1)?.time ?? 0;
    this.#polls = polls.filter(({ time }) => time <= readSeconds());
  }

  /** Returns a function that records the quorum's block count, if there is one. Call this before sending the request. */
  startPoll(): (blockCount: bigint | undefined) => void {
    const time = readSeconds();
    return (blockCount) => {
      const now = readSeconds();
      // A time in the future is from a clock that has since been corrected.
      const polls = this.#polls.filter((poll) => poll.time <= now);
      this.#polls = polls;
      if (blockCount === undefined || polls.some((poll) => poll.time > time)) return;
      const lower = polls.filter((poll) => poll.blockCount < blockCount);
      this.#polls = [...lower, { blockCount, time }].slice(-MAX_POLLS);
    };
  }

  /** Returns the latest time at which the nodes are known not to have had a block, in Unix seconds. */
  findAbsentAt(blockIndex: bigint): number | undefined {
    return this.#polls.findLast(({ blockCount }) => blockCount <= blockIndex)?.time;
  }

  /** Stores the polls if an unpaid invoice has expired since the last save, or the clock has gone back. */
  async save(): Promise<void> {
    const { connection, tables } = this.#database;
    const polls = this.#polls;
    const time = polls.at(-1)?.time;
    if (time === undefined) return;
    const filter = { funding: "short", expiresFrom: this.#savedAt + 1, expiresBefore: time + 1 } as const;
    const expired = await read(connection, new InvoiceIndex(tables).take(filter, 1));
    if (expired.length === 0 && time >= this.#savedAt) return;
    await this.#stored.update(() => polls);
    this.#savedAt = time;
  }
}

function readSeconds(): number {
  return Math.floor(wallClock.now() / 1000);
}
