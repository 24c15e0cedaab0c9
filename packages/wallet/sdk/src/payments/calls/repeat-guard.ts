/**
 * A call without an idempotency key never repeats an equal keyless payment that its caller may not know about.
 *
 * Each request has one list of its keyless payments. A call appends its marked entry in one atomic update, which also
 * returns the earlier entries. Before the call stores a transaction, each earlier payment either rejects it, or is unpaid
 * and is superseded in the journal, so that its own call can no longer send it. Of two racing calls, only one therefore
 * pays, and a crashed call needs no lease.
 *
 * Every call for a payment marks its entry at the start, and clears the mark only after it has succeeded. A failure or a
 * crash therefore needs no write.
 */
import { abortable, LruMap, TaskQueue } from "@mobilecoin-ts/runtime";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { Journal } from "../journal/journal.ts";
import { findOutcome, type PaymentSummary } from "../journal/state.ts";
import { repeatedPayment } from "../model/errors.ts";
import type { CallerOptions, KeylessCall } from "../model/keyless.ts";
import { UNKNOWN_TERMS } from "../model/terms.ts";
import type { Intent } from "../plan/intent.ts";
import type { Tracker } from "../submit/tracker.ts";
import { callListener } from "./call-listener.ts";
import {
  findOrigin,
  identifyPayment,
  type KeylessEntry,
  type KeylessOrigin,
  readEntries,
  storeOrigin,
  updateEntries,
} from "./keyless-records.ts";

/** The number of payments whose origins are cached. */
const CACHED_ORIGINS = 256;

interface GuardParts {
  readonly records: WalletRecords;
  readonly journal: Journal;
  readonly tracker: Pick<Tracker, "closing" | "isBusy">;
  /** Returns whether a paid payment is recent enough for the repeat warning. */
  readonly isRecentlyPaid: (payment: PaymentSummary) => Promise<boolean>;
  readonly sync: (signal: AbortSignal) => Promise<void>;
}

interface GuardedOptions extends CallerOptions {
  readonly signal?: AbortSignal | undefined;
}

/** The steps that a call takes for the guard. They do nothing if the call has a key. */
export interface GuardedCall {
  /** Checks and lists the request, before the call uses the network. @throws SdkError `RepeatedPayment`. */
  readonly admit: (request: string) => Promise<void>;
  /** Rules out the earlier calls, before the call stores a transaction. @throws SdkError `RepeatedPayment`. */
  readonly claim: () => Promise<void>;
  /** Returns an intent that takes both steps. */
  readonly protect: (intent: Intent) => Intent;
}

const KEYED: GuardedCall = { admit: async () => {}, claim: async () => {}, protect: (intent) => intent };

/** A keyless call in progress. */
interface Candidate extends KeylessCall {
  readonly id: string;
  readonly caller: string;
  /** The payments whose calls were running on the same wallet object when this one started. */
  readonly running: readonly string[];
  readonly signal: AbortSignal;
}

interface Admission {
  readonly request: string;
  readonly earlier: readonly KeylessEntry[];
}

/** Implements the rule above for one wallet object. Its methods throw the store's errors unless they state otherwise. */
export class RepeatGuard {
  readonly #parts: GuardParts;
  readonly #queue = new TaskQueue();
  readonly #origins = new LruMap<{ readonly origin: KeylessOrigin | undefined }>(CACHED_ORIGINS);
  /** The payments whose latest call has neither failed nor been acknowledged. */
  readonly #running = new Set<string>();
  /** The latest step of each payment's calls, until the store reflects it. */
  readonly #unsaved = new Map<string, "started" | "failed" | "succeeded">();
  /** Identifies this wallet object. It is the id of its first keyless call. */
  #caller: string | undefined;

  constructor(parts: GuardParts) {
    this.#parts = parts;
  }

  /** Runs a public call that sends, resumes or waits for the payment `id`. It starts `task` synchronously. */
  async run<T>(id: string, options: GuardedOptions, task: (call: GuardedCall) => Promise<T>): Promise<T> {
    const { keyless, acknowledgesLater } = options;
    const candidate = keyless && this.#describeCall(id, keyless, options.signal);
    this.#running.add(id);
    if (acknowledgesLater !== undefined) callListener(() => acknowledgesLater(id));
    if (candidate === undefined) this.#note(id, "started");

    let admission: Promise<Admission> | undefined;
    let isClaimed = false;
    const admit = async (call: Candidate, request: string) => {
      admission ??= this.#admit(call, request);
      await abortable(admission, call.signal);
    };
    const claim = async (call: Candidate) => {
      if (isClaimed) return;
      if (admission === undefined) throw new Error("a keyless call must be admitted before it pays");
      await this.#claim(call, await admission);
      isClaimed = true;
    };
    const steps: GuardedCall | undefined = candidate && {
      admit: (request) => admit(candidate, request),
      claim: () => claim(candidate),
      protect: (intent) => ({
        ...intent,
        onAdmitted: () => admit(candidate, identifyPayment(intent)),
        beforeStoring: () => claim(candidate),
      }),
    };

    try {
      const result = await task(steps ?? KEYED);
      // The write is not awaited, because a crash before the caller has the result must leave the mark.
      if (acknowledgesLater === undefined) this.#note(id, "succeeded");
      return result;
    } catch (error) {
      // A closed wallet must not use the store. The call's start has already marked the payment.
      if (!this.#parts.tracker.closing.aborted) this.#note(id, "failed");
      if (candidate === undefined || candidate.signal.aborted) throw error;
      // If the store is unreadable, the first error stands, and a retry is checked again.
      const winner = await admission
        ?.then((admitted) => this.#findWinner(candidate, admitted))
        .catch(() => {});
      throw winner ? repeatedPayment(winner.id) : error;
    }
  }

  /** Throws SdkError `RepeatedPayment` if a keyless call for `request` would be rejected now. Stores nothing for it. */
  check(id: string, request: string, signal: AbortSignal | undefined): Promise<void> {
    return this.#check(this.#describeCall(id, {}, signal), request);
  }

  /** Clears a payment's mark, because the caller has its result. It never throws. */
  acknowledge(id: string): Promise<void> {
    this.#note(id, "succeeded");
    return this.flush();
  }

  /** Stores the marks that have changed. It never throws. */
  flush(): Promise<void> {
    // A failed write stays in `#unsaved`, and no keyless call passes until it has been repeated.
    return this.#queue.run(() => this.#save()).catch(() => {});
  }

  #describeCall(id: string, keyless: KeylessCall, signal: AbortSignal | undefined): Candidate {
    const { closing } = this.#parts.tracker;
    this.#caller ??= id;
    return {
      ...keyless,
      id,
      caller: keyless.caller ?? this.#caller,
      running: [...this.#running, ...(keyless.running ?? [])],
      signal: AbortSignal.any([closing, signal ?? closing]),
    };
  }

  #note(id: string, step: "started" | "failed" | "succeeded"): void {
    if (step !== "started") this.#running.delete(id);
    const cached = this.#origins.get(id);
    if (cached !== undefined && cached.origin === undefined) return;
    this.#unsaved.set(id, step);
    void this.flush();
  }

  async #save(): Promise<void> {
    const { records, tracker } = this.#parts;
    for (const [id, step] of [...this.#unsaved]) {
      const { origin } = this.#origins.get(id) ?? { origin: await findOrigin(records, id) };
      this.#origins.set(id, { origin });
      if (origin !== undefined) {
        // Without this removal, a request that keeps failing would grow its list.
        const isOver =
          step === "failed" && !tracker.isBusy(id) && (await this.#findPayment(id)) === undefined;
        const entry = { id, caller: origin.caller, isMarked: step !== "succeeded" };
        await updateEntries(records, origin.request, (entries) =>
          isOver ? entries.filter((other) => other.id !== id) : withEntry(entries, entry),
        );
      }
      if (this.#unsaved.get(id) === step) this.#unsaved.delete(id);
    }
  }

  async #admit(call: Candidate, request: string): Promise<Admission> {
    const { records } = this.#parts;
    const { id, caller } = call;
    if (!call.isApproved) await this.#check(call, request);
    return this.#queue.run(async () => {
      call.signal.throwIfAborted();
      const origin = { request, caller };
      this.#origins.set(id, { origin });
      await storeOrigin(records, id, origin);
      const entries = await updateEntries(records, request, (current) =>
        withEntry(current, { id, caller, isMarked: true }),
      );
      const position = entries.findIndex((entry) => entry.id === id);
      return { request, earlier: entries.slice(0, position) };
    });
  }

  async #check(call: Candidate, request: string): Promise<void> {
    if ((await this.#findRepeated(call, request)) === undefined) return;
    // The earlier payment may have expired, or left the recent past, since the last sync. Without a sync, it still blocks.
    await this.#parts.sync(call.signal).catch(() => call.signal.throwIfAborted());
    const repeated = await this.#findRepeated(call, request);
    if (repeated !== undefined) throw repeatedPayment(repeated.id);
  }

  /** Returns the latest payment that a new call must not repeat. */
  async #findRepeated(call: Candidate, request: string): Promise<KeylessEntry | undefined> {
    const entries = await this.#queue.run(async () => {
      await this.#save();
      const succeeded = [...this.#unsaved].flatMap(([id, step]) => (step === "succeeded" ? id : []));
      // The caller knows of its concurrent calls, so they are separate payments.
      const known = new Set([...call.running, ...this.#running, ...succeeded]);
      const stored = await readEntries(this.#parts.records, request);
      return stored.map((entry) => (known.has(entry.id) ? { ...entry, isMarked: false } : entry));
    });
    // A call that is repeated after its engine has crashed has already passed.
    if (entries.some(({ id }) => id === call.id)) return undefined;
    for (const entry of [...entries].reverse()) {
      if (!entry.isMarked && entry.caller === call.caller) continue;
      const payment = await this.#findPayment(entry.id);
      if (payment !== undefined && (await this.#mayBeUnknown(entry, payment))) return entry;
    }
    return undefined;
  }

  /** Supersedes the earlier calls that have not paid, and removes the entries that can no longer reject a call. */
  async #claim(call: Candidate, { request, earlier }: Admission): Promise<void> {
    const { records, journal } = this.#parts;
    const obsolete: KeylessEntry[] = [];
    const latestPaid = new Map<string, { readonly entry: KeylessEntry; readonly blockIndex: bigint }>();
    for (const entry of earlier) {
      const isOwn = entry.caller === call.caller;
      if (isOwn && (this.#running.has(entry.id) || call.running.includes(entry.id))) continue;
      const payment =
        (await this.#findPayment(entry.id)) ??
        (await journal.apply({ id: entry.id, terms: UNKNOWN_TERMS }, { type: "superseded" }));
      if (findOutcome(payment) === "unpaid" || !(await this.#mayBeUnknown(entry, payment))) {
        obsolete.push(entry);
        continue;
      }
      if (!isOwn && !call.isApproved) throw repeatedPayment(entry.id);

      // A wallet object's latest paid payment stays recent for at least as long as its earlier ones.
      if (entry.isMarked || payment.state.kind !== "paid") continue;
      const { blockIndex } = payment.state;
      const other = latestPaid.get(entry.caller);
      const isLatest = other === undefined || other.blockIndex <= blockIndex;
      if (other !== undefined) obsolete.push(isLatest ? other.entry : entry);
      if (isLatest) latestPaid.set(entry.caller, { entry, blockIndex });
    }
    if (obsolete.length === 0) return;
    // An entry that was marked again in the meantime stays.
    const isObsolete = ({ id, isMarked }: KeylessEntry) =>
      obsolete.some((entry) => entry.id === id && (entry.isMarked || !isMarked));
    await updateEntries(records, request, (entries) => entries.filter((entry) => !isObsolete(entry)));
  }

  /** Returns the payment of another wallet object that has overtaken a failed call, if there is one. */
  async #findWinner(call: Candidate, { request }: Admission): Promise<KeylessEntry | undefined> {
    const { records, journal } = this.#parts;
    if (call.isApproved || (await this.#findPayment(call.id)) !== undefined) return undefined;
    const rivals = (await readEntries(records, request)).filter(({ caller }) => caller !== call.caller);
    for (const entry of rivals) {
      const payment = await this.#findPayment(entry.id);
      if (payment !== undefined && (await this.#mayBeUnknown(entry, payment))) return entry;
    }
    // The call that has superseded this one may not have stored its transaction yet.
    return (await journal.countDiscards(call.id)) > 0 ? rivals.at(-1) : undefined;
  }

  /** Returns a payment, or undefined if it is unpaid. */
  async #findPayment(id: string): Promise<PaymentSummary | undefined> {
    const payment = await this.#parts.journal.findSummary(id);
    return payment !== undefined && findOutcome(payment) !== "unpaid" ? payment : undefined;
  }

  /** Returns whether a payment that is not unpaid is marked, undecided, or recent. */
  async #mayBeUnknown({ isMarked }: KeylessEntry, payment: PaymentSummary): Promise<boolean> {
    return isMarked || payment.state.kind !== "paid" || this.#parts.isRecentlyPaid(payment);
  }
}

/** Replaces a payment's entry, or appends it if the list has none. */
function withEntry(entries: readonly KeylessEntry[], entry: KeylessEntry): readonly KeylessEntry[] {
  if (!entries.some(({ id }) => id === entry.id)) return [...entries, entry];
  return entries.map((other) => (other.id === entry.id ? entry : other));
}
