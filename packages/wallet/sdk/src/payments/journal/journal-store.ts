import { equalBytes } from "@mobilecoin-ts/crypto";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { outcomeUnknown } from "../errors.ts";
import { JournalIndex, PAYMENT } from "./journal-index.ts";
import { decodeRecord, encodeRecord } from "./record-codec.ts";
import { isOpen, type PaymentRecord } from "./state.ts";

const NOTHING = new Uint8Array(0);

/** Persists payment records in a store that several processes may share. All methods throw the store's errors. */
export class JournalStore {
  readonly index: JournalIndex;
  readonly #account: AccountKeys;
  readonly #records: WalletRecords;

  constructor(account: AccountKeys, records: WalletRecords, now: () => bigint) {
    this.index = new JournalIndex(records, now);
    this.#account = account;
    this.#records = records;
  }

  async read(id: string): Promise<PaymentRecord | undefined> {
    const bytes = await this.#records.get(PAYMENT, id);
    return bytes && decodeRecord(this.#account, bytes);
  }

  /** Changes a record atomically and returns the result. `change` may run more than once. */
  async update(
    id: string,
    change: (current: PaymentRecord | undefined) => PaymentRecord,
  ): Promise<PaymentRecord> {
    for (;;) {
      const seen = await this.#records.get(PAYMENT, id);
      const before = seen && decodeRecord(this.#account, seen);
      const after = change(before);
      if (after === before || after.state.kind === "new") return after;
      if (before === undefined || (isOpen(after) && !isOpen(before))) {
        await this.index.add(id, after.revision, before === undefined);
      }
      if (!(await this.#swap(id, seen ?? NOTHING, after))) continue;
      // The update is already durable, so ignore a failure to clean up the index. The next refresh retries the cleanup.
      if (!isOpen(after)) await this.index.close(new Map([[id, after.revision]])).catch(() => {});
      return after;
    }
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
