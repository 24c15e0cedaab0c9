import { bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { f, message } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import {
  addCreation,
  addState,
  completeIndex,
  EMPTY_RECENCY,
  isRecentOrUnknown,
  locateRecent,
  type Recency,
  type RecencyIndex,
  recencyIndexCodec,
} from "./recency-index.ts";
import { decodeHeader } from "./record-codec.ts";
import type { PaymentSummary } from "./state.ts";

/**
 * The record kind for payments, which are stored by payment id. The journal index has its own kind, `INDEX`. The index
 * consists of numbered pages and a head record with an empty id.
 */
export const PAYMENT = "payment";
const INDEX = "payment-index";

const PAGE_SIZE = 64;

/** The number of changed keys that the head remembers. A reader that falls further behind has to reread its payments. */
const MAX_CHANGED = 16;

/**
 * How long an orphaned index entry is kept. An entry is orphaned if a process crashes between indexing a payment and
 * storing it.
 */
const ORPHAN_LIFETIME_MS = 24n * 60n * 60n * 1000n;

interface OpenEntry {
  readonly id: string;
  /**
   * The payment record's revision when the payment was opened. The entry must not be removed just because an older
   * revision had a final state.
   */
  readonly revision: number;
  /** Milliseconds since the Unix epoch. */
  readonly since: bigint;
  /**
   * Whether the payment has been added to the list of all payments. It is added only after it is stored, so that a
   * reader's cursor cannot skip it.
   */
  readonly isListed: boolean;
}

interface Listed {
  readonly id: string;
}

interface Head {
  /** The number of full pages. */
  readonly pages: number;
  /** The most recently listed payments, which do not fill a page yet. */
  readonly recent: readonly Listed[];
  readonly open: readonly OpenEntry[];
  /** The keys that last left `open` or saved a call, oldest first. Another process cannot find these changes in `open`. */
  readonly changed: readonly Listed[];
  /** The number of entries that were ever added to `changed`. */
  readonly changeCount: number;
  /** Undefined after a rebuild, or after a writer has dropped it, until `findRecent` builds it. */
  readonly recency: RecencyIndex | undefined;
}

export interface ChangedPayments {
  /** The position to pass to the next call. */
  readonly position: number;
  /** The payments' ids, or undefined if they are no longer known. */
  readonly ids: readonly string[] | undefined;
}

const listedCodec = message<Listed>("ListedPayment", { id: f.string(1) });
const headCodec = message<Head>("PaymentIndex", {
  pages: f.uint32(1),
  recent: f.repeated(2, listedCodec),
  open: f.repeated(
    3,
    message<OpenEntry>("OpenPayment", {
      id: f.string(1),
      revision: f.uint32(2),
      since: f.uint64(3),
      isListed: f.bool(4),
    }),
  ),
  changed: f.repeated(4, listedCodec),
  changeCount: f.uint32(5),
  recency: f.message(6, recencyIndexCodec, { optional: true }),
});
const EMPTY: Head = { pages: 0, recent: [], open: [], changed: [], changeCount: 0, recency: undefined };
const FIRST_HEAD: Head = { ...EMPTY, recency: EMPTY_RECENCY };

/**
 * An index that lists all of a wallet's payments, and separately tracks the open (unfinished) ones. Lookups do not get
 * slower as the history grows.
 *
 * An open payment is indexed before it is stored. A crash can therefore leave an extra entry, but never a missing one.
 */
export class JournalIndex {
  readonly #records: WalletRecords;
  readonly #now: () => bigint;
  readonly #beforeRebuild: () => Promise<void>;
  /** The head that the last sync read, until `listChanged` uses it or this process changes it. */
  #syncedHead: Head | undefined;

  /** @param beforeRebuild Called before a rebuild, which may change the payments' positions. */
  constructor(records: WalletRecords, now: () => bigint, beforeRebuild: () => Promise<void>) {
    this.#beforeRebuild = beforeRebuild;
    this.#records = records;
    this.#now = now;
  }

  /** Returns the length of the list of all payments. */
  async count(): Promise<number> {
    const { pages, recent } = await this.#head();
    return pages * PAGE_SIZE + recent.length;
  }

  async openIds(): Promise<readonly string[]> {
    const head = await this.#head();
    this.#syncedHead = head;
    return head.open.map(({ id }) => id);
  }

  /**
   * Returns the payment ids starting at position `start`. The result has at most `limit` ids and covers at most one
   * page.
   */
  async ids(start: number, limit: number): Promise<readonly string[]> {
    const head = await this.#head();
    const page = Math.min(Math.floor(start / PAGE_SIZE), head.pages);
    const bytes = page < head.pages ? await this.#records.get(INDEX, String(page)) : headCodec.encode(head);
    if (bytes === undefined) {
      throw new SdkError(
        "StoreDamaged",
        "part of the payment list is missing; restore the store from a backup",
      );
    }
    const offset = start - page * PAGE_SIZE;
    const listed = headCodec.decode(bytes).recent;
    return listed.slice(offset, offset + limit).map(({ id }) => id);
  }

  /**
   * Returns the keys that have left the open set or were announced since an earlier result's position. The first call
   * after a sync reuses that sync's read, so the next call reports any later change.
   */
  async listChanged(position: number | undefined): Promise<ChangedPayments> {
    const synced = this.#syncedHead;
    this.#syncedHead = undefined;
    const head = (position === undefined ? undefined : synced) ?? (await this.#head());
    const { changed, changeCount, pages, recent } = head;
    // The count is 0 after a rebuild, or after a writer has dropped it. The length of the list then shows the changes.
    const current = changeCount > 0 ? changeCount : 0 - (pages * PAGE_SIZE + recent.length);
    const previous = position ?? current;
    const count = current - previous;
    const isKnown = count === 0 || (previous >= 0 && count > 0 && count <= changed.length);
    return {
      position: current,
      ids: isKnown ? changed.slice(changed.length - count).map(({ id }) => id) : undefined,
    };
  }

  /**
   * Returns the payments for which `isRecentOrUnknown` is true, in no particular order and possibly more than once. It
   * reads every payment only if the recency index cannot locate them, and builds that index if it is missing.
   *
   * @param read Returns the stored payments that have these ids.
   */
  async findRecent(
    recency: Recency,
    read: (ids: readonly string[]) => Promise<readonly PaymentSummary[]>,
  ): Promise<readonly PaymentSummary[]> {
    let head = await this.#head();
    if (head.recency === undefined) {
      const started = { ...EMPTY_RECENCY, buildId: bytesToHex(systemRandom(8)) };
      // If the store is full or read-only, the result is still complete, and the next call scans again.
      await this.#update((current) => ({ ...current, recency: current.recency ?? started })).catch(() => {});
      head = await this.#head();
    }

    const located = head.recency && locateRecent(head.recency, recency);
    const pageCount = head.pages + Math.ceil(head.recent.length / PAGE_SIZE);
    const isWanted = (record: PaymentSummary) => isRecentOrUnknown(record, recency);
    const found = (await read([...head.open.map(({ id }) => id), ...(located?.ids ?? [])])).filter(isWanted);
    let scanned = EMPTY_RECENCY;
    for (const page of located?.pages ?? Array.from({ length: pageCount }, (_, page) => page)) {
      for (const record of await read(await this.ids(page * PAGE_SIZE, PAGE_SIZE))) {
        if (isWanted(record)) found.push(record);
        scanned = addState(addCreation(scanned, page, record.createdAt), record);
      }
    }

    const buildId = head.recency?.buildId;
    if (buildId) {
      // A different id means that the index was dropped during the scan, and has missed changes.
      const complete = (current: Head) =>
        current.recency?.buildId === buildId
          ? { ...current, recency: completeIndex(scanned, current.recency) }
          : current;
      // A failed write only makes the next call scan again.
      await this.#update(complete).catch(() => {});
    }
    return found;
  }

  /** Adds a key to the result of `listChanged`. */
  async announce(id: string): Promise<void> {
    // A missing head has to be rebuilt first.
    await this.#head();
    await this.#update((head) => addChanged(head, [{ id }]));
  }

  /**
   * Marks a payment as open, and returns whether a full page of the list was written. Call this before storing the given
   * revision of the payment.
   */
  async add(id: string, revision: number, isNew: boolean): Promise<boolean> {
    const hasNewPage = await this.#flush(await this.#head());
    await this.#update((head) => {
      const known = head.open.find((entry) => entry.id === id);
      const isListed = known?.isListed ?? (!isNew || head.recent.some((entry) => entry.id === id));
      const entry = { id, revision: Math.max(revision, known?.revision ?? 0), since: this.#now(), isListed };
      return { ...head, open: [...head.open.filter((other) => other !== known), entry] };
    });
    return hasNewPage;
  }

  /** Appends each open payment that has already been stored to the list of all payments. */
  async listOpen(): Promise<void> {
    const stored = new Map<string, { readonly createdAt: bigint }>();
    for (const { id, isListed } of (await this.#head()).open) {
      const bytes = isListed ? undefined : await this.#records.get(PAYMENT, id);
      const header = bytes && decodeHeader(bytes);
      if (header?.isPayment) stored.set(id, header);
    }
    if (stored.size > 0) await this.#update((head) => listing(head, stored));
  }

  /**
   * Moves finished payments from the open set to the list of all payments. A payment that is being reopened stays in
   * the open set.
   *
   * @param stored The stored record of each payment, or undefined if the payment is not stored.
   */
  async close(stored: ReadonlyMap<string, PaymentSummary | undefined>): Promise<void> {
    const isClosed = ({ id, revision, since }: OpenEntry) =>
      stored.has(id) &&
      ((stored.get(id)?.revision ?? -1) >= revision || since + ORPHAN_LIFETIME_MS < this.#now());
    if (stored.size === 0 || !(await this.#head()).open.some(isClosed)) return;
    await this.#update((current) => {
      const head = listing(current, stored);
      const closed = head.open.filter(isClosed);
      const open = head.open.filter((entry) => !closed.includes(entry));
      const records = closed.flatMap(({ id }) => stored.get(id) ?? []);
      const recency = head.recency && records.reduce(addState, head.recency);
      return addChanged({ ...head, open, recency }, closed);
    });
  }

  async #head(): Promise<Head> {
    const bytes = await this.#records.get(INDEX, "");
    return bytes === undefined ? this.#rebuild() : headCodec.decode(bytes);
  }

  /** Rebuilds a missing or damaged index by reading each payment once. */
  async #rebuild(): Promise<Head> {
    const payments: ReturnType<typeof decodeHeader>[] = [];
    for await (const bytes of this.#records.each(PAYMENT)) {
      const header = decodeHeader(bytes);
      if (header.isPayment) payments.push(header);
    }
    if (payments.length === 0) return FIRST_HEAD;
    await this.#beforeRebuild();
    payments.sort((a, b) => Number(a.createdAt - b.createdAt) || (a.id < b.id ? -1 : 1));
    const pages = Math.floor(payments.length / PAGE_SIZE);
    for (let page = 0; page < pages; page++) {
      await this.#writePage(page, payments.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE));
    }
    const open = payments
      .filter(({ isOpen }) => isOpen)
      .map((payment) => ({ ...payment, since: this.#now(), isListed: true }));
    const rebuilt = headCodec.encode({ ...EMPTY, pages, recent: payments.slice(pages * PAGE_SIZE), open });
    return headCodec.decode(
      (await this.#records.update(INDEX, "", (current) => current ?? rebuilt)) ?? rebuilt,
    );
  }

  /** Moves a full page of entries from the head record into a separate page record. Returns whether there was one. */
  async #flush({ pages, recent }: Head): Promise<boolean> {
    if (recent.length < PAGE_SIZE) return false;
    await this.#writePage(pages, recent.slice(0, PAGE_SIZE));
    await this.#update((head) =>
      head.pages === pages ? { ...head, pages: pages + 1, recent: head.recent.slice(PAGE_SIZE) } : head,
    );
    return true;
  }

  async #writePage(page: number, recent: readonly Listed[]): Promise<void> {
    await this.#records.update(INDEX, String(page), () => headCodec.encode({ ...EMPTY, recent }));
  }

  async #update(change: (head: Head) => Head): Promise<void> {
    await this.#records.update(INDEX, "", (bytes) =>
      headCodec.encode(change(bytes === undefined ? FIRST_HEAD : headCodec.decode(bytes))),
    );
    this.#syncedHead = undefined;
  }
}

function listing(head: Head, stored: ReadonlyMap<string, { readonly createdAt: bigint } | undefined>): Head {
  const recent = [...head.recent];
  let { recency } = head;
  const open = head.open.map((entry) => {
    const record = stored.get(entry.id);
    if (entry.isListed || record === undefined) return entry;
    recency &&= addCreation(recency, head.pages + Math.floor(recent.length / PAGE_SIZE), record.createdAt);
    recent.push(entry);
    return { ...entry, isListed: true };
  });
  return { ...head, recent, open, recency };
}

function addChanged(head: Head, keys: readonly Listed[]): Head {
  const changed = [...head.changed, ...keys].slice(-MAX_CHANGED);
  return { ...head, changed, changeCount: head.changeCount + keys.length };
}
