/**
 * Fog view may never report an output that a wallet has found by scanning, so no later sync can replace it. The synced
 * state is saved only periodically, and by whichever process comes last. Such outputs therefore go to a small log first.
 *
 * The invariant is that each entry is in the log or in the stored state. Entries are numbered, and a state has the number
 * of entries that it includes. An entry leaves the log only after a state that includes it has been stored, and no state
 * replaces one that includes more.
 */
import type { FoundOutput } from "@mobilecoin-ts/fog/client";
import { txOutRecordCodec } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import type { FoundOutputs } from "../../account/account-source.ts";
import { HistoryArchive } from "../../account/archive/history-archive.ts";
import { ACCOUNT_STATE } from "../../account/state/account-records.ts";
import { decodeFoundCount, isDamagedState } from "../../account/state/stored-state.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";

/** The record kind for the log. */
const FOUND_OUTPUTS = "found-outputs";

/** The number of saved entries that stay in the log, so that a running process rarely has to read the stored state. */
const KEPT_ENTRIES = 32n;

interface Log {
  /** The number of entries that have been removed from the start. */
  readonly start: bigint;
  /** The entries. Each sync reads the log, so they stay encoded. */
  readonly entries: readonly Uint8Array[];
}

const logCodec = message<Log>("FoundOutputs", { start: f.uint64(1), entries: f.repeatedBytes(2) });

const entryCodec = message<Omit<FoundOutput, "opened">>("FoundOutput", {
  record: f.message(1, txOutRecordCodec),
  subaddressIndex: f.uint64(2, { optional: true }),
  unspentBefore: f.uint64(3),
  spent: f.message(
    4,
    message<NonNullable<FoundOutput["spent"]>>("Spending", {
      blockIndex: f.uint64(1),
      time: f.uint64(2, { optional: true }),
    }),
    { optional: true },
  ),
});

const decodeLog = (stored: Uint8Array | undefined): Log => logCodec.decode(stored ?? new Uint8Array(0));
const findEnd = ({ start, entries }: Log): bigint => start + BigInt(entries.length);

/** Exchanges found outputs between a source and the store. Methods throw the store's errors. */
export class FoundOutputLog {
  readonly #source: FoundOutputs;
  readonly #records: WalletRecords;
  /** The log's start when it was last read. */
  #start = 0n;
  /** The number of entries that a rescan has discarded. */
  #discarded = 0n;

  constructor(records: WalletRecords, source: FoundOutputs) {
    this.#records = records;
    this.#source = source;
  }

  /** Skips the existing entries, for a rescan. They leave the log once the new state has replaced the old one. */
  async discard(): Promise<void> {
    const log = decodeLog(await this.#records.get(FOUND_OUTPUTS, ""));
    this.#start = log.start;
    this.#discarded = findEnd(log);
    this.#source.foundCount = this.#discarded;
  }

  /** Adds the entries that a newly opened source lacks, and reports those that its block count covers. */
  async restore(): Promise<void> {
    const count = this.#source.foundCount;
    await this.read();
    if (this.#source.foundCount > count) {
      // The first sync repeats this step, and reports a damaged history.
      await this.#source.updateOutputs().catch(() => {});
    }
  }

  /**
   * Passes the entries that the source lacks to it.
   *
   * @param storedCount The number of entries that the stored state is known to include. If the log was damaged, it is
   * the only evidence of them.
   */
  async read(storedCount = 0n): Promise<void> {
    const log = decodeLog(await this.#records.get(FOUND_OUTPUTS, ""));
    const isRemoved = storedCount > findEnd(log);
    const removedCount = isRemoved ? storedCount : log.start;
    if (this.#source.foundCount < removedCount) await this.#readState(removedCount);
    this.#merge(log);
  }

  /** Stores the source's unstored outputs. */
  async write(): Promise<void> {
    const outputs = this.#source.listUnstored();
    if (outputs.length === 0) return;
    const stored = await this.#records.update(FOUND_OUTPUTS, "", (current) => {
      const { start, entries } = decodeLog(current);
      // After damage to the log, the numbers must continue beyond those that states include.
      const lowestStart = this.#source.foundCount - BigInt(entries.length);
      return logCodec.encode({
        start: start > lowestStart ? start : lowestStart,
        entries: [...entries, ...outputs.map((output) => entryCodec.encode(output))],
      });
    });
    this.#source.markStored(outputs);
    this.#merge(decodeLog(stored));
  }

  /** Removes old entries, given the number that the stored state includes. */
  async trim(storedCount: bigint): Promise<void> {
    const isLong = storedCount - this.#start > 2n * KEPT_ENTRIES;
    const start = isLong ? storedCount - KEPT_ENTRIES : 0n;
    const newStart = start > this.#discarded ? start : this.#discarded;
    if (newStart <= this.#start) return;
    await this.#records.update(FOUND_OUTPUTS, "", (current) => {
      const log = decodeLog(current);
      if (log.start >= newStart) return current;
      return logCodec.encode({ start: newStart, entries: log.entries.slice(Number(newStart - log.start)) });
    });
    this.#start = newStart;
  }

  #merge(log: Log): void {
    const count = this.#source.foundCount;
    this.#start = log.start;
    // After a gap, the next `read` merges the stored state first.
    if (count < log.start || count >= findEnd(log)) return;
    this.#source.merge(log.entries.slice(Number(count - log.start)).map((entry) => entryCodec.decode(entry)));
    this.#source.foundCount = findEnd(log);
  }

  /** Merges the stored state, which has the entries below `count`. */
  async #readState(count: bigint): Promise<void> {
    // After a `get`, this process's next save would replace the state without comparing it.
    for await (const state of this.#records.each(ACCOUNT_STATE)) {
      if (decodeFoundCount(state) <= this.#source.foundCount) continue;
      await this.#source.mergeState(state, new HistoryArchive(this.#records)).catch((error: unknown) => {
        // The outputs in a damaged state are lost in any case, and it must not prevent its own replacement.
        if (!isDamagedState(error)) throw error;
      });
    }
    if (this.#source.foundCount < count) this.#source.foundCount = count;
  }
}
