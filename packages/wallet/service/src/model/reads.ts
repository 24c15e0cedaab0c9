import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { Deposit, DepositCursor, UncertainDeposit } from "./deposits.ts";
import type { Page } from "./page.ts";
import type { LogFilter, Outflow, TransactionLog } from "./payments.ts";
import type { TokenBalance, Txo, TxoFilter } from "./txos.ts";

export interface AssignedAddress {
  readonly accountId: string;
  readonly address: PublicAddress;
  readonly subaddressIndex: bigint;
  readonly comment: string;
}

/** Identifies an output by full-service's id or by its 32-byte public key. */
export type TxoKey = { readonly id: string } | { readonly publicKey: Uint8Array };

/** The parts of a transaction that a receipt names. Each value has 32 bytes. */
export interface SentOutputs {
  readonly publicKeys: readonly Uint8Array[];
  readonly keyImages?: readonly Uint8Array[];
  /** The hash of one of the outputs. */
  readonly txOutHash?: Uint8Array;
}

/**
 * Reads addresses and history from the service's tables. A list holds one batch in memory at a time, and is not a
 * snapshot: an entry that changes during the iteration may be seen in either state. A method that takes an account id
 * throws WalletServiceError `AccountNotFound` if it needs that account.
 */
export interface WalletReads {
  /** Returns the assigned address at a subaddress index. @throws WalletServiceError `AddressNotFound` */
  address(accountId: string, subaddressIndex: bigint): Promise<AssignedAddress>;
  /** Lists an account's assigned addresses in index order, with the change address last. */
  addresses(accountId: string, page?: Page): AsyncIterable<AssignedAddress>;
  /** Finds an address among the assigned addresses of all accounts. */
  findAddress(address: PublicAddress): Promise<AssignedAddress | undefined>;
  /** Returns a subaddress's balance of every token that its account has ever held, by token id. */
  balancesOf(accountId: string, subaddressIndex: bigint): Promise<ReadonlyMap<bigint, TokenBalance>>;

  /** Returns an output that an account received or created. @throws WalletServiceError `TxoNotFound` */
  txo(by: TxoKey): Promise<Txo>;
  findTxo(by: TxoKey): Promise<Txo | undefined>;
  /**
   * Lists the matching outputs of an account, or of all accounts if `accountId` is undefined. Received outputs are in
   * ledger order, and are followed by those that were only created.
   */
  txos(accountId: string | undefined, filter?: TxoFilter): AsyncIterable<Txo>;

  /**
   * Returns the log with this id. The id of any of a payment's transactions resolves to the payment's current status.
   *
   * @throws WalletServiceError `TransactionLogNotFound`
   */
  transactionLog(id: string): Promise<TransactionLog>;
  findTransactionLog(id: string): Promise<TransactionLog | undefined>;
  findPaymentLog(accountId: string, idempotencyKey: string): Promise<TransactionLog | undefined>;
  /**
   * Returns the log of the payment that an account's `submit` and `describe` act on. Unlike `transactionLog`, it never
   * returns another payment that has the same payee outputs. Throws the same errors as `transactionLog`.
   */
  ownLog(accountId: string, logId: string): Promise<TransactionLog>;
  /** Returns the logs that have any of these outputs as an input, whatever their status. */
  findSpendingLogs(txoIds: readonly string[]): Promise<readonly TransactionLog[]>;
  /** Returns the log of the payment that has this transaction among its attempts. */
  findLogOfTransaction(tx: Tx): Promise<TransactionLog | undefined>;
  /** Returns the log that decides a receipt's status, if the receipt describes any attempt of one of the payments. */
  findLogOfReceipt(receipt: SentOutputs): Promise<TransactionLog | undefined>;
  /** Lists the matching logs, most recently submitted first. Unsubmitted logs come last. */
  transactionLogs(filter?: LogFilter): AsyncIterable<TransactionLog>;
  /** Returns the funds that a logged transaction moves out of its account. Throws the same errors as `transactionLog`. */
  outflow(accountId: string, logId: string): Promise<Outflow>;

  /**
   * Returns the deposits that were not yet delivered as of the cursor `after`. They are in ledger order, except that
   * deposits found late are appended. `BlockClassifier` decides which outputs are deposits.
   *
   * @param after The cursor of the last deposit that was processed. Defaults to the start of the feed.
   * @param limit Defaults to 100.
   * @throws WalletServiceError `UnknownCursor` if deposits would be skipped or repeated. `data.recovery` is `wait` while the
   * service is catching up or the account `data.accountId` is scanning, and `redeliver` afterwards.
   */
  deposits(after?: DepositCursor, limit?: number): Promise<readonly Deposit[]>;
  /**
   * Returns the outputs that may be either deposits or change, in ledger order. An output that turns out to be a
   * deposit moves to the deposit feed.
   *
   * @throws WalletServiceError `UnknownCursor`
   */
  uncertainDeposits(after?: string, limit?: number): Promise<readonly UncertainDeposit[]>;
}

/** An append-only list of strings in the service's tables. */
export interface AuditEntries {
  readonly length: number;
  /** Appends an entry, and returns its zero-based position once it is durable. */
  append(entry: string): Promise<number>;
  /** Returns up to `limit` entries in order, starting at a position. */
  read(from: number, limit: number): Promise<readonly string[]>;
}
