import type { AccountKey, PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import type {
  Coverage,
  FogOfAddresses,
  NetworkState,
  PaymentAccess,
  Quote,
  SealedStore,
  Subaddresses,
} from "@mobilecoin-ts/sdk";
import type { Statement, StatementRange } from "@mobilecoin-ts/sdk/internal";
import type { BlockCount, BlockIndex, Tx } from "@mobilecoin-ts/transaction";
import type { SyncedTxo, UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type { Deposit, DepositCursor } from "./deposits.ts";
import type { InvoiceBook } from "./invoices.ts";
import type { LedgerReads } from "./ledger-reads.ts";
import type {
  BuiltTransaction,
  CancelOptions,
  CancelResult,
  ClaimOptions,
  FinishedTransaction,
  PaymentHold,
  ServiceOrder,
  SubmitOptions,
  SweepOrder,
  TransactionLog,
  WithdrawalEvents,
} from "./payments.ts";
import type { AssignedAddress, AuditEntries, WalletReads } from "./reads.ts";
import type { RecoveryProgress, SyncStatus } from "./sync.ts";
import type { TokenBalance, Txo } from "./txos.ts";

export type * from "./deposits.ts";
export type * from "./invoices.ts";
export type * from "./page.ts";
export type * from "./payments.ts";
export type * from "./reads.ts";
export type * from "./sync.ts";
export type * from "./txos.ts";

/**
 * The core of the wallet service, on which all its APIs are built. It manages many accounts that share one ledger and
 * one database. It holds unspent outputs and open payments in memory, and reads history from its tables. Ids are hex
 * strings with the same values as in full-service. Amounts are in smallest units.
 *
 * Any method can throw a `WalletServiceError`. Payment methods also throw the same `SdkError`s as `OpenWallet.pay`.
 */
export interface WalletEngine extends AsyncDisposable {
  readonly heights: EngineHeights;
  /** Whether balances and the deposit feed are current. */
  readonly syncStatus: SyncStatus;
  /** Returns the current fees, block version and ledger size. @throws SdkError `NodeUnavailable` */
  networkState(): Promise<NetworkState>;

  /** The accounts, in the order in which they were added. */
  readonly accounts: readonly ServiceAccount[];
  /** Returns the account with this id. @throws WalletServiceError `AccountNotFound` */
  account(id: string): ServiceAccount;
  /** Creates an account from a new mnemonic. */
  createAccount(options?: AccountOptions): Promise<ServiceAccount>;
  /**
   * Imports an account, and scans the ledger starting at the account's first block.
   *
   * @throws WalletServiceError `AccountExists` if an account with the same keys exists, regardless of its Fog settings
   * or kind; `InvalidArgument` if the service has no ledger, and the account has no Fog or too many addresses;
   * AccountError if the keys are invalid.
   */
  importAccount(keys: ImportedKeys, options?: AccountOptions): Promise<ServiceAccount>;
  /**
   * Imports an account of the connected Ledger device as a view-only account. The device signs its payments.
   *
   * @throws The `Device…` errors of the SDK's `ledgerSigner`; WalletServiceError `DeviceBusy`, `AccountExists`.
   */
  importFromHardwareWallet(options?: HardwareImportOptions): Promise<ServiceAccount>;
  /**
   * Migrates an account and its history from other wallet software. Payments that can still enter the ledger are
   * tracked until they are final. Existing data is left unchanged, so the call is safe to repeat. Once the account has
   * scanned the blocks of `snapshot`, the engine logs whether its balances match.
   */
  takeOver(account: TakenAccount): Promise<ServiceAccount>;
  /**
   * @internal Keeps the deposits that other wallet software has reported out of the feed, unless it already lists them.
   * Call it before their accounts are added.
   */
  omitDeposits(scopes: readonly (SourceScope & { readonly keys: ImportedKeys })[]): Promise<void>;
  /** Removes an account with its addresses and transaction logs. Published deposits stay in the feed. */
  removeAccount(id: string): Promise<void>;
  /**
   * Reports a payment as `pending` instead of `failed` until the result is disposed. An API calls this as soon as it
   * accepts a call that may retry the payment. The payment methods of an account hold their own payments.
   */
  holdPayment(payment: PaymentHold): Disposable;
  /** Returns whether a transaction that was lost in a restore may pay, or have paid, a receipt that has no log. */
  mayBeReplaced(publicKeys: readonly Uint8Array[], tombstone: bigint): Promise<boolean>;
  /** Returns whether a transaction was built with an account's idempotency key, even if the store lacks the payment. */
  hasIdempotencyKey(tx: Tx, accountId: string, key: string): boolean;

  /** The addresses, outputs, transaction logs and deposits of all accounts. */
  readonly reads: WalletReads;
  readonly invoices: InvoiceBook;
  readonly withdrawals: WithdrawalEvents;
  /** Returns an account's statement. @throws WalletServiceError `AccountNotFound`, `NotSynced`, `InvalidArgument` */
  statement(accountId: string, range: StatementRange): Promise<Statement>;
  /**
   * Returns a log's transaction, or undefined if it is not signed yet.
   *
   * @throws WalletServiceError `TransactionLogNotFound`
   */
  transaction(logId: string): Promise<Tx | undefined>;
  /** Read access to all blocks and outputs, regardless of their owner. */
  readonly ledger: LedgerReads;
  /**
   * The engine's network connection, for transactions that a caller builds or supplies. The engine does not track these
   * transactions.
   */
  readonly network: PaymentAccess;
  /**
   * The records that the APIs and guards store, by kind and id. They are encrypted, persisted and backed up with the
   * rest of the store.
   */
  readonly records: Pick<SealedStore, "get" | "update">;
  /** The entries of the guard's audit log. They are encrypted and backed up like `records`. */
  readonly audit: AuditEntries;
  /** Aborts when the engine is about to close. Calls that wait for the ledger must then respond. */
  readonly shutdown?: AbortSignal | undefined;

  /**
   * The cursor at the end of the feed. Resuming from it returns only future deposits. Undefined while the feed is
   * empty.
   */
  readonly lastDepositCursor: DepositCursor | undefined;
  readonly uncertainDepositCount: number;
  /** Resolves when there are deposits after the cursor. @throws the signal's reason; WalletServiceError `UnknownCursor`, `Closed` */
  nextDeposit(after?: DepositCursor, signal?: AbortSignal): Promise<void>;

  /** Calls `listener` synchronously on each change. Returns an unsubscribe function. */
  watch(listener: (event: EngineEvent) => void): () => void;

  /** Changes the store's passphrase. @throws WalletServiceError `WrongPassphrase` */
  changePassphrase(current: string, next: string): Promise<void>;
  /**
   * Persists the current state and stops using the ledger, network and store. Pending payments resume when the engine
   * is reopened.
   */
  close(): Promise<void>;
}

export interface EngineHeights {
  /** The network's last known block count. */
  readonly network: BlockCount;
  /**
   * The block count of the local ledger. If the service syncs through Fog, this is the highest block count that Fog has
   * served to any account.
   */
  readonly local: BlockCount;
  /** The block count of the local ledger including deferred blocks. It is set only while a long sync has such blocks. */
  readonly stored?: BlockCount;
}

export type EngineEvent =
  /** Reports that all synced accounts have scanned `blockCount` blocks. */
  | { readonly type: "blocks"; readonly blockCount: BlockCount }
  | { readonly type: "deposit"; readonly deposit: Deposit }
  | { readonly type: "transactionLog"; readonly log: TransactionLog }
  /** A request to the ledger or a node failed. The engine keeps retrying. */
  | { readonly type: "unreachable"; readonly error: unknown };

/**
 * The keys of an account to import. `mnemonic` corresponds to full-service's key derivation version 2, and
 * `rootEntropy` to version 1.
 */
export type ImportedKeys =
  | { readonly mnemonic: string }
  /** The account's 32-byte root entropy. */
  | { readonly rootEntropy: Uint8Array }
  | { readonly accountKey: AccountKey }
  /** The keys of a view-only account. The service can detect incoming payments, but the spend key is kept elsewhere. */
  | {
      readonly viewAccountKey: ViewAccountKey;
      /**
       * The account's main address. It is required for a Fog account, because a Fog address cannot be derived without
       * the spend key.
       */
      readonly mainAddress?: PublicAddress;
      /** Whether the spend key is on a Ledger device, which then signs the account's payments. Defaults to false. */
      readonly isManagedByHardwareWallet?: boolean;
      /** The account's index on that device. Defaults to 0. */
      readonly deviceAccountIndex?: number;
    };

export interface HardwareImportOptions extends AccountOptions {
  /** The account's index on the device. Defaults to 0. */
  readonly accountIndex?: number | undefined;
  /** When the account was first paid: `new`, `all` or a month such as `2024-03`. An alternative to `firstBlockIndex`. */
  readonly since?: string | undefined;
}

export interface AccountOptions {
  readonly name?: string;
  /**
   * The first block that can contain the account's funds. Defaults to 0 for an import, and to the current block count
   * for a new account.
   */
  readonly firstBlockIndex?: BlockIndex;
  /** Addresses below this index count as assigned. Without it, the account assigns none before its scan. */
  readonly nextSubaddressIndex?: bigint;
  /** Selects caller-named indices, and tracks all subaddresses below this index without assigning them. */
  readonly subaddressIndexLimit?: bigint;
  readonly requireSpendSubaddress?: boolean;
  /**
   * The Fog service to include in the account's addresses. If the service has no ledger, it defaults to the network's
   * for a new account. An import has no default.
   */
  readonly fog?: FogOfAddresses;
}

/** An account that was read from the database of other wallet software. */
export interface TakenAccount {
  /** The id that the other software used, which the account keeps. Defaults to the id of its main address. */
  readonly id?: string;
  readonly keys: ImportedKeys;
  readonly options: AccountOptions;
  /** The comments of the assigned addresses, by subaddress index. */
  readonly comments: ReadonlyMap<bigint, string>;
  readonly transactions: Iterable<TakenTransaction>;
  /** The known key images of a view-only account. */
  readonly keyImages?: Iterable<SyncedTxo>;
  readonly snapshot?: SourceSnapshot | undefined;
}

/** The balances that other wallet software recorded for the outputs in a range of blocks and subaddresses. */
export interface SourceSnapshot {
  /** Names the account or monitor in log messages. */
  readonly label: string;
  /** Changes if the source has more to migrate although the other fields are the same. */
  readonly revision: string;
  readonly firstBlock: BlockIndex;
  /** The number of blocks that the other software had scanned. */
  readonly blockCount: BlockCount;
  /** Inclusive bounds on the subaddress index. */
  readonly firstSubaddress: bigint;
  readonly lastSubaddress: bigint;
  /** The unspent amounts, in smallest units by token id. */
  readonly unspent: ReadonlyMap<bigint, bigint>;
}

export interface TakenTransaction {
  readonly log: Omit<TransactionLog, "values" | "outcome" | "submittedAt" | "finalizedAt" | "failureReason">;
  readonly tx: Tx;
}

/**
 * An account's secrets, which control its funds. If the keys were derived from a mnemonic or from root entropy, the
 * corresponding field is set.
 */
export interface AccountSecrets {
  readonly name: string;
  readonly mnemonic?: string;
  readonly rootEntropy?: Uint8Array;
  /** The full account key, or undefined for a view-only account. */
  readonly accountKey: AccountKey | undefined;
  readonly viewAccountKey: ViewAccountKey;
}

export interface ServiceAccount {
  readonly id: string;
  readonly name: string;
  readonly kind: "full" | "viewOnly";
  /** Whether a Ledger device signs this view-only account's payments. */
  readonly isManagedByHardwareWallet: boolean;
  /** The key derivation version, as in full-service: 1 for root entropy, 2 for a mnemonic. */
  readonly keyDerivationVersion: 1 | 2;
  readonly mainAddress: PublicAddress;
  readonly hasFog: boolean;
  /** Whether every payment must specify the subaddress to spend from. */
  readonly requiresSpendSubaddress: boolean;
  readonly firstBlockIndex: BlockIndex;
  /** The index of the next block to scan. During a rescan, it stays below the ledger's height. */
  readonly nextBlockIndex: BlockIndex;
  /** The index of the next address to assign. */
  readonly nextSubaddressIndex: bigint;
  /** Whether a restore or a payment to an unassigned address has followed the last `setNextSubaddressIndex`. */
  readonly isNextIndexInDoubt: boolean;
  /** The number of caller-named addresses and an index above all of them, or undefined if assignment is sequential. */
  readonly namedAddresses?: { readonly count: number; readonly indexLimit: bigint } | undefined;
  /** Whether the account is rescanning the ledger. */
  readonly isResyncing: boolean;
  /** The blocks in which the service has looked for the account's funds. */
  readonly coverage: Coverage;
  /** Whether the service finds payments to all of the account's addresses. See `SyncStatus.unservedAccountIds`. */
  readonly tracksAllAddresses: boolean;
  /** The number of invoices that the service stopped watching early because the account was full, and has not rechecked. */
  readonly droppedInvoiceCount?: number | undefined;
  /** The progress of the recovery scan, or undefined if none is running. */
  readonly recovery: RecoveryProgress | undefined;

  rename(name: string): Promise<void>;
  requireSpendSubaddress(isRequired: boolean): Promise<void>;
  /** Starts a rescan of the ledger, and resolves without waiting for it to finish. */
  resync(): Promise<void>;
  /**
   * Starts a recovery scan, and resolves without waiting for it to finish. The scan reads the blocks of Fog ledger from
   * the account's first block, or from where the last scan stopped, and finds payments to addresses without Fog. It
   * continues after a restart. If the service already scans every block for the account, the call does nothing.
   *
   * @throws WalletServiceError `InvalidArgument` if the account does not use Fog and the service has no ledger.
   */
  recover(): Promise<void>;
  secrets(): AccountSecrets;

  /**
   * Assigns the next address, or the one at `index`. A call with an index can be repeated, in any order. While the
   * next index is in doubt, every account needs `index`, and a sequential one also assigns the lower indices, whose
   * comments later calls can supply.
   *
   * @throws WalletServiceError `InvalidArgument` if payments to the address might not be found, if the index
   * has another comment, or if the account needs the other kind of assignment; `NotSynced` if the account has yet to scan
   * for payments to its next address.
   */
  assignAddress(comment?: string, index?: bigint): Promise<AssignedAddress>;
  /**
   * Assigns every address below `next`, and lets the account assign sequentially again if that index was in doubt.
   *
   * @throws WalletServiceError `InvalidArgument` if the next index is in doubt and an address from `next` on is
   * assigned, if it is not in doubt and the account uses caller-named indices, or if the service cannot track that many
   * addresses; `AccountFull`.
   */
  setNextSubaddressIndex(next: bigint): Promise<void>;
  /**
   * Tracks past and future payments to these subaddresses without assigning them. If `firstBlockIndex` is earlier than
   * the account's first block, the ledger is rescanned from there. With verified blocks, the background scan does that.
   *
   * @throws WalletServiceError `InvalidArgument` if the range is invalid, or the service cannot search it.
   */
  lookAt(subaddresses: Subaddresses, firstBlockIndex?: BlockIndex): Promise<void>;
  /** Returns whether a subaddress is assigned, was passed to `lookAt`, or is the change subaddress. */
  isTracked(subaddressIndex: bigint): boolean;
  /** Returns whether a subaddress was passed to `lookAt`, as those of a monitor are. */
  isWatched(subaddressIndex: bigint): boolean;
  /**
   * Returns the address at a subaddress index, whether or not that address is assigned.
   *
   * @throws WalletServiceError `InvalidArgument` if the index is not a u64.
   */
  addressAt(subaddressIndex: bigint): PublicAddress;

  /**
   * Returns the balance of every token that the account has ever held, by token id. The cost does not depend on the
   * number of outputs.
   */
  balances(): ReadonlyMap<bigint, TokenBalance>;
  /**
   * The funds on invoice subaddresses by token id, which the recovery phrase may not find. They count until the
   * ledger shows them as spent.
   */
  readonly backupOnlyFunds?: ReadonlyMap<bigint, bigint> | undefined;

  /**
   * Builds and stores a transaction without submitting it. The status of its log is `signed`, or `built` if the
   * account has neither a spend key nor a hardware wallet.
   *
   * @throws SdkError `OutcomeUnknown` if the payment had failed in a restored backup and is in doubt.
   */
  build(order: ServiceOrder): Promise<BuiltTransaction>;
  /** Accepts the signed form of a transaction that this service built. @throws SdkError `ForeignAnswer` */
  acceptSigned(logId: string, tx: Tx): Promise<TransactionLog>;
  /**
   * Submits a built transaction, and resolves when a node has accepted it. Repeating the call never pays twice. If
   * the transaction has already landed, nothing is sent.
   *
   * @throws WalletServiceError `TransactionLogNotFound`, `TransactionFailed`, `TransactionSuperseded`, `InvalidArgument`.
   * The errors of all payment methods have `data.outcome`, which is `unknown` if the payment may be made nevertheless.
   */
  submit(logId: string, options?: SubmitOptions): Promise<TransactionLog>;
  /**
   * Builds and submits a payment. At most one payment is made per idempotency key, even across retries and service
   * instances. Like `build` and `submit`, it returns a log unchanged while `doubt.hadFailedInBackup` is set.
   */
  pay(order: ServiceOrder, options?: SubmitOptions): Promise<TransactionLog>;
  /**
   * Stops a payment and its calls in progress, and resolves when a node has accepted its cancellation. The stop remains
   * if the call fails. Without `isFinal`, an unsent payment is discarded instead, and a failed one gets no cancellation.
   *
   * @throws WalletServiceError `TransactionLogNotFound`, `ViewOnly`; SdkError `FeeTooHigh`, `InvalidPayment` if the
   * transaction has no lock, and any error from `pay`.
   */
  cancel(idempotencyKey: string, options?: CancelOptions): Promise<CancelResult>;
  /** @internal Stores a payment's stop like `cancel`, but sends no cancellation. It ignores an unknown or paid key. */
  stop(idempotencyKey: string): Promise<void>;
  /** @internal Runs a read that precedes a payment. @throws SdkError `UnknownPayment` if `cancel` stops that payment first. */
  unlessStopped<T>(idempotencyKey: string, read: () => Promise<T>): Promise<T>;
  /** Returns whether the payment with an idempotency key may be in the ledger, now or later, even if it has no log. */
  mayLand(idempotencyKey: string): Promise<boolean>;
  /**
   * Merges the account's outputs and pays their value to one address, as `OpenWallet.sweep` does. Returns the log of
   * the payment; each merge has its own log. The output pool and automatic merging are paused during the call.
   *
   * @throws WalletServiceError `ViewOnly`, `SpendSubaddressRequired`, and any error from `pay`.
   */
  sweep(order: SweepOrder, options?: Pick<SubmitOptions, "signal">): Promise<TransactionLog>;
  /**
   * Returns what `sweep` would still pay, and the log of an earlier sweep with the key. It stores, reserves and sends
   * nothing, and throws the same errors as `sweep`, except those of limits and approvals.
   */
  quoteSweep(
    ...args: Parameters<ServiceAccount["sweep"]>
  ): Promise<{ readonly quote: Quote; readonly log: TransactionLog | undefined }>;

  /**
   * Claims a gift code or a legacy transfer code. The account receives the gift's value minus the fee. The call is safe
   * to repeat.
   *
   * @throws SdkError `InvalidGift`, `GiftUnavailable`, and any error from `pay`.
   */
  claimGift(code: string, options?: ClaimOptions): Promise<TransactionLog>;
  /**
   * Syncs the account for a caller that selects the inputs of this order itself.
   *
   * @throws WalletServiceError `NotSynced` if the funds may be insufficient only because the account is behind.
   */
  syncFunds(order: ServiceOrder): Promise<void>;
  /** Stores a transaction that was built outside the engine, and returns its log. Pass the log's id to `submit`. */
  register(transaction: FinishedTransaction): Promise<TransactionLog>;
  /**
   * Returns a log's transaction, together with the transaction's inputs and outputs.
   *
   * @throws WalletServiceError `TransactionLogNotFound`
   */
  describe(logId: string): Promise<BuiltTransaction>;
  /**
   * Returns whether a received output's sender memo was written by the owner of `address`.
   *
   * @throws WalletServiceError `ViewOnly`
   */
  isSenderOf(txo: Txo, address: PublicAddress): boolean;

  /**
   * Returns the outputs whose key images must be supplied by the holder of the spend key. For a full account, the list
   * is empty.
   */
  unsyncedTxos(): readonly UnsyncedTxo[];
  /**
   * Imports key images, which determine whether outputs are spent.
   *
   * @param signerAccountId The account that computed them, if the signer's response names it.
   * @throws SdkError `ForeignAnswer`
   */
  acceptKeyImages(txos: readonly SyncedTxo[], signerAccountId?: Uint8Array): Promise<void>;
  /**
   * Requests the missing key images from the connected Ledger device. If none are missing, the device is not used.
   *
   * @throws The `Device…` errors of the SDK's `ledgerSigner`; WalletServiceError `DeviceBusy`.
   */
  syncWithHardwareWallet(): Promise<void>;
}

/** @internal The blocks and subaddresses that other wallet software has scanned. */
export type SourceScope = Pick<
  SourceSnapshot,
  "firstBlock" | "blockCount" | "firstSubaddress" | "lastSubaddress"
>;
