import { setImmediate } from "node:timers/promises";
import { AccountKey, generateMnemonic, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Clock, pause, TaskQueue } from "@mobilecoin-ts/runtime";
import { type FogAccess, type LedgerAccess, type NetworkState, SdkError } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { AccountContext, AccountWallet } from "./accounts/account-wallet.ts";
import { isInvisibleToFog, requireNewKeys, requireVisibleToFog } from "./accounts/admission.ts";
import { AssignedAddresses } from "./accounts/assigned-addresses.ts";
import { AutoMerging, type MergingLimits } from "./accounts/auto-merging.ts";
import { ManagedAccount, type ManagedAccountContext } from "./accounts/managed-account.ts";
import { accountIdOf } from "./accounts/txo-id.ts";
import { TxoIds } from "./accounts/txo-ids.ts";
import { createdTxo, receivedTxo } from "./accounts/txo-views.ts";
import { DepositCollector } from "./deposits/deposit-collector.ts";
import { DepositFeed } from "./deposits/deposit-feed.ts";
import type { DepositRecord } from "./deposits/deposit-record.ts";
import { listUncertain } from "./deposits/uncertain-deposits.ts";
import type {
  AccountOptions,
  AssignedAddress,
  Deposit,
  DepositCursor,
  EngineEvent,
  EngineHeights,
  ImportedKeys,
  LogFilter,
  SyncStatus,
  TakenAccount,
  TransactionLog,
  Txo,
  UncertainDeposit,
  WalletEngine,
} from "./engine.ts";
import { WalletServiceError } from "./error.ts";
import type { HardwareWallet } from "./hardware-wallet.ts";
import { type ChainGuard, type ChainProblem, otherStore } from "./ledger/chain-guard.ts";
import type { LedgerReads } from "./ledger-reads.ts";
import type { LogRecord } from "./logs/log-record.ts";
import { migratedLog } from "./logs/migrated-log.ts";
import { required, TransactionLogs, transactionLogOf } from "./logs/transaction-logs.ts";
import {
  type AccountKeys,
  type AccountRecord,
  accountRecordCodec,
  keysOf,
  storedKeys,
} from "./store/account-record.ts";
import { type EngineRecords, PagedTable } from "./store/paged-table.ts";
import { SyncMonitor } from "./sync-monitor.ts";

/**
 * The number of addresses that full-service assigns to a new account: the main address and the legacy change address.
 */
const FIRST_ASSIGNED = 2n;

/** The interval between queries of the network's fees and height, in milliseconds. */
const STATE_INTERVAL_MS = 2_000;

/** The number of blocks by which a healthy Fog service can lag behind consensus on a busy network. */
const USUAL_FOG_LAG = 2n;

/**
 * How an account was added. A `migrated` account comes from other wallet software, whose database may contain two
 * accounts with the same keys.
 */
type AccountOrigin = "created" | "imported" | "migrated";

export interface OpenedEngineOptions {
  readonly records: EngineRecords;
  readonly network: LedgerAccess | FogAccess;
  readonly ledger: LedgerReads;
  /** The guard of a service that has both a local ledger and a network. */
  readonly chainGuard: ChainGuard | undefined;
  readonly openWallet: AccountContext["openWallet"];
  readonly hardwareWallet: HardwareWallet;
  readonly clock: Clock;
  /** The interval between checks for new blocks, in milliseconds. */
  readonly pollInterval: number;
  readonly merging: MergingLimits;
  readonly isStalled: () => boolean;
  readonly changePassphrase: (current: string, next: string) => Promise<void>;
}

/** The engine implementation that `openEngine` returns. */
export class OpenedEngine implements WalletEngine {
  readonly #options: OpenedEngineOptions;
  readonly #table: PagedTable<AccountRecord>;
  readonly #logs: TransactionLogs;
  readonly #ids = new TxoIds();
  /** The accounts, keyed by their position in the account table. */
  readonly #accounts = new Map<number, ManagedAccount>();
  readonly #feed: DepositFeed;
  readonly #collector: DepositCollector;
  readonly #merging: AutoMerging;
  readonly #monitor: SyncMonitor;
  readonly #listeners = new Set<(event: EngineEvent) => void>();
  readonly #syncing = new Set<ManagedAccount>();
  /** The wallets whose last sync found that their stored state is from a different ledger. */
  readonly #mismatched = new Set<AccountWallet>();
  /** Serializes the addition and removal of accounts. */
  readonly #changes = new TaskQueue();
  readonly #closing = new AbortController();
  #work: Promise<unknown> = Promise.resolve();
  #state: NetworkState | undefined;
  #local = 0n;
  #publishedBlockCount = 0n;
  #late: Promise<void> | undefined;

  private constructor(
    options: OpenedEngineOptions,
    table: PagedTable<AccountRecord>,
    logs: TransactionLogs,
    deposits: PagedTable<DepositRecord>,
  ) {
    this.#options = options;
    this.#table = table;
    this.#logs = logs;
    this.#feed = new DepositFeed(deposits, {
      commentOf: ({ accountId, subaddressIndex }) =>
        this.accounts.find(({ id }) => id === accountId)?.assigned.commentOf(subaddressIndex) ?? "",
      isSynced: () => this.syncStatus.isSynced,
    });
    this.#collector = new DepositCollector(this.#feed);
    this.#monitor = new SyncMonitor(options.clock);
    this.#merging = new AutoMerging(options.merging, logs);
  }

  static async open(options: OpenedEngineOptions): Promise<OpenedEngine> {
    const { records } = options;
    const table = await PagedTable.open(records, "accounts", accountRecordCodec);
    const logs = await TransactionLogs.open(records);
    const deposits = await DepositFeed.load(records);
    await options.chainGuard?.start(deposits.rows);
    const engine = new OpenedEngine(options, table, logs, deposits);
    try {
      for (const [position, record] of table.rows.entries()) {
        if (record !== undefined) await engine.#open(record, position);
      }
    } catch (error) {
      await engine.close();
      throw error;
    }
    engine.#work = Promise.all([engine.#followNetwork(), engine.#followLedger()]);
    return engine;
  }

  get heights(): EngineHeights {
    const network: bigint = this.#monitor.networkBlockCount;
    const known = network > this.#local ? network : this.#local;
    if (!this.#isOverFog || this.#accounts.size === 0) return { local: this.#local, network: known };
    // Over Fog, `#local` is the consensus height. Only the accounts' progress shows how many blocks Fog itself has
    // served.
    let served = 0n;
    for (const { scannedBlockCount } of this.#accounts.values())
      if (scannedBlockCount > served) served = scannedBlockCount;
    return { local: served < known ? served : known, network: known };
  }

  get syncStatus(): SyncStatus {
    const unserved = this.#isOverFog ? this.accounts.filter(isInvisibleToFog) : [];
    return { ...this.#updateSyncStatus(), unservedAccountIds: unserved.map(({ id }) => id) };
  }

  async networkState(): Promise<NetworkState> {
    this.#state = await this.#options.network.networkState();
    this.#monitor.noteResponse(this.#state.blockCount);
    return this.#state;
  }

  get accounts(): readonly ManagedAccount[] {
    return [...this.#accounts.values()];
  }

  account(id: string): ManagedAccount {
    const account = this.accounts.find((one) => one.id === id);
    if (account !== undefined) return account;
    throw new WalletServiceError("AccountNotFound", "no account has this id", { data: { id } });
  }

  async createAccount(options: AccountOptions = {}): Promise<ManagedAccount> {
    const firstBlockIndex = await this.#readHeight();
    return this.#add({ mnemonic: generateMnemonic() }, { firstBlockIndex, ...options }, "created");
  }

  importAccount(keys: ImportedKeys, options: AccountOptions = {}): Promise<ManagedAccount> {
    return this.#add(keys, options, "imported");
  }

  async importFromHardwareWallet(options: AccountOptions = {}): Promise<ManagedAccount> {
    const keys = await this.#options.hardwareWallet.readAccount(options.fog);
    return this.importAccount({ ...keys, isManagedByHardwareWallet: true }, options);
  }

  async takeOver({ keys, options, comments, transactions }: TakenAccount): Promise<ManagedAccount> {
    const record = newRecord(keys, options, false);
    const { mainAddress } = record;
    const owner = { id: accountIdOf(mainAddress), keys: keysOf(record), mainAddress };
    if (this.#isOverFog) requireVisibleToFog(owner);
    const logs: LogRecord[] = [];
    const open: { readonly log: LogRecord; readonly tx: Tx }[] = [];
    for (const { log: source, tx } of transactions) {
      const log = migratedLog(owner, { log: source, tx });
      logs.push(log);
      if (log.status === "pending" || log.status === "signed") open.push({ log, tx });
    }
    const added = await this.#logs.addNew(logs);
    const known = this.accounts.find(({ id }) => id === owner.id);
    const account = known ?? (await this.#add(keys, options, "migrated"));
    await account.assigned.takeOver(comments);
    account.opened.lookAt({ from: 0n, to: account.assigned.next });
    await account.opened.takeOver(open, known === undefined ? [] : added);
    return account;
  }

  removeAccount(id: string): Promise<void> {
    return this.#changes.run(async () => {
      const account = this.account(id);
      const position = this.#positionOf(account);
      this.#accounts.delete(position);
      this.#table.set(position, undefined);
      await this.#table.flush();
      await account.opened.close();
      await account.assigned.clear();
      await this.#logs.remove(id);
    });
  }

  findAddress(address: PublicAddress): AssignedAddress | undefined {
    for (const { assigned } of this.#accounts.values()) {
      const index = assigned.indexOf(address.spendPublicKey);
      if (index !== undefined) return assigned.at(index);
    }
    return undefined;
  }

  txo(by: { readonly id: string } | { readonly publicKey: Uint8Array }): Txo {
    this.#requireChain();
    const publicKey = "publicKey" in by ? by.publicKey : this.#publicKeyOf(by.id);
    const created = this.#logs.made(bytesToHex(publicKey));
    for (const account of this.#accounts.values()) {
      const txo = account.opened.txos.find(publicKey);
      if (txo !== undefined) return receivedTxo(account, txo, created);
    }
    if (created !== undefined) return createdTxo(created);
    throw noTxo(bytesToHex(publicKey));
  }

  transactionLog(id: string): TransactionLog {
    return transactionLogOf(required(this.#logs.find(id), id));
  }

  transactionLogs(filter: LogFilter = {}): readonly TransactionLog[] {
    return this.#logs.list(filter).map(transactionLogOf);
  }

  async transaction(logId: string): Promise<Tx | undefined> {
    const { accountId, idempotencyKey } = required(this.#logs.find(logId), logId);
    const built = await this.account(accountId).opened.wallet.transaction(idempotencyKey);
    return built !== undefined && "tx" in built ? built.tx : undefined;
  }

  get ledger(): LedgerReads {
    return this.#options.ledger;
  }

  get network(): LedgerAccess | FogAccess {
    return this.#options.network;
  }

  get records(): EngineRecords {
    return this.#options.records;
  }

  deposits(after?: DepositCursor, limit?: number): readonly Deposit[] {
    return this.#chainProblem === undefined ? this.#feed.list(after, limit) : [];
  }

  get lastDepositCursor(): DepositCursor | undefined {
    return this.#feed.lastCursor;
  }

  uncertainDeposits(after?: string, limit = 100): readonly UncertainDeposit[] {
    return this.#chainProblem === undefined ? listUncertain(this.accounts, this.#feed, after, limit) : [];
  }

  get uncertainDepositCount(): number {
    return this.accounts.reduce((count, { opened }) => count + opened.deposits.uncertain.size, 0);
  }

  async nextDeposit(after?: DepositCursor, signal?: AbortSignal): Promise<void> {
    while (this.#chainProblem !== undefined) {
      if (this.#closing.signal.aborted) throw shuttingDown();
      await this.#options.clock.sleep(this.#options.pollInterval, signal);
    }
    return this.#feed.next(after, signal);
  }

  watch(listener: (event: EngineEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  changePassphrase(current: string, next: string): Promise<void> {
    return this.#options.changePassphrase(current, next);
  }

  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort();
    this.#feed.close();
    this.#ids.close();
    await this.#options.hardwareWallet.close();
    await this.#changes.run(async () => {});
    await Promise.all(this.accounts.map(({ opened }) => opened.close()));
    await this.#work;
    await this.#late;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #isOverFog(): boolean {
    return "openAccount" in this.#options.network;
  }

  /** The reason why the stored funds may not be the network's, if there is one. */
  get #chainProblem(): ChainProblem | undefined {
    const problem = this.#options.chainGuard?.problem;
    if (problem !== undefined || this.#mismatched.size === 0) return problem;
    const account = this.accounts.find(({ opened }) => this.#mismatched.has(opened));
    return account && otherStore("an account's stored outputs do not match the ledger");
  }

  #requireChain(): void {
    const problem = this.#chainProblem;
    if (problem !== undefined) throw problem;
  }

  #updateSyncStatus() {
    const { accounts, heights } = this;
    const hasBacklog =
      this.#collector.hasBacklog(accounts) || accounts.some(({ opened }) => opened.needsSync);
    const problem = this.#chainProblem;
    const isStalled = problem !== undefined || this.#options.isStalled();
    const status = this.#monitor.update({ heights, accounts, hasBacklog, isStalled });
    if (problem?.code !== "LedgerMismatch") return status;
    return { ...status, state: "ledgerMismatch" as const, mismatch: problem.message };
  }

  #add(imported: ImportedKeys, options: AccountOptions, origin: AccountOrigin): Promise<ManagedAccount> {
    return this.#changes.run(async () => {
      if (this.#closing.signal.aborted) throw shuttingDown();
      const isNew = origin === "created";
      const record = newRecord(imported, options, isNew);
      const { mainAddress } = record;
      const owner = { id: accountIdOf(mainAddress), keys: keysOf(record), mainAddress };
      const others = this.accounts.filter(({ id }) => origin !== "migrated" || id === owner.id);
      requireNewKeys(owner, others);
      if (this.#isOverFog) requireVisibleToFog(owner);
      const position = this.#table.add(record);
      try {
        // Persist the record before opening the account, because a new account's keys exist nowhere else.
        await this.#table.flush();
        // Rescan unless the account is new. If the account was removed earlier, its synced state is still stored, and
        // that state may start at a later block.
        return await this.#open(record, position, options.nextSubaddressIndex, !isNew);
      } catch (error) {
        // Remove the record, because an account that cannot be opened would prevent the service from restarting.
        this.#table.set(position, undefined);
        await this.#table.flush();
        await (await AssignedAddresses.open(this.#options.records, owner)).clear();
        throw error;
      }
    });
  }

  async #open(
    record: AccountRecord,
    position: number,
    next = FIRST_ASSIGNED,
    rescans = false,
  ): Promise<ManagedAccount> {
    const account = await ManagedAccount.open(record, this.#context(), next, rescans);
    this.#accounts.set(position, account);
    return account;
  }

  #context(): ManagedAccountContext {
    const { records, openWallet, hardwareWallet } = this.#options;
    return {
      openWallet: (options) => openWallet({ ...options, knownBlockCount: () => this.heights.network }),
      hardwareWallet,
      logs: this.#logs,
      ledger: this.ledger,
      heights: () => this.heights,
      requireChain: () => this.#requireChain(),
      fees: () => this.#state?.minimumFees ?? new Map(),
      publicKeyOf: (txoId) => this.#publicKeyOf(txoId),
      openAddresses: (owner) => AssignedAddresses.open(records, owner),
      onTxo: (txo) => this.#ids.add(txo),
      onLog: (log) => this.#emit({ type: "transactionLog", log }),
      onFailure: (error) => this.#reportFailure(error),
      save: async (account) => {
        this.#table.set(this.#positionOf(account), account.record);
        await this.#table.flush();
      },
    };
  }

  #positionOf(account: ManagedAccount): number {
    for (const [position, one] of this.#accounts) if (one === account) return position;
    throw new WalletServiceError("AccountNotFound", "the account was removed", { data: { id: account.id } });
  }

  #publicKeyOf(id: string): Uint8Array {
    const publicKey = this.#ids.find(id) ?? this.#logs.made(id)?.output.txOut.publicKey;
    if (publicKey === undefined) throw noTxo(id);
    return publicKey;
  }

  #emit(event: EngineEvent): void {
    for (const listener of this.#listeners) listener(event);
  }

  #reportFailure(error: unknown): void {
    if (!this.#closing.signal.aborted) this.#emit({ type: "unreachable", error });
  }

  /** Polls the network state until the engine closes. */
  async #followNetwork(): Promise<void> {
    const { signal } = this.#closing;
    while (!signal.aborted) {
      await this.networkState().catch((error) => this.#reportFailure(error));
      await pause(this.#options.clock, STATE_INTERVAL_MS, signal);
    }
  }

  /** Returns the number of blocks that are available to scan. */
  async #readHeight(): Promise<bigint> {
    const { network } = this.#options;
    const known = "heights" in network ? await network.heights?.() : undefined;
    return (known ?? (await network.networkState())).blockCount + 0n;
  }

  /** Syncs the accounts as new blocks arrive, until the engine closes. */
  async #followLedger(): Promise<void> {
    const { signal } = this.#closing;
    const { pollInterval, clock } = this.#options;
    while (!signal.aborted) {
      try {
        this.#local = await this.#readHeight();
        for (const account of this.#accounts.values()) {
          const { blockCount, needsSync } = account.opened;
          if (blockCount < this.#local || needsSync || !account.isInStep) void this.#sync(account);
        }
        await this.#publishProgress();
      } catch (error) {
        this.#reportFailure(error);
      }
      this.#updateSyncStatus();
      await pause(clock, pollInterval, signal);
    }
    while (this.#syncing.size > 0) await pause(clock, 1);
  }

  async #sync(account: ManagedAccount): Promise<void> {
    if (this.#syncing.has(account)) return;
    this.#syncing.add(account);
    const { opened } = account;
    try {
      await opened.sync();
      this.#mismatched.delete(opened);
      const tolerance = this.#isOverFog ? USUAL_FOG_LAG : 0n;
      if (account.opened.blockCount + tolerance >= this.#local) await account.markCaughtUp();
      await this.#publishProgress();
      this.#merging.run(account, this.#closing.signal).catch((error) => this.#reportFailure(error));
    } catch (error) {
      if (error instanceof SdkError && error.is("StoredState")) this.#mismatched.add(opened);
      this.#reportFailure(error);
    } finally {
      this.#syncing.delete(account);
    }
  }

  async #publishDeposits(): Promise<void> {
    const deposits = await this.#collector.collect(this.accounts, this.#publishedBlockCount);
    for (const deposit of deposits) this.#emit({ type: "deposit", deposit });
  }

  /** Publishes deposits from earlier blocks in batches, so that they do not delay newer deposits. */
  async #publishLateDeposits(): Promise<void> {
    while (this.#collector.hasLate && !this.#closing.signal.aborted) {
      await this.#publishDeposits().catch((error) => this.#reportFailure(error));
      await setImmediate();
    }
  }

  /** Publishes new deposits, and reports the block count that all synced accounts have reached. */
  async #publishProgress(): Promise<void> {
    this.#requireChain();
    const { accounts } = this;
    await this.#publishDeposits();
    this.#late ??= this.#publishLateDeposits().finally(() => {
      this.#late = undefined;
    });
    let blockCount = this.#local;
    for (const { isInStep, nextBlockIndex } of accounts) {
      if (isInStep && nextBlockIndex < blockCount) blockCount = nextBlockIndex;
    }
    if (blockCount <= this.#publishedBlockCount) return;
    this.#publishedBlockCount = blockCount;
    this.#emit({ type: "blocks", blockCount });
  }
}

function shuttingDown(): WalletServiceError {
  return new WalletServiceError("Closed", "the wallet service is shutting down");
}

function noTxo(id: string): WalletServiceError {
  return new WalletServiceError("TxoNotFound", "no account has an output with this id", { data: { id } });
}

function newRecord(imported: ImportedKeys, options: AccountOptions, isNew: boolean): AccountRecord {
  const { name = "", firstBlockIndex = 0n, requireSpendSubaddress = false, fog } = options;
  const keys = importedKeys(imported, fog);
  return {
    name,
    ...storedKeys(keys),
    mnemonic: "mnemonic" in imported ? imported.mnemonic : undefined,
    rootEntropy: "rootEntropy" in imported ? imported.rootEntropy : undefined,
    mainAddress: ("mainAddress" in imported && imported.mainAddress) || keys.defaultSubaddress,
    firstBlockIndex: firstBlockIndex + 0n,
    requiresSpendSubaddress: requireSpendSubaddress,
    lookedAt: [],
    isResyncing: false,
    isInStep: isNew,
    isImported: !isNew,
    isManagedByHardwareWallet: "viewAccountKey" in imported && imported.isManagedByHardwareWallet === true,
  };
}

/** Converts imported keys to an account's keys. @throws AccountError if the keys are invalid. */
function importedKeys(imported: ImportedKeys, fog: AccountOptions["fog"]): AccountKeys {
  if ("mnemonic" in imported) return AccountKey.fromMnemonic(imported.mnemonic, 0, fog);
  if ("rootEntropy" in imported) return AccountKey.fromRootEntropy(imported.rootEntropy, fog);
  return "accountKey" in imported ? imported.accountKey : imported.viewAccountKey;
}
