import { bytesToHex } from "@mobilecoin-ts/crypto";
import { SdkError } from "../error.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { AccountSource } from "../sync/account-source.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import {
  decodePaymentRecord,
  encodePaymentRecord,
  type PaymentEnd,
  type PaymentRecord,
} from "./payment-record.ts";
import type { PreparedPayment } from "./prepared-payment.ts";
import type { UnsignedPayment } from "./unsigned-payment.ts";

/** Kinds of records: payments by their ids, and the ids of those that have not ended. */
const PAYMENT = "payment";
const OPEN_PAYMENT = "open-payment";

export interface JournalOptions {
  readonly records: WalletRecords;
  /** Finds the change of payments, which tells that they were made. */
  readonly source: Pick<AccountSource, "lookAt">;
  /** Milliseconds since the Unix epoch. */
  readonly now: () => number;
  /** Told whenever a payment has come a step further. */
  readonly onChange: (record: PaymentRecord) => void;
}

type PaymentName = Pick<PaymentRecord, "id" | "terms">;

/** What is stored of payments, and at hand of those that have not ended. Errors are the store's. */
export class PaymentJournal {
  readonly #options: JournalOptions;
  readonly #open = new Map<string, PaymentRecord>();
  /** Public keys, in hex, of what those spend whose signatures are awaited. */
  readonly #awaited = new Map<string, ReadonlySet<string>>();

  constructor(options: JournalOptions) {
    this.#options = options;
  }

  /** Payments that have not ended, as far as this process knows. */
  get open(): readonly PaymentRecord[] {
    return [...this.#open.values()];
  }

  findOpen(id: string): PaymentRecord | undefined {
    return this.#open.get(id);
  }

  /** The same of all processes that have the store. */
  async readOpen(): Promise<readonly PaymentRecord[]> {
    const open = await this.#options.records.all(OPEN_PAYMENT);
    // Others may have ended some of those known here.
    const ids = new Set([...open.map((id) => new TextDecoder().decode(id)), ...this.#open.keys()]);
    const found = await Promise.all([...ids].map((id) => this.find(id)));
    return found.filter((record) => record !== undefined);
  }

  async find(id: string): Promise<PaymentRecord | undefined> {
    const bytes = await this.#options.records.get(PAYMENT, id);
    return bytes === undefined ? undefined : this.#note(decodePaymentRecord(bytes));
  }

  /** @throws SdkError `UnknownPayment` */
  async read(id: string): Promise<PaymentRecord> {
    const record = await this.find(id);
    if (record === undefined) throw unknownPayment();
    return record;
  }

  /** Whether a payment whose signature is awaited spends this output. */
  isAwaited({ txOut }: WalletTxOut): boolean {
    if (this.#awaited.size === 0) return false;
    const publicKey = bytesToHex(txOut.publicKey);
    return [...this.#awaited.values()].some((inputs) => inputs.has(publicKey));
  }

  /** Stores a transaction before it goes out, or before it goes to be signed. */
  async add(
    name: PaymentName,
    built: PreparedPayment | UnsignedPayment,
    isSent: boolean,
  ): Promise<PaymentRecord> {
    await this.#noteOpen(name.id);
    const add = (current: PaymentRecord): PaymentRecord => ({
      ...current,
      ...("tx" in built
        ? { attempts: [...current.attempts, built], unsigned: undefined }
        : { unsigned: built }),
      isSent: isSent || (current.isSent && current.end?.kind !== "void" && current.refusal === undefined),
      refusal: undefined,
      end: current.end?.kind === "paid" ? current.end : undefined,
    });
    return this.change(name.id, add, this.#newRecord(name));
  }

  /** Notes that the ledger has a payment, whoever built it. */
  noteMade(name: PaymentName, end: PaymentEnd): Promise<PaymentRecord> {
    return this.change(name.id, (current) => ({ ...current, end }), this.#newRecord(name));
  }

  /** Leaves a payment out of those that every process looks after. */
  async noteEnd(id: string): Promise<void> {
    await this.#options.records.update(OPEN_PAYMENT, id, () => undefined);
    // Another process may have begun it again in between.
    const record = await this.find(id);
    if (record !== undefined && record.end === undefined) await this.#noteOpen(id);
  }

  async #noteOpen(id: string): Promise<void> {
    await this.#options.records.update(OPEN_PAYMENT, id, () => new TextEncoder().encode(id));
  }

  /**
   * Changes what is stored of a payment in one step.
   *
   * @param initial what there is to change where nothing is stored
   * @throws SdkError `UnknownPayment`
   */
  async change(
    id: string,
    change: (record: PaymentRecord) => PaymentRecord,
    initial?: PaymentRecord,
  ): Promise<PaymentRecord> {
    let before: PaymentRecord | undefined;
    let after: PaymentRecord | undefined;
    await this.#options.records.update(PAYMENT, id, (bytes) => {
      before = bytes === undefined ? undefined : decodePaymentRecord(bytes);
      const current = before ?? initial;
      after = current && change(current);
      return after && encodePaymentRecord(after);
    });
    if (after === undefined) throw unknownPayment();
    this.#note(after);
    if (before === undefined || !isSameStanding(before, after)) this.#options.onChange(after);
    return after;
  }

  #newRecord({ id, terms }: PaymentName): PaymentRecord {
    const createdAt = BigInt(Math.floor(this.#options.now()));
    const nothing = { attempts: [], unsigned: undefined, isSent: false, refusal: undefined, end: undefined };
    return { id, terms, ...nothing, createdAt };
  }

  #note(record: PaymentRecord): PaymentRecord {
    const { id, terms, end, unsigned } = record;
    if (end === undefined) {
      this.#open.set(id, record);
      // Another process may have made it, for a subaddress that this one knows nothing of.
      if (terms.changeSubaddress !== undefined) this.#options.source.lookAt(terms.changeSubaddress);
    } else {
      this.#open.delete(id);
    }
    if (end === undefined && unsigned !== undefined) {
      this.#awaited.set(id, new Set(unsigned.inputs.map(bytesToHex)));
    } else {
      this.#awaited.delete(id);
    }
    return record;
  }
}

function isSameStanding(a: PaymentRecord, b: PaymentRecord): boolean {
  return (
    a.end?.kind === b.end?.kind &&
    a.isSent === b.isSent &&
    a.refusal === b.refusal &&
    (a.unsigned === undefined) === (b.unsigned === undefined) &&
    a.attempts.length === b.attempts.length
  );
}

function unknownPayment(): SdkError {
  return new SdkError("UnknownPayment", "no payment is stored under this id");
}
