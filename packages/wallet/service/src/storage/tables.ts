/**
 * The content of each table. A row has the primary key (`key`, `account`), a sequence number `seq`, and its encrypted value
 * in `data`. Its other columns are keyed hashes, except for an invoice's `expiry`. `seq` is not encrypted, and means:
 *
 * - `accounts`, `payments`, `withdrawal_queue`, `unclassified`: the order of insertion.
 * - `addresses`: the subaddress index.
 * - `deposits`, `withdrawals`, `audit`: the position in the feed or the log. For the last two, it is also the `key`.
 * - `invoices`: the expiry in Unix seconds plus the offset in `invoice_clock`, followed by a six-digit counter.
 * - `outputs`: the ledger order, with gaps.
 * - `logs`: the order of submission, with gaps. Unsubmitted logs are negative.
 *
 * Journals, synced states and small settings, such as API keys and webhooks, are in `records`, which is a wallet store.
 */
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { InvoiceRecord } from "../model/engine.ts";
import { type AccountRecord, accountRecordCodec } from "../model/records/account-record.ts";
import { type DepositRecord, depositRecordCodec } from "../model/records/deposit-record.ts";
import { invoiceRecordCodec, type LogicalClock, logicalClockCodec } from "../model/records/invoice-record.ts";
import { type LogRecord, logRecordCodec } from "../model/records/log-record.ts";
import { type OwnTxo, ownTxoCodec } from "../model/records/own-txo.ts";
import { RowCipher } from "./database/row-cipher.ts";
import { Table } from "./database/table.ts";

export interface AddressRecord {
  readonly comment: string;
  /** The subaddress's 32-byte spend public key. */
  readonly spendPublicKey: Uint8Array;
}

export const addressRecordCodec: Codec<AddressRecord> = message("Address", {
  comment: f.string(1),
  spendPublicKey: f.bytes(2),
});

/** The facts about a payment that its wallet's journal does not have. */
export interface PaymentFacts
  extends Pick<
    LogRecord,
    | "idempotencyKey"
    | "comment"
    | "submittedBlockIndex"
    | "isSubmittedElsewhere"
    | "submittedAt"
    | "finalizedAt"
    | "retries"
    | "restoresWhenOpen"
    | "restoresWhenGenerated"
  > {
  /** A log with details that the journal lacks, because its transaction was built elsewhere, migrated or deleted. */
  readonly declared?: LogRecord | undefined;
}

const paymentFactsCodec: Codec<PaymentFacts> = message("Payment", {
  idempotencyKey: f.string(1),
  comment: f.string(2),
  submittedBlockIndex: f.uint64(3, { optional: true }),
  isSubmittedElsewhere: f.bool(4, { optional: true }),
  declared: f.message(5, logRecordCodec, { optional: true }),
  restoresWhenOpen: f.uint64(6, { optional: true }),
  restoresWhenGenerated: f.uint64(7, { optional: true }),
  submittedAt: f.uint64(8, { optional: true }),
  finalizedAt: f.uint64(9, { optional: true }),
  retries: f.uint32(10, { optional: true }),
});

export interface StoredDeposit {
  readonly record: DepositRecord;
  /** The cursor of a reader that has received this deposit and all earlier ones. */
  readonly cursor: string;
}

const storedDepositCodec: Codec<StoredDeposit> = message("FeedEntry", {
  record: f.message(1, depositRecordCodec),
  cursor: f.string(2),
});

export interface StoredWithdrawal {
  /** The log as it was when the event was published. */
  readonly log: LogRecord;
  readonly cursor: string;
}

const storedWithdrawalCodec: Codec<StoredWithdrawal> = message("WithdrawalEvent", {
  log: f.message(1, logRecordCodec),
  cursor: f.string(2),
});

export interface QueuedWithdrawal extends Pick<LogRecord, "accountId" | "idempotencyKey"> {
  /** Whether to publish a failure even if the feed has it, because readers skip it during a retry or a doubt. */
  readonly isRepeat: boolean;
}

const queuedWithdrawalCodec: Codec<QueuedWithdrawal> = message("QueuedWithdrawal", {
  accountId: f.string(1),
  idempotencyKey: f.string(2),
  isRepeat: f.bool(3),
});

export interface IndexedLog {
  readonly log: LogRecord;
  /** The position of the payment in the table of payments. */
  readonly number: bigint;
  /** The id under which lists show the log. It is undefined if they omit it. */
  readonly listedId: string | undefined;
}

const indexedLogCodec: Codec<IndexedLog> = message("IndexedLog", {
  log: f.message(1, logRecordCodec),
  number: f.uint64(2),
  listedId: f.string(3, { optional: true }),
});

/** The sums over the history of an account or a subaddress. The other fields apply only to an account. */
export interface Totals {
  readonly tokens: readonly { readonly tokenId: bigint; readonly spent: bigint; readonly secreted: bigint }[];
  /** The source of the account's indexed outputs, `ledger`, `verified` or `fog`. It is empty until all of them are indexed. */
  readonly outputSource: string;
  /** Whether all of the account's payments have a log. */
  readonly hasLogs: boolean;
  /** Whether another store may have spent from the account since its failed payments were last compared with the ledger. */
  readonly hasExternalSpend: boolean;
  /** Whether the account's scan has reached the network's confirmed height since the scan started. */
  readonly hasCaughtUp: boolean;
}

export const NO_TOTALS: Totals = {
  tokens: [],
  outputSource: "",
  hasLogs: false,
  hasExternalSpend: true,
  hasCaughtUp: false,
};

/** Each sum is stored as two 64-bit words. It counts change again at every payment, so it can exceed any balance. */
const tokenTotalsCodec: Codec<Totals["tokens"][number]> = mapped(
  message<Record<"tokenId" | `${"spent" | "secreted"}${"Low" | "High"}`, bigint>>("TokenTotals", {
    tokenId: f.uint64(1),
    spentLow: f.uint64(2),
    secretedLow: f.uint64(3),
    spentHigh: f.uint64(4),
    secretedHigh: f.uint64(5),
  }),
  ({ tokenId, spentLow, secretedLow, spentHigh, secretedHigh }) => ({
    tokenId,
    spent: (spentHigh << 64n) | spentLow,
    secreted: (secretedHigh << 64n) | secretedLow,
  }),
  ({ tokenId, spent, secreted }) => ({
    tokenId,
    spentLow: BigInt.asUintN(64, spent),
    secretedLow: BigInt.asUintN(64, secreted),
    spentHigh: spent >> 64n,
    secretedHigh: secreted >> 64n,
  }),
);

export const totalsCodec: Codec<Totals> = message("Totals", {
  tokens: f.repeated(1, tokenTotalsCodec),
  outputSource: f.string(2),
  hasLogs: f.bool(3),
  hasExternalSpend: f.bool(4),
  hasCaughtUp: f.bool(5),
});

const textCodec = {
  encode: (text: string) => new TextEncoder().encode(text),
  decode: (bytes: Uint8Array) => new TextDecoder().decode(bytes),
};

const bytesCodec = {
  encode: (bytes: Uint8Array) => bytes,
  decode: (bytes: Uint8Array) => new Uint8Array(bytes),
};

export class Tables {
  readonly cipher: RowCipher;
  readonly accounts: Table<AccountRecord>;
  readonly addresses: Table<AddressRecord>;
  readonly payments: Table<PaymentFacts>;
  readonly withdrawals: Table<StoredWithdrawal>;
  /** The payments that have ended, and whose outcome is not in `withdrawals` yet. */
  readonly withdrawalQueue: Table<QueuedWithdrawal>;
  readonly deposits: Table<StoredDeposit>;
  readonly invoices: Table<InvoiceRecord>;
  /**
   * At most one row, with the offset that keeps invoice cursors valid if the clock goes back, the latest time that a cursor
   * has passed, and the random ids by which cursors identify this store and its restores.
   */
  readonly invoiceClock: Table<LogicalClock>;
  /** The entries of the audit log, as JSON. Approvals and each payment's API key are stored only here. */
  readonly audit: Table<string>;
  /** The transactions, key images and balance checks of migrated accounts. */
  readonly migrated: Table<Uint8Array>;
  readonly totals: Table<Totals>;
  readonly outputs: Table<OwnTxo>;
  /** The outputs that may be deposits, and are not in the feed. */
  readonly unclassified: Table<OwnTxo>;
  readonly logs: Table<IndexedLog>;
  /** Maps each id and output of a log to the key of its row. */
  readonly logNames: Table<string>;

  /** @param secret The store's 32-byte master key. */
  constructor(secret: Uint8Array) {
    const cipher = new RowCipher(secret);
    this.cipher = cipher;
    this.accounts = new Table("accounts", accountRecordCodec, cipher);
    this.addresses = new Table("addresses", addressRecordCodec, cipher);
    this.payments = new Table("payments", paymentFactsCodec, cipher);
    this.withdrawals = new Table("withdrawals", storedWithdrawalCodec, cipher);
    this.withdrawalQueue = new Table("withdrawal_queue", queuedWithdrawalCodec, cipher);
    this.deposits = new Table("deposits", storedDepositCodec, cipher);
    this.invoices = new Table("invoices", invoiceRecordCodec, cipher);
    this.invoiceClock = new Table("invoice_clock", logicalClockCodec, cipher);
    this.audit = new Table("audit", textCodec, cipher);
    this.migrated = new Table("migrated", bytesCodec, cipher);
    this.totals = new Table("totals", totalsCodec, cipher);
    this.outputs = new Table("outputs", ownTxoCodec, cipher);
    this.unclassified = new Table("unclassified", ownTxoCodec, cipher);
    this.logs = new Table("logs", indexedLogCodec, cipher);
    this.logNames = new Table("log_names", textCodec, cipher);
  }

  /** Returns the keyed hash of an index value. Each kind has its own hashes, so that columns cannot be matched up. */
  hash(kind: string, ...values: readonly (string | bigint | number | Uint8Array)[]): string {
    return this.cipher.hash(
      kind,
      ...values.map((value) => (value instanceof Uint8Array ? Buffer.from(value).toString("hex") : value)),
    );
  }
}

export function toAddressEntry(tables: Tables, account: string, seq: number, value: AddressRecord) {
  return { key: tables.hash("address", value.spendPublicKey), account, seq, value };
}
