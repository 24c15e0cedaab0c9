/**
 * A waiting payment has no transaction to send, so only a running call to `pay` can complete it. That call's process
 * renews a lease in the record, and any process ends a payment whose lease has expired. The wall clock determines a
 * lease's age only when a process first reads it; after that, the lease ages in monotonic time. A wrong clock can only
 * end a wait early or late, because the journal accepts no transaction for a wait that has ended.
 */
import { type Clock, pause, wallClock } from "@mobilecoin-ts/runtime";
import type { Journal } from "../journal/journal.ts";
import type { PaymentRecord } from "../journal/state.ts";
import { LEASE_MS } from "../model/lease-time.ts";

/** The age at which a lease is renewed, in milliseconds. */
export const RENEWAL_MS = 20_000n;

/** The interval at which waiting payments are read again, in milliseconds. Another process may discard them. */
const POLL_INTERVAL_MS = 2_000;

/** Returns the end of a lease that starts now, in milliseconds since the Unix epoch. */
export function nextLeaseEnd(): bigint {
  return BigInt(Math.floor(wallClock.now())) + LEASE_MS;
}

/** Renews the leases of this process's waiting payments, and ends those of processes that have stopped. */
export class Leases {
  readonly #journal: Journal;
  readonly #isHeld: (id: string) => boolean;
  readonly #settle: (record: PaymentRecord) => Promise<void>;
  readonly #clock: Clock;
  /** The latest lease of each waiting payment, with the monotonic time at which it was first read and its age then. */
  readonly #seen = new Map<
    string,
    { readonly leaseEnd: bigint; readonly at: number; readonly age: number }
  >();
  #polling: Promise<void> | undefined;

  /**
   * @param isHeld Returns whether a call in this process is waiting to send a payment.
   * @param settle Syncs the account and updates a payment from the ledger.
   */
  constructor(
    journal: Journal,
    clock: Clock,
    isHeld: (id: string) => boolean,
    settle: (record: PaymentRecord) => Promise<void>,
  ) {
    this.#journal = journal;
    this.#clock = clock;
    this.#isHeld = isHeld;
    this.#settle = settle;
  }

  /** Reviews the leases periodically whenever a payment is waiting, until `closing` aborts. */
  watch(closing: AbortSignal): void {
    const poll = async () => {
      do {
        await pause(this.#clock, POLL_INTERVAL_MS, closing);
        if (!closing.aborted) await this.#reviewAll(this.#waiting);
      } while (!closing.aborted && this.#waiting.length > 0);
      this.#polling = undefined;
    };
    this.#journal.subscribe(({ state }) => {
      if (state.kind === "waiting") this.#polling ??= poll();
    });
  }

  /** Ends the waiting payments of other processes whose leases have expired. Never throws. */
  expire(): Promise<void> {
    return this.#reviewAll(this.#waiting.filter(({ id }) => !this.#isHeld(id)));
  }

  /**
   * Checks another process's waiting payment against the ledger. Call this method before ending the wait, because the
   * store may be a backup from before the payment was sent. Propagates network and store errors.
   */
  async settleIfInherited(record: PaymentRecord): Promise<void> {
    if (record.state.kind === "waiting" && !this.#isHeld(record.id)) await this.#settle(record);
  }

  /** Resolves when polling has stopped. */
  async stopped(): Promise<void> {
    await this.#polling;
  }

  get #waiting(): readonly PaymentRecord[] {
    return [...this.#journal.open.values()].filter(({ state }) => state.kind === "waiting");
  }

  async #reviewAll(records: readonly PaymentRecord[]): Promise<void> {
    for (const id of this.#seen.keys()) if (!this.#journal.open.has(id)) this.#seen.delete(id);
    // Store and network errors can be ignored, because the next review repeats the work.
    for (const { id } of records) await this.#review(id).catch(() => {});
  }

  /** Reads a payment again, and renews or ends its lease if that is due. */
  async #review(id: string): Promise<void> {
    const record = await this.#journal.read(id);
    const { state } = record;
    if (state.kind !== "waiting") return;
    const { ticket, leaseEnd } = state;
    const next = nextLeaseEnd();
    // The age is an absolute value, so that a lease also ends after the clock has been set back.
    const wallAge = Math.abs(Number(next - leaseEnd));
    const age = this.#measureAge(id, leaseEnd, wallAge);
    if (age >= LEASE_MS) await this.settleIfInherited(record);
    if (!this.#isHeld(id)) {
      if (age >= LEASE_MS) await this.#journal.apply(id, { type: "interrupted", ticket, leaseEnd });
    } else if (Math.max(age, wallAge) >= RENEWAL_MS) {
      // A clock step also causes a renewal, because a process that starts later has only the timestamp.
      await this.#journal.apply(id, { type: "renewed", ticket, leaseEnd: next });
    }
  }

  #measureAge(id: string, leaseEnd: bigint, wallAge: number): number {
    const now = this.#clock.now();
    const seen = this.#seen.get(id);
    if (seen?.leaseEnd === leaseEnd) return seen.age + now - seen.at;
    // A renewal happened after the previous lease was read, regardless of its timestamp.
    const age = seen === undefined ? wallAge : Math.min(wallAge, now - seen.at);
    this.#seen.set(id, { leaseEnd, at: now, age });
    return age;
  }
}
