/**
 * A waiting payment has no transaction to send, so only a running call to `pay` can complete it. That call's process
 * renews a lease in the record, and any process ends a payment whose lease has expired. A wrong clock can only end a
 * wait early or late, because the journal accepts no transaction for a wait that has ended.
 */
import { type Clock, pause, wallClock } from "@mobilecoin-ts/runtime";
import type { Journal } from "../journal/journal.ts";
import type { PaymentRecord } from "../journal/state.ts";

const LEASE_MS = 60_000n;

/** The age at which a lease is renewed, in milliseconds. */
const RENEWAL_MS = 20_000n;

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
  #polling: Promise<void> | undefined;

  /**
   * @param isHeld Returns whether a call in this process is waiting to send a payment.
   * @param settle Syncs the account and updates a payment from the ledger.
   */
  constructor(
    journal: Journal,
    isHeld: (id: string) => boolean,
    settle: (record: PaymentRecord) => Promise<void>,
  ) {
    this.#journal = journal;
    this.#isHeld = isHeld;
    this.#settle = settle;
  }

  /** Reviews the leases periodically whenever a payment is waiting, until `closing` aborts. */
  watch(clock: Clock, closing: AbortSignal): void {
    const poll = async () => {
      do {
        await pause(clock, POLL_INTERVAL_MS, closing);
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
    const age = next > leaseEnd ? next - leaseEnd : leaseEnd - next;
    if (age >= LEASE_MS) await this.settleIfInherited(record);
    if (!this.#isHeld(id)) {
      if (age >= LEASE_MS) await this.#journal.apply(id, { type: "interrupted", ticket, leaseEnd });
    } else if (age >= RENEWAL_MS) await this.#journal.apply(id, { type: "renewed", ticket, leaseEnd: next });
  }
}
