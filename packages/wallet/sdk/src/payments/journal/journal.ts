import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LruMap, TaskQueue, wallClock } from "@mobilecoin-ts/runtime";
import { SdkError } from "../../error.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { NamedTerms, RepeatOptions } from "../model/terms.ts";
import type { BuiltTransaction } from "./attempt.ts";
import type { ChangedPayments } from "./journal-index.ts";
import { JournalStore } from "./journal-store.ts";
import { compareMatches, type KeyMatch, matchKeys } from "./payment-keys-index.ts";
import type { Recency } from "./recency-index.ts";
import {
  isOpen,
  type PaymentEvent,
  type PaymentRecord,
  type PaymentSummary,
  resolveRecord,
  transition,
} from "./state.ts";

/**
 * A callback that receives a payment record after it changes. `previous` is the record before the change, or undefined
 * if the payment was not open. The callback must not throw.
 */
export type JournalListener = (record: PaymentRecord, previous: PaymentRecord | undefined) => void;

/** The payment to which an event applies. Without terms, it must already be stored. */
type Target = (NamedTerms | Pick<NamedTerms, "id">) & RepeatOptions;

/** The error of `Journal.apply` if the record does not have the expected revision. */
export const REVISION_CHANGED = new Error("the payment has changed");

/** The number of paid payments that `listRecent` caches. A paid payment never changes. */
const CACHED_PAID = 2048;

/** The maximum number of unpaid payments whose revisions are tracked. */
const MAX_UNPAID = 1024;

const now = () => BigInt(Math.floor(wallClock.now()));

/**
 * The source of truth for an account's payments. The journal applies events to payments, caches open payments in memory
 * and notifies subscribers. Asynchronous methods propagate errors from the store.
 */
export class Journal {
  readonly #store: JournalStore;
  readonly #open = new Map<string, PaymentRecord>();
  /**
   * Maps the latest payments that ended unpaid to their last known revisions. They are tracked because a retry
   * in another process can reopen them.
   */
  readonly #unpaid = new Map<string, number>();
  readonly #recentlyPaid = new LruMap<PaymentSummary>(CACHED_PAID);
  readonly #listeners = new Set<JournalListener>();
  /** The queue that serializes operations. It keeps a slow read from overwriting a later write in `#open`. */
  readonly #queue = new TaskQueue();

  constructor(account: AccountKeys, records: WalletRecords) {
    this.#store = new JournalStore(account, records, now, this.#open);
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

  /** Returns a payment like `find`, but does not read the transactions of a finished payment. */
  findSummary(id: string): Promise<PaymentSummary | undefined> {
    return this.#queue.run(() => this.#loadSummary(id));
  }

  /**
   * Returns, for each key, the payments that have it in any attempt, in the order of `compareMatches`. A key is a
   * transaction hash, an output public key or a key image.
   */
  async findByKeys(keys: readonly Uint8Array[]): Promise<readonly (readonly KeyMatch[])[]> {
    const wanted = keys.map((key) => bytesToHex(key));
    const ids = new Set(await this.#store.keys.findIds(keys));
    // An open payment whose record contains its transactions may be neither indexed nor listed.
    for (const record of this.#open.values()) {
      const matches = matchKeys(record);
      if (wanted.some((key) => matches.has(key))) ids.add(record.id);
    }
    const found = (await this.#loadSummaries([...ids].sort())).map((record) => matchKeys(record));
    return wanted.map((key) => found.flatMap((matches) => matches.get(key) ?? []).sort(compareMatches));
  }

  /** Returns the best result of `findByKeys` for one key. */
  async findByKey(key: Uint8Array): Promise<KeyMatch | undefined> {
    return (await this.findByKeys([key]))[0]?.[0];
  }

  /**
   * Records that a payment's transactions have left the wallet, and returns one of them, or undefined if it is not
   * stored.
   *
   * @param attemptId Defaults to the confirmed attempt, or to the newest one.
   * @param isPrivate Whether the transaction stays with the caller. If so, nothing is recorded.
   * @throws SdkError `UnknownPayment`.
   */
  async exportTransaction(
    id: string,
    attemptId?: string,
    isPrivate = false,
  ): Promise<BuiltTransaction | undefined> {
    const isWanted = (attempt: { readonly id: string }) => attempt.id === (attemptId ?? attempt.id);
    let record = await this.read(id);
    if (!isPrivate && record.attempts.some(isWanted)) record = await this.apply(id, { type: "exported" });
    const current = record.attempts.findLast(isWanted);
    if (current !== undefined || attemptId === undefined) return current?.built;
    const attempt = record.allAttempts.find(isWanted);
    if (attempt !== undefined)
      return attempt.isDeleted ? undefined : this.#store.readTransaction(id, attemptId);
    throw new SdkError(
      "UnknownPayment",
      "the payment has no attempt with this id; use an id from `payment.attempts`",
    );
  }

  /** Returns a payment's record. @throws SdkError `UnknownPayment`. */
  async read(id: string): Promise<PaymentRecord> {
    return (await this.find(id)) ?? unknownPayment();
  }

  /** Returns the stored record or, if there is none, a record in the state `new`. */
  async findOrNew(payment: NamedTerms): Promise<PaymentRecord> {
    return resolveRecord(await this.#queue.run(() => this.#loadRecord(payment.id)), payment, now());
  }

  /** Returns a key's record if it has a cancel request, even if it has no payment. Subscribers are not notified. */
  async findStopped(id: string): Promise<PaymentSummary | undefined> {
    const record = await this.#peek(id);
    return record?.cancelRequest && record;
  }

  /** Returns how often a key has been discarded or stopped. */
  async countDiscards(id: string): Promise<number> {
    return (await this.#peek(id))?.discards ?? 0;
  }

  /** Loads the payments that other processes have opened or changed, except those for which `skip` returns true. */
  refresh(skip: (id: string) => boolean): Promise<void> {
    return this.#queue.run(async () => {
      const { index } = this.#store;
      const ids = new Set([...(await index.openIds()), ...this.#open.keys()].filter((id) => !skip(id)));
      const closed = new Map<string, PaymentSummary | undefined>();
      const load = async (id: string) => {
        const record = await this.#load(id);
        if (record === undefined || !isOpen(record)) closed.set(id, record);
      };
      await Promise.all([...ids].map(load));
      // Ignore write errors, because the wallet must still open if its store is full or read-only.
      await index.close(closed).catch(() => {});
    });
  }

  /** See `JournalIndex.announce`. */
  announce(id: string): Promise<void> {
    return this.#store.index.announce(id);
  }

  /** See `JournalIndex.listChanged`. */
  listChanged(position: number | undefined): Promise<ChangedPayments> {
    return this.#store.index.listChanged(position);
  }

  /** Returns the position in `list` that follows every payment stored so far. */
  async count(): Promise<number> {
    await this.#store.index.listOpen();
    return this.#store.index.count();
  }

  /** Returns up to `limit` payments starting at position `start`, and the position at which the next page starts. */
  async list(start: number, limit: number): Promise<{ records: readonly PaymentSummary[]; next: number }> {
    await this.#store.index.listOpen();
    const records: PaymentSummary[] = [];
    for (let next = start; ;) {
      const ids = records.length < limit ? await this.#store.index.ids(next, limit - records.length) : [];
      if (ids.length === 0) return { records, next };
      next += ids.length;
      records.push(...(await this.#loadSummaries(ids)));
    }
  }

  /**
   * Returns the payments that are recent or have an unknown outcome, and the stored ones among `ids`, oldest first. The
   * time does not depend on the number of other payments, except when `JournalIndex.findRecent` has to scan.
   */
  async listRecent(recency: Recency, ids: readonly string[]): Promise<readonly PaymentSummary[]> {
    const read = async (wanted: readonly string[]) => {
      const cached = wanted.map((id) => this.#recentlyPaid.get(id));
      const loaded = await this.#loadSummaries(wanted.filter((_, i) => cached[i] === undefined));
      for (const record of loaded)
        if (record.state.kind === "paid") this.#recentlyPaid.set(record.id, record);
      return [...cached.filter((record) => record !== undefined), ...loaded];
    };
    const found = [...(await this.#store.index.findRecent(recency, read)), ...(await read(ids))];
    const unique = new Map(found.map((record) => [record.id, record]));
    return [...unique.values()].sort((a, b) => Number(a.createdAt - b.createdAt) || (a.id < b.id ? -1 : 1));
  }

  /**
   * Applies an event atomically across processes, and returns the resulting record.
   *
   * @param payment The id of a stored payment, or the id and terms of a payment that may not be stored yet.
   * @param revision The revision that the record must have, if any.
   * @throws SdkError `UnknownPayment`, `REVISION_CHANGED`, and any error from `transition`.
   */
  apply(payment: string | Target, event: PaymentEvent, revision?: number): Promise<PaymentRecord> {
    const target: Target = typeof payment === "string" ? { id: payment } : payment;
    const { id } = target;
    const change = (current: PaymentRecord | undefined) => {
      const known = current ?? this.#open.get(id);
      const record =
        "terms" in target ? resolveRecord(known, target, now()) : (omitNew(known) ?? unknownPayment());
      if (revision !== undefined && record.revision !== revision) throw REVISION_CHANGED;
      return transition(record, event, target);
    };
    return this.#queue.run(async () => {
      const previous = this.#open.get(id);
      let stored: PaymentRecord | undefined;
      const record = await this.#store.update(id, (current) => {
        stored = current;
        return change(current);
      });
      this.#remember(record, record.revision !== (stored ?? previous)?.revision);
      return record;
    });
  }

  #peek(id: string): Promise<PaymentSummary | undefined> {
    return this.#queue.run(async () => (await this.#store.readSummary(id)) ?? this.#open.get(id));
  }

  async #loadSummaries(ids: readonly string[]): Promise<readonly PaymentSummary[]> {
    const found = await this.#queue.run(() => Promise.all(ids.map((id) => this.#loadSummary(id))));
    return found.filter((record) => record !== undefined);
  }

  async #loadSummary(id: string): Promise<PaymentSummary | undefined> {
    if (this.#open.has(id)) return this.#load(id);
    const summary = omitNew(await this.#store.readSummary(id));
    // Listeners receive a changed payment with its transactions.
    return summary !== undefined && this.#hasChanged(summary) ? this.#load(id) : summary;
  }

  #hasChanged(record: PaymentSummary): boolean {
    const revision = this.#open.get(record.id)?.revision ?? this.#unpaid.get(record.id);
    return revision === undefined ? isOpen(record) : revision !== record.revision;
  }

  async #load(id: string): Promise<PaymentRecord | undefined> {
    return omitNew(await this.#loadRecord(id));
  }

  async #loadRecord(id: string): Promise<PaymentRecord | undefined> {
    const record = await this.#store.read(id);
    // If the stored record was damaged, the copy in memory is all that is left of an open payment.
    if (record === undefined) return this.#open.get(id);
    this.#remember(record, false);
    return record;
  }

  #remember(record: PaymentRecord, isWritten: boolean): void {
    if (record.state.kind === "new") return;
    const previous = this.#open.get(record.id);
    if (!isWritten && !this.#hasChanged(record)) return;
    if (isOpen(record)) this.#open.set(record.id, record);
    else this.#open.delete(record.id);
    if (isOpen(record) || record.state.kind === "paid") this.#unpaid.delete(record.id);
    else this.#unpaid.set(record.id, record.revision);
    const [oldest] = this.#unpaid.keys();
    if (oldest !== undefined && this.#unpaid.size > MAX_UNPAID) this.#unpaid.delete(oldest);
    for (const listener of this.#listeners) listener(record, previous);
  }
}

/** Hides a record that holds a cancel request, but no payment. */
function omitNew<Stored extends PaymentSummary>(record: Stored | undefined): Stored | undefined {
  return record?.state.kind === "new" ? undefined : record;
}

function unknownPayment(): never {
  // Another device may have paid the key.
  throw new SdkError("UnknownPayment", "no payment is stored under this id", {
    data: { outcome: "unknown" },
  });
}
