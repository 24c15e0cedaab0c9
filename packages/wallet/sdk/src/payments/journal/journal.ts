import { TaskQueue, wallClock } from "@mobilecoin-ts/runtime";
import { SdkError } from "../../error.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { NamedTerms } from "../terms.ts";
import { JournalStore } from "./journal-store.ts";
import { isOpen, newRecord, type PaymentEvent, type PaymentRecord, transition } from "./state.ts";

/**
 * A callback that receives a payment record after it changes. `previous` is the record before the change, or undefined
 * if the payment was not open. The callback must not throw.
 */
export type JournalListener = (record: PaymentRecord, previous: PaymentRecord | undefined) => void;

const now = () => BigInt(Math.floor(wallClock.now()));

/**
 * The source of truth for an account's payments. The journal applies events to payments, caches open payments in memory
 * and notifies subscribers. Asynchronous methods propagate errors from the store.
 */
export class Journal {
  readonly #store: JournalStore | undefined;
  readonly #open = new Map<string, PaymentRecord>();
  /**
   * Maps each stored payment that ended unpaid to its last known revision. These payments are tracked because a retry
   * in another process can reopen them.
   */
  readonly #unpaid = new Map<string, number>();
  readonly #listeners = new Set<JournalListener>();
  /** The queue that serializes operations. It keeps a slow read from overwriting a later write in `#open`. */
  readonly #queue = new TaskQueue();

  /** Creates a journal. Without `records`, open payments exist only in memory and finished ones are forgotten. */
  constructor(account: AccountKeys, records: WalletRecords | undefined) {
    this.#store = records && new JournalStore(account, records, now);
  }

  /** The last known state of each open payment in this process, by id. */
  get open(): ReadonlyMap<string, PaymentRecord> {
    return this.#open;
  }

  /** Calls `listener` for each change that this process makes or discovers. Returns an unsubscribe function. */
  subscribe(listener: JournalListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  find(id: string): Promise<PaymentRecord | undefined> {
    return this.#queue.run(() => this.#load(id));
  }

  /** Returns a payment's record. @throws SdkError `UnknownPayment`. */
  async read(id: string): Promise<PaymentRecord> {
    return (await this.find(id)) ?? unknownPayment();
  }

  /** Returns the stored record or, if there is none, a record in the state `new`. */
  async findOrNew(payment: NamedTerms): Promise<PaymentRecord> {
    return (await this.find(payment.id)) ?? newRecord(payment, now());
  }

  /** Loads the payments that other processes have opened or changed, except those for which `skip` returns true. */
  refresh(skip: (id: string) => boolean): Promise<void> {
    return this.#queue.run(async () => {
      const index = this.#store?.index;
      if (index === undefined) return;
      const ids = new Set([...(await index.openIds()), ...this.#open.keys()].filter((id) => !skip(id)));
      const closed = new Map<string, number | undefined>();
      const load = async (id: string) => {
        const record = await this.#load(id);
        if (record === undefined || !isOpen(record)) closed.set(id, record?.revision);
      };
      await Promise.all([...ids].map(load));
      // Ignore write errors, because the wallet must still open if its store is full or read-only.
      await index.close(closed).catch(() => {});
    });
  }

  /** Returns up to `limit` payments starting at position `start`, and the position at which the next page starts. */
  async list(start: number, limit: number): Promise<{ records: readonly PaymentRecord[]; next: number }> {
    await this.#store?.index.listOpen();
    const records: PaymentRecord[] = [];
    for (let next = start; ; ) {
      const ids = records.length < limit ? await this.#store?.index.ids(next, limit - records.length) : [];
      if (ids === undefined || ids.length === 0) return { records, next };
      next += ids.length;
      const found = await this.#queue.run(() => Promise.all(ids.map((id) => this.#load(id))));
      records.push(...found.filter((record) => record !== undefined));
    }
  }

  /**
   * Applies an event atomically across processes, and returns the resulting record.
   *
   * @param payment The id of a stored payment, or the id and terms of a payment that may not be stored yet.
   * @throws SdkError `UnknownPayment`, and any error from `transition`.
   */
  apply(payment: string | NamedTerms, event: PaymentEvent): Promise<PaymentRecord> {
    const id = typeof payment === "string" ? payment : payment.id;
    const change = (current: PaymentRecord | undefined) =>
      transition(
        current ??
          this.#open.get(id) ??
          (typeof payment === "string" ? unknownPayment() : newRecord(payment, now())),
        event,
      );
    return this.#queue.run(async () => {
      const previous = this.#open.get(id);
      let stored: PaymentRecord | undefined;
      const record =
        (await this.#store?.update(id, (current) => {
          stored = current;
          return change(current);
        })) ?? change(undefined);
      this.#remember(record, record !== stored && record !== previous && record.state.kind !== "new");
      return record;
    });
  }

  async #load(id: string): Promise<PaymentRecord | undefined> {
    const record = this.#store === undefined ? this.#open.get(id) : await this.#store.read(id);
    // If the stored record was damaged, the copy in memory is all that is left of an open payment.
    if (record === undefined) return this.#open.get(id);
    this.#remember(record, false);
    return record;
  }

  #remember(record: PaymentRecord, isWritten: boolean): void {
    const previous = this.#open.get(record.id);
    const revision = previous?.revision ?? this.#unpaid.get(record.id);
    const hasChanged = revision === undefined ? isOpen(record) : revision !== record.revision;
    if (!isWritten && !hasChanged) return;
    if (isOpen(record)) this.#open.set(record.id, record);
    else this.#open.delete(record.id);
    if (this.#store === undefined || isOpen(record) || record.state.kind === "paid")
      this.#unpaid.delete(record.id);
    else this.#unpaid.set(record.id, record.revision);
    for (const listener of this.#listeners) listener(record, previous);
  }
}

function unknownPayment(): never {
  throw new SdkError("UnknownPayment", "no payment is stored under this id");
}
