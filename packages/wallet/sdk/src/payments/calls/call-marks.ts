/**
 * Records whether the caller of a payment without a key has received its result. Such a payment is interrupted from the
 * failure, abort or crash of its call or its `confirmed`, until a call resumes it by its id or a person approves its repeat.
 *
 * Every call for a payment marks its entry at the start, and clears the mark only after it has succeeded. A failure or a
 * crash therefore needs no write.
 */
import { LruMap, TaskQueue, wallClock } from "@mobilecoin-ts/runtime";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { Journal } from "../journal/journal.ts";
import { findOutcome } from "../journal/state.ts";
import type { Tracker } from "../submit/tracker.ts";
import { findOrigin, type KeylessEntry, readEntries, storeOrigin, updateEntries } from "./keyless-records.ts";

/** The number of payments whose origins are cached. */
const CACHED_ORIGINS = 256;

export interface MarkParts {
  readonly records: WalletRecords;
  readonly journal: Journal;
  readonly tracker: Pick<Tracker, "closing" | "isBusy">;
}

interface Origin {
  /** The payment's request, or undefined if its first call had a key. */
  readonly request: string | undefined;
  /** See `KeylessEntry.paidAt`. It applies before the store reflects it. */
  paidAt?: bigint;
}

type Step = "started" | "failed" | "succeeded";

/** The marks of one wallet object's calls. Its methods throw the store's errors unless they state otherwise. */
export class CallMarks {
  readonly #parts: MarkParts;
  readonly #queue = new TaskQueue();
  /** The origins of the payments that this wallet object has sent or waited for. */
  readonly #origins = new LruMap<Origin>(CACHED_ORIGINS);
  /** The latest step of each payment's calls, until the store reflects it. */
  readonly #unsaved = new Map<string, Step>();

  constructor(parts: MarkParts) {
    this.#parts = parts;
    parts.journal.subscribe(({ id, state }, open) => {
      if (open !== undefined && state.kind === "paid") this.#notePaid(id);
    });
  }

  /** Records that a payment has no key of the caller's, and marks it. Returns whether its request has other payments. */
  begin(id: string, request: string): Promise<boolean> {
    const { records } = this.#parts;
    return this.#queue.run(async () => {
      this.#origins.set(id, { request });
      await storeOrigin(records, id, request);
      return (await updateEntries(records, request, (entries) => withMark(entries, id, true))).length > 1;
    });
  }

  /** Starts to store a call's step, unless the payment's first call had a key. It never throws. */
  note(id: string, step: Step): void {
    const cached = this.#origins.get(id);
    if (cached !== undefined && cached.request === undefined) return;
    this.#unsaved.set(id, step);
    void this.flush();
  }

  /** Returns the payments that were made for a request without a key. */
  read(request: string): Promise<readonly KeylessEntry[]> {
    return this.#queue.run(async () => {
      await this.#save();
      const entries = await readEntries(this.#parts.records, request);
      return entries.map((entry) => ({
        ...entry,
        paidAt: this.#origins.get(entry.id)?.paidAt ?? entry.paidAt,
      }));
    });
  }

  /** Clears the marks of the `approved` payments, and removes the entries that are neither marked nor `recent`. */
  async prune(request: string, recent: readonly string[], approved: readonly string[]): Promise<void> {
    const change = (entries: readonly KeylessEntry[]) =>
      entries
        .filter(({ id, isMarked }) => isMarked || recent.includes(id))
        .map((entry) => (approved.includes(entry.id) ? { ...entry, isMarked: false } : entry));
    await this.#queue.run(() => updateEntries(this.#parts.records, request, change));
  }

  /** Stores the marks that have changed. It never throws. */
  flush(): Promise<void> {
    // A failed write stays in `#unsaved`, and no checked call passes until it has been repeated.
    return this.#queue.run(() => this.#save()).catch(() => {});
  }

  /** Records the time at which a payment stopped being open, because its block may have no timestamp, or a much earlier one. */
  #notePaid(id: string): void {
    const { records, tracker } = this.#parts;
    const origin = this.#origins.get(id);
    if (origin?.request === undefined || tracker.closing.aborted) return;
    const { request } = origin;
    const paidAt = BigInt(Math.floor(wallClock.now()));
    origin.paidAt = paidAt;
    const addTime = (entry: KeylessEntry) => (entry.id === id ? { ...entry, paidAt } : entry);
    // If the write fails, other wallet objects still have the times of the payment's creation and block.
    this.#queue.run(() => updateEntries(records, request, (entries) => entries.map(addTime))).catch(() => {});
  }

  async #save(): Promise<void> {
    const { records, tracker } = this.#parts;
    for (const [id, step] of [...this.#unsaved]) {
      const origin = this.#origins.get(id) ?? { request: await findOrigin(records, id) };
      this.#origins.set(id, origin);
      if (origin.request !== undefined) {
        // Without this removal, a request that keeps failing would grow its list.
        const isOver = step === "failed" && !tracker.isBusy(id) && (await this.#isUnpaid(id));
        await updateEntries(records, origin.request, (entries) =>
          isOver ? entries.filter((other) => other.id !== id) : withMark(entries, id, step !== "succeeded"),
        );
      }
      if (this.#unsaved.get(id) === step) this.#unsaved.delete(id);
    }
  }

  async #isUnpaid(id: string): Promise<boolean> {
    const payment = await this.#parts.journal.findSummary(id);
    return payment === undefined || findOutcome(payment) === "unpaid";
  }
}

/** Sets or clears a payment's mark, and appends its entry if the list has none. */
function withMark(entries: readonly KeylessEntry[], id: string, isMarked: boolean): readonly KeylessEntry[] {
  if (!entries.some((entry) => entry.id === id)) return [...entries, { id, isMarked, paidAt: 0n }];
  return entries.map((entry) => (entry.id === id ? { ...entry, isMarked } : entry));
}
