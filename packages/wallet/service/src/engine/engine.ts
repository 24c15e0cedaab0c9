import type { AccountKey, PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import type {
  FogOfAddresses,
  NetworkState,
  PaymentAccess,
  SealedStore,
  Subaddresses,
} from "@mobilecoin-ts/sdk";
import type { BlockCount, BlockIndex, Tx } from "@mobilecoin-ts/transaction";
import type { SyncedTxo, UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type { LedgerReads } from "./ledger-reads.ts";
import type { Deposit, DepositCursor, UncertainDeposit } from "./types/deposits.ts";
import type { Page } from "./types/page.ts";
import type {
  BuiltTransaction,
  ClaimOptions,
  FinishedTransaction,
  LogFilter,
  Outflow,
  ServiceOrder,
  SubmitOptions,
  TransactionLog,
} from "./types/payments.ts";
import type { SyncStatus } from "./types/sync.ts";
import type { TokenBalance, Txo, TxoFilter } from "./types/txos.ts";

export type * from "./types/deposits.ts";
export type * from "./types/page.ts";
export type * from "./types/payments.ts";
export type * from "./types/sync.ts";
export type * from "./types/txos.ts";

/**
 * What the APIs of the wallet service stand on: many accounts, over one ledger and one store. Reads answer at once from memory, true
 * at the blocks that were read last. Ids are full-service's, in hex; amounts are in smallest units.
 *
 * All calls throw `WalletServiceError`s, and what pays throws `SdkError`s as `OpenWallet.pay` does.
 */
export interface WalletEngine extends AsyncDisposable {
  readonly heights: EngineHeights;
  /** Whether balances and the deposit feed are current. */
  readonly syncStatus: SyncStatus;
  /** Fees, block version and size of the ledger, as of now. @throws SdkError `NodeUnavailable` */
  networkState(): Promise<NetworkState>;

  /** In the order in which they came. */
  readonly accounts: readonly ServiceAccount[];
  /** @throws WalletServiceError `AccountNotFound` */
  account(id: string): ServiceAccount;
  /** Of new words. */
  createAccount(options?: AccountOptions): Promise<ServiceAccount>;
  /**
   * Imports an account, and scans the ledger from its first block.
   *
   * @throws WalletServiceError `AccountExists` if an account has the same keys, whatever its Fog settings or kind;
   * `InvalidArgument` for an account without Fog on a service without a ledger; AccountError for invalid keys
   */
  importAccount(keys: ImportedKeys, options?: AccountOptions): Promise<ServiceAccount>;
  /**
   * Takes an account over from another wallet program, with its past: payments that may still be made are followed to their end. What is
   * here already stays as it is, so that it can be done again.
   */
  takeOver(account: TakenAccount): Promise<ServiceAccount>;
  /** Forgets an account, its addresses and its transaction logs. Deposits that were told stay in the feed. */
  removeAccount(id: string): Promise<void>;
  /** Whose address it is, of all that were assigned. */
  findAddress(address: PublicAddress): AssignedAddress | undefined;

  /** @throws WalletServiceError `TxoNotFound` */
  txo(by: { readonly id: string } | { readonly publicKey: Uint8Array }): Txo;
  /** @throws WalletServiceError `TransactionLogNotFound` */
  transactionLog(id: string): TransactionLog;
  /** The last submitted first, those that were not submitted last. */
  transactionLogs(filter?: LogFilter): readonly TransactionLog[];
  /** The transaction of a log; undefined while its signature is awaited. @throws WalletServiceError `TransactionLogNotFound` */
  transaction(logId: string): Promise<Tx | undefined>;
  /** Blocks and outputs, whosoever they are. */
  readonly ledger: LedgerReads;
  /** What the engine pays over: for transactions that a caller builds or brings. It knows nothing of those. */
  readonly network: PaymentAccess;
  /** What the APIs and guards keep in the engine's store, by kind and id: as encrypted, backed up and durable as the rest. */
  readonly records: Pick<SealedStore, "get" | "update">;

  /**
   * Returns the deposits that the reader of a cursor has not received. docs/wallet-service/deposits.md defines a deposit.
   * They are in ledger order, except that deposits that are found late are appended.
   *
   * @param after The cursor of the last deposit that was processed. Defaults to the start of the feed.
   * @throws WalletServiceError `UnknownCursor` if deposits would be skipped or repeated. `data.recovery` is `wait` while the
   * service is catching up, and `redeliver` afterwards.
   */
  deposits(after?: DepositCursor, limit?: number): readonly Deposit[];
  /** The cursor after which only future deposits follow; undefined while the feed is empty. */
  readonly lastDepositCursor: DepositCursor | undefined;
  /**
   * Returns the outputs that may be either deposits or change, in ledger order. One that turns out to be a deposit moves to
   * the feed.
   *
   * @throws WalletServiceError `UnknownCursor`
   */
  uncertainDeposits(after?: string, limit?: number): readonly UncertainDeposit[];
  readonly uncertainDepositCount: number;
  /** Resolves when there are deposits after the cursor. @throws the signal's reason; WalletServiceError `UnknownCursor`, `Closed` */
  nextDeposit(after?: DepositCursor, signal?: AbortSignal): Promise<void>;

  /** Calls `listener` at each change, at once; gives what ends that. */
  watch(listener: (event: EngineEvent) => void): () => void;

  /** Has another passphrase open the store from now on. @throws WalletServiceError `WrongPassphrase` */
  changePassphrase(current: string, next: string): Promise<void>;
  /** Stores what is known, and lets go of ledger, network and store. Payments go on when the engine is opened again. */
  close(): Promise<void>;
}

export interface EngineHeights {
  /** What nodes have, as far as is known. */
  readonly network: BlockCount;
  /** The block count of the local ledger. Over Fog, the highest block count that Fog has served to an account. */
  readonly local: BlockCount;
}

export type EngineEvent =
  /** All accounts know this many blocks. */
  | { readonly type: "blocks"; readonly blockCount: BlockCount }
  | { readonly type: "deposit"; readonly deposit: Deposit }
  | { readonly type: "transactionLog"; readonly log: TransactionLog }
  /** The ledger or a node could not be asked; the engine goes on trying. */
  | { readonly type: "unreachable"; readonly error: unknown };

/** `mnemonic` and `rootEntropy` are the two ways in which full-service makes keys (versions 2 and 1). */
export type ImportedKeys =
  | { readonly mnemonic: string }
  /** 32 bytes. */
  | { readonly rootEntropy: Uint8Array }
  | { readonly accountKey: AccountKey }
  /** Finds what the account receives; its spend key stays elsewhere. */
  | {
      readonly viewAccountKey: ViewAccountKey;
      /** Needed where the account has Fog, whose part of the address takes the spend key. */
      readonly mainAddress?: PublicAddress;
    };

export interface AccountOptions {
  readonly name?: string;
  /** The first block that may hold money of the account; 0 unless given, and the newest for a new one. */
  readonly firstBlockIndex?: BlockIndex;
  /** Addresses below it count as assigned; 2 unless given. */
  readonly nextSubaddressIndex?: bigint;
  readonly requireSpendSubaddress?: boolean;
  /** The Fog that the account's addresses name. */
  readonly fog?: FogOfAddresses;
}

/** An account as another program has left it. */
export interface TakenAccount {
  readonly keys: ImportedKeys;
  readonly options: AccountOptions;
  /** Of addresses that were assigned, by subaddress index. */
  readonly comments: ReadonlyMap<bigint, string>;
  readonly transactions: Iterable<TakenTransaction>;
}

export interface TakenTransaction {
  readonly log: Omit<TransactionLog, "values">;
  readonly tx: Tx;
}

/** As secret as money. `mnemonic` or `rootEntropy` where the account came from either. */
export interface AccountSecrets {
  readonly name: string;
  readonly mnemonic?: string;
  readonly rootEntropy?: Uint8Array;
  /** Undefined where there are view keys only. */
  readonly accountKey: AccountKey | undefined;
  readonly viewAccountKey: ViewAccountKey;
}

export interface ServiceAccount {
  readonly id: string;
  readonly name: string;
  readonly kind: "full" | "viewOnly";
  /** How full-service would have made the keys: 1 from root entropy, 2 from words. */
  readonly keyDerivationVersion: 1 | 2;
  readonly mainAddress: PublicAddress;
  readonly hasFog: boolean;
  /** Whether payments have to name the subaddress that they are made from. */
  readonly requiresSpendSubaddress: boolean;
  readonly firstBlockIndex: BlockIndex;
  /** The next block to be read for the account. */
  readonly nextBlockIndex: BlockIndex;
  /** Of the address to be assigned next. */
  readonly nextSubaddressIndex: bigint;
  /** Whether the ledger is being read anew for the account. */
  readonly isResyncing: boolean;

  rename(name: string): Promise<void>;
  requireSpendSubaddress(isRequired: boolean): Promise<void>;
  /** Reads the ledger anew; resolves when that has begun. */
  resync(): Promise<void>;
  secrets(): AccountSecrets;

  assignAddress(comment?: string): Promise<AssignedAddress>;
  /**
   * Finds what was and will be paid to these subaddresses too, without assigning them; from `firstBlockIndex` on, for which the
   * ledger is read anew where it was read from a later block.
   */
  lookAt(subaddresses: Subaddresses, firstBlockIndex?: BlockIndex): Promise<void>;
  /** Returns whether a subaddress is assigned, was passed to `lookAt`, or is the change subaddress. */
  isTracked(subaddressIndex: bigint): boolean;
  /** Any address, assigned or not. @throws WalletServiceError `InvalidArgument` for an index that is no u64 */
  addressAt(subaddressIndex: bigint): PublicAddress;
  /** @throws WalletServiceError `AddressNotFound` */
  assignedAddress(subaddressIndex: bigint): AssignedAddress;
  /** By index, the change address last. */
  addresses(page?: Page): readonly AssignedAddress[];

  /** By token id, of all tokens that the account ever had. Takes as long however many outputs there are. */
  balances(): ReadonlyMap<bigint, TokenBalance>;
  balancesOf(subaddressIndex: bigint): ReadonlyMap<bigint, TokenBalance>;
  /** In the order of the ledger; those that no block holds yet last. */
  txos(filter?: TxoFilter): readonly Txo[];

  /** Builds a transaction and stores it: its log is `signed`, or `built` where the spend key is elsewhere. Nothing of it leaves. */
  build(order: ServiceOrder): Promise<BuiltTransaction>;
  /** Takes what a signer made of a transaction that was built here. @throws SdkError `ForeignAnswer` */
  acceptSigned(logId: string, tx: Tx): Promise<TransactionLog>;
  /**
   * Sends a transaction that was built; resolves when a node has accepted it. As often as one likes, it is made once.
   *
   * @throws WalletServiceError `TransactionLogNotFound`, `TransactionFailed`
   */
  submit(logId: string, options?: SubmitOptions): Promise<TransactionLog>;
  /** Builds and sends; with an idempotency key it is paid once, however often and wherever it is called. */
  pay(order: ServiceOrder, options?: SubmitOptions): Promise<TransactionLog>;

  /**
   * Takes the money of a gift code, less the fee; old transfer codes too. As often as one likes, it is taken once.
   *
   * @throws SdkError `InvalidGift`, `GiftUnavailable`, and as `pay`
   */
  claimGift(code: string, options?: ClaimOptions): Promise<TransactionLog>;
  /** Stores a transaction that was built outside the engine, and returns its log, which `submit` takes. */
  register(transaction: FinishedTransaction): Promise<TransactionLog>;
  /** Returns the transaction of a log with its inputs and outputs. @throws WalletServiceError `TransactionLogNotFound` */
  describe(logId: string): Promise<BuiltTransaction>;
  /** Returns what the transaction of a log takes out of the account. @throws WalletServiceError `TransactionLogNotFound` */
  outflowOf(logId: string): Outflow;
  /** Returns whether the owner of an address wrote the sender memo of a received output. @throws WalletServiceError `ViewOnly` */
  isSenderOf(txo: Txo, address: PublicAddress): boolean;

  /** Outputs whose key images are with whoever has the spend key; none for a full account. */
  unsyncedTxos(): readonly UnsyncedTxo[];
  /** Takes the key images, by which outputs count as unspent or spent. @throws SdkError `ForeignAnswer` */
  acceptKeyImages(txos: readonly SyncedTxo[]): Promise<void>;
}

export interface AssignedAddress {
  readonly accountId: string;
  readonly address: PublicAddress;
  readonly subaddressIndex: bigint;
  readonly comment: string;
}
