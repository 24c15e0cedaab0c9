import { equalBytes } from "@mobilecoin-ts/crypto";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { KeyIndex } from "../../store/key-index.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { outcomeUnknown } from "../model/errors.ts";
import type { Attempt, BuiltTransaction } from "./attempt.ts";
import { JournalIndex, PAYMENT } from "./journal-index.ts";
import { PaymentKeysIndex } from "./payment-keys-index.ts";
import { decodeRecord, encodeRecord } from "./record-codec.ts";
import { decodeTransaction, encodeTransaction } from "./record-fields.ts";
import { isOpen, type PaymentRecord, type PaymentSummary } from "./state.ts";

const TRANSACTION = "payment-transaction";
const KEYS = "payment-keys";
const NOTHING = new Uint8Array(0);

interface Loaded {
  readonly bytes: Uint8Array;
  readonly record?: PaymentRecord | undefined;
  /** Whether the record contains its transactions, which are then neither stored separately nor indexed. */
  readonly isEmbedded?: boolean;
}

/**
 * Persists payment records in a store that several processes may share. All methods throw the store's errors.
 *
 * Each transaction is stored separately. It is written before a record refers to it, and deleted only after the record
 * has stopped referring to it. A crash can therefore leave an unreachable transaction, but never a missing one. If a
 * transaction is damaged, a finished payment keeps its status, and an open payment is treated like a damaged record.
 */
export class JournalStore {
  readonly index: JournalIndex;
  readonly keys: PaymentKeysIndex;
  readonly #account: AccountKeys;
  readonly #records: WalletRecords;
  readonly #open: ReadonlyMap<string, PaymentRecord>;

  /** @param open The payments whose transactions are in memory and need not be read again. */
  constructor(
    account: AccountKeys,
    records: WalletRecords,
    now: () => bigint,
    open: ReadonlyMap<string, PaymentRecord>,
  ) {
    const keys = new KeyIndex(records, KEYS);
    this.index = new JournalIndex(records, now, () => keys.drop());
    this.keys = new PaymentKeysIndex(keys, async (start, limit) =>
      Promise.all((await this.index.ids(start, limit)).map((id) => this.readSummary(id))),
    );
    this.#account = account;
    this.#records = records;
    this.#open = open;
  }

  async read(id: string): Promise<PaymentRecord | undefined> {
    return (await this.#load(id)).record;
  }

  async readSummary(id: string): Promise<PaymentSummary | undefined> {
    const bytes = await this.#records.get(PAYMENT, id);
    return bytes && decodeRecord(this.#account, bytes).summary;
  }

  async readTransaction(id: string, attemptId: string): Promise<BuiltTransaction | undefined> {
    const bytes = await this.#records.get(TRANSACTION, `${attemptId} ${id}`);
    return bytes && decodeTransaction(bytes);
  }

  /** Changes a record atomically and returns the result. `change` may run more than once. */
  async update(
    id: string,
    change: (current: PaymentRecord | undefined) => PaymentRecord,
  ): Promise<PaymentRecord> {
    /** The attempts whose transactions this call has written or has seen stored. */
    const stored = new Set<string>();
    for (;;) {
      const { bytes, record: before, isEmbedded } = await this.#load(id);
      const after = change(before);
      const separated = isEmbedded ? undefined : before;
      const kept = listStoredIds(after);
      for (const attemptId of listStoredIds(separated)) stored.add(attemptId);
      if (after.state.kind === "new") {
        // A key that is stopped or fenced without a payment is stored, but is not indexed.
        const hasChanged =
          after.discards !== (before?.discards ?? 0) || after.revision !== (before?.revision ?? 0);
        if (hasChanged && !(await this.#swap(id, bytes, after))) continue;
      } else if (after !== before) {
        const isNew = before === undefined || before.state.kind === "new";
        // A payment that had ended passes through the open set with every change, so that other processes notice it.
        const isOpened = isNew || (!isOpen(before) && after.revision !== before.revision);
        const hasNewPage = isOpened && (await this.index.add(id, after.revision, isNew));
        for (const attempt of [...(before?.attempts ?? []), ...after.attempts]) {
          if (stored.has(attempt.id) || !kept.includes(attempt.id)) continue;
          await this.#writeTransaction(id, attempt.id, encodeTransaction(attempt.built));
          stored.add(attempt.id);
        }
        await this.keys.add(after, separated, hasNewPage);
        if (!(await this.#swap(id, bytes, after))) continue;
        // The update is already durable, so ignore a failure to clean up the index. The next refresh retries the cleanup.
        if (!isOpen(after)) await this.index.close(new Map([[id, after]])).catch(() => {});
      }
      for (const attemptId of stored) {
        // A transaction that cannot be deleted is never read again, so it only takes up space.
        if (!kept.includes(attemptId)) await this.#writeTransaction(id, attemptId, undefined).catch(() => {});
      }
      return after;
    }
  }

  /** Reads a record together with the transactions of its current attempts. */
  async #load(id: string): Promise<Loaded> {
    for (let incomplete: Uint8Array = NOTHING; ;) {
      const bytes = await this.#records.get(PAYMENT, id);
      if (bytes === undefined) return { bytes: NOTHING };
      const { summary, embedded } = decodeRecord(this.#account, bytes);
      const known = embedded ?? this.#open.get(id)?.attempts;
      const attempts: Attempt[] = [];
      for (const attempt of summary.attempts) {
        const built =
          known?.find((one) => one.id === attempt.id)?.built ?? (await this.readTransaction(id, attempt.id));
        if (built !== undefined) attempts.push({ ...attempt, built });
      }
      const loaded = { bytes, record: { ...summary, attempts }, isEmbedded: embedded !== undefined };
      if (attempts.length === summary.attempts.length) return loaded;
      // If the record has not changed, the transaction was damaged and not discarded. A finished payment keeps its
      // outcome. An open one cannot be tracked, so it is absent like any damaged record, and its lock protects a retry.
      if (equalBytes(bytes, incomplete))
        return isOpen(summary) ? { bytes, record: keepCancelRequest(summary) } : loaded;
      incomplete = bytes;
    }
  }

  async #writeTransaction(id: string, attemptId: string, bytes: Uint8Array | undefined): Promise<void> {
    await this.#records.update(TRANSACTION, `${attemptId} ${id}`, () => bytes);
  }

  /** Replaces a record if it still equals `expected`, and returns whether it was replaced. */
  async #swap(id: string, expected: Uint8Array, record: PaymentRecord): Promise<boolean> {
    const next = encodeRecord(record);
    let isSwapped = false;
    try {
      await this.#records.update(PAYMENT, id, (current) => {
        isSwapped = equalBytes(current ?? NOTHING, expected);
        return isSwapped ? next : current;
      });
    } catch (error) {
      // A store can throw even though the write succeeded. In that case the payment will still be sent, so it must not
      // be reported as failed.
      const stored = await this.#records.get(PAYMENT, id).catch(() => {
        throw isSwapped && record.state.kind === "pending"
          ? outcomeUnknown("the wallet's store failed", error)
          : error;
      });
      if (isSwapped && equalBytes(stored ?? NOTHING, next)) return true;
      // Another process may already have read the written record and continued the payment.
      const mayBeSent =
        isSwapped && record.state.kind === "pending" && !equalBytes(stored ?? NOTHING, expected);
      throw mayBeSent ? outcomeUnknown("the wallet's store failed", error) : error;
    }
    return isSwapped;
  }
}

/** Returns a record that has only the cancel request of a damaged payment, or undefined if it has none. */
function keepCancelRequest(summary: PaymentSummary): PaymentRecord | undefined {
  return summary.cancelRequest && { ...summary, state: { kind: "new" }, attempts: [], allAttempts: [] };
}

/** Returns the ids of the attempts whose transactions a record refers to. */
function listStoredIds(record: PaymentSummary | undefined): readonly string[] {
  return record?.allAttempts.filter(({ isDeleted }) => !isDeleted).map(({ id }) => id) ?? [];
}
