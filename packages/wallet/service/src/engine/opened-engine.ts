import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import {
  type FogAccess,
  hasIdempotencyKey,
  type LedgerAccess,
  type NetworkState,
  type OpenWallet,
  type OpenWalletOptions,
  planScan,
  type Store,
} from "@mobilecoin-ts/sdk";
import { findReplacementRange, type Statement, type StatementRange } from "@mobilecoin-ts/sdk/internal";
import type { Logger } from "@mobilecoin-ts/service";
import type { Tx } from "@mobilecoin-ts/transaction";
import type {
  AccountOptions,
  AuditEntries,
  DepositCursor,
  EngineEvent,
  EngineHeights,
  HardwareImportOptions,
  ImportedKeys,
  PaymentHold,
  SyncStatus,
  TakenAccount,
  WalletEngine,
  WalletReads,
} from "../model/engine.ts";
import { WalletServiceError } from "../model/error.ts";
import type { LedgerReads } from "../model/ledger-reads.ts";
import { type AccountKeys, type AccountRecord, keysOf, storedKeys } from "../model/records/account-record.ts";
import { accountIdOf } from "../model/txo-id.ts";
import { openAuditEntries } from "../storage/audit-entries.ts";
import { type Connection, read, stream } from "../storage/database/program.ts";
import type { EngineRecords } from "../storage/stored-value.ts";
import type { Tables } from "../storage/tables.ts";
import { requireIndexLimit, requireNewKeys, requireVisibleToFog } from "./accounts/admission.ts";
import { AdmittedAccounts } from "./accounts/admitted-accounts.ts";
import { AutoMerging, type MergingLimits } from "./accounts/auto-merging.ts";
import { type InvoiceMoveLimits, InvoiceMoves } from "./accounts/invoice-moves.ts";
import { ManagedAccount, type ManagedAccountContext } from "./accounts/managed-account.ts";
import { OutputPool, type PoolSizes } from "./accounts/output-pool.ts";
import { openAccountStatement } from "./accounts/statement.ts";
import { TrackedSubaddresses } from "./accounts/tracked-subaddresses.ts";
import { BlockFollower, type FollowerOptions } from "./block-follower.ts";
import { DepositFeed } from "./deposits/deposit-feed.ts";
import type { DepositTimes } from "./deposits/deposit-times.ts";
import { EarlierDeposits } from "./deposits/earlier-deposits.ts";
import { removeRows, type Update } from "./indexing/account-index.ts";
import { TableWriter } from "./indexing/table-writer.ts";
import { hashTotals } from "./indexing/totals.ts";
import { StoredInvoices } from "./invoices/stored-invoices.ts";
import { adoptVerifiedBlocks } from "./ledger/adoption.ts";
import { findStartingBlock, listValues } from "./ledger/starting-block.ts";
import { BalanceChecks } from "./migration/balance-checks.ts";
import { migrateAccount } from "./migration/migrate-account.ts";
import { storeOutcomes } from "./payments/removed-payments.ts";
import { accountNotFound, logNotFound, Queries } from "./views/queries.ts";
import { createReads, readCurrent } from "./views/reads.ts";
import type { AccountContext } from "./wallet/account-wallet.ts";
import { FailureFinality } from "./wallet/failure-finality.ts";
import { findTransaction } from "./wallet/find-transaction.ts";
import type { HardwareWallet } from "./wallet/hardware-wallet.ts";
import { RestoreHorizon } from "./wallet/restore-horizon.ts";
import { WithdrawalFeed } from "./withdrawals/withdrawal-feed.ts";

/**
 * The number of addresses that full-service assigns to a new account: the main address and the legacy change address.
 */
const FIRST_ASSIGNED = 2n;

/** The number of recent deposits among which the newest one is compared with the ledger. */
const RECENT_DEPOSITS = 100;

/**
 * How an account was added. A `migrated` account comes from other wallet software, whose database may contain two
 * accounts with the same keys.
 */
type AccountOrigin = "created" | "imported" | "migrated";

export interface OpenedEngineOptions
  extends Omit<FollowerOptions, "accounts" | "context" | "feed" | "onSynced" | "emit"> {
  readonly store: Store;
  readonly connection: Connection;
  readonly tables: Tables;
  readonly depositTimes: DepositTimes;
  readonly records: EngineRecords;
  readonly ledger: LedgerReads;
  readonly openWallet: (
    options: Parameters<AccountContext["openWallet"]>[0] & Pick<Required<OpenWalletOptions>, "store">,
  ) => Promise<OpenWallet>;
  readonly hardwareWallet: HardwareWallet;
  readonly shutdown: AbortSignal | undefined;
  readonly tombstoneDistance: bigint | undefined;
  readonly merging: MergingLimits;
  readonly invoiceMoves: InvoiceMoveLimits | undefined;
  readonly pool: PoolSizes;
  readonly logger: Logger;
  readonly changePassphrase: (current: string, next: string) => Promise<void>;
}

/** The engine implementation that `openEngineOn` returns. */
export class OpenedEngine implements WalletEngine {
  readonly reads: WalletReads;
  readonly invoices: StoredInvoices;
  readonly audit: AuditEntries;
  readonly withdrawals: WithdrawalFeed;
  readonly #options: OpenedEngineOptions;
  readonly #context: ManagedAccountContext;
  /** The accounts by id, in the order in which they were added. */
  readonly #accounts = new Map<string, ManagedAccount>();
  readonly #admitted = new AdmittedAccounts();
  readonly #feed: DepositFeed;
  readonly #earlierDeposits: EarlierDeposits;
  readonly #follower: BlockFollower;
  readonly #balanceChecks: BalanceChecks;
  readonly #moves: InvoiceMoves | undefined;
  readonly #listeners = new Set<(event: EngineEvent) => void>();
  /** Serializes the addition and removal of accounts. */
  readonly #changes = new TaskQueue();
  readonly #closing = new AbortController();

  private constructor(
    options: OpenedEngineOptions,
    audit: AuditEntries,
    lastCursor: DepositCursor | undefined,
  ) {
    const { connection, tables, store } = options;
    const accounts = this.#accounts;
    const onFailure = (error: unknown) => {
      if (!this.#closing.signal.aborted) this.#emit({ type: "unreachable", error });
    };
    const writer = new TableWriter<Update>(connection, onFailure);
    this.#earlierDeposits = new EarlierDeposits(options);
    const feed = new DepositFeed(
      { connection, tables, writer },
      lastCursor,
      () => this.syncStatus,
      options.depositTimes,
      options.polledHeights,
      this.#earlierDeposits,
    );
    const findAccount = (id: string) => accounts.get(id)?.opened;
    const horizon = new RestoreHorizon(options, {
      knownBlockCount: () => this.heights.network,
      readBlockCount: () => this.networkState().then(() => this.heights.network),
      // An archive could shorten the horizon by postdating a block.
      readTimestamp: async (index: bigint) =>
        this.ledger.verifiesBlocks ? undefined : (await this.ledger.blockOutputs(index)).signedAt,
    });
    const finality = new FailureFinality(horizon, findAccount, ({ accountId, idempotencyKey }) => {
      this.withdrawals.notify(true);
      this.reads
        .findPaymentLog(accountId, idempotencyKey)
        .then((log) => {
          if (log?.status === "failed") this.#emit({ type: "transactionLog", log });
        })
        .catch(onFailure);
    });
    const readConditions = (tokenId: bigint) => this.#follower.readConditions(tokenId);
    const queries = new Queries({
      finality,
      tables,
      feed,
      accounts,
      readConditions,
      findChainProblem: () => this.#follower.chainProblem,
    });
    const walletStore: Store = {
      get: (name) => store.get(name),
      names: (prefix) => store.names(prefix),
      // A wallet does not report a change again once it has stored it, so the tables must have it first.
      update: (name, change) => writer.flush().then(() => store.update(name, change)),
      close: async () => {},
    };
    const pool = new OutputPool({
      sizes: options.pool,
      merging: options.merging,
      readConditions,
      findCreators: (ids) => writer.flush().then(() => read(connection, queries.logs.findCreated(ids))),
    });
    const { signal } = this.#closing;
    this.#options = options;
    this.#context = {
      ...options,
      networkFog: options.network.addressFog,
      writer,
      queries,
      finality,
      horizon,
      openWallet: (wallet) =>
        options.openWallet({ ...wallet, store: walletStore, knownBlockCount: () => this.heights.network }),
      heights: () => this.heights,
      confirmedBlockCount: () => this.#follower.confirmedBlockCount,
      onLog: (log) => {
        if (log.status === "succeeded" || log.status === "failed") this.withdrawals.notify();
        this.#emit({ type: "transactionLog", log: queries.describeLog(log) });
      },
      throttle: (id) => this.#follower.throttle(id),
      onActivity: (id) => this.#follower.activate(id),
      onFailure,
      refillPool: (id, next) => pool.refill(this.account(id), signal, next).catch(onFailure),
      startMerging: (id, wanted) => void merging.run(this.account(id), signal, wanted).catch(onFailure),
      pausePool: (id) => pool.pause(this.account(id)),
      readMinimumFee: async (tokenId) => (await this.networkState()).minimumFees.get(tokenId),
      save: (account) => this.#save(account),
      makeRoom: (account) => this.invoices.makeRoom(account),
    };
    this.audit = audit;
    this.withdrawals = new WithdrawalFeed(this.#context, () => this.syncStatus);
    this.reads = createReads(this.#context, queries);
    this.invoices = new StoredInvoices({
      connection,
      tables,
      accounts,
      readNetworkHeight: () =>
        ["starting", "unreachable"].includes(this.syncStatus.state) ? undefined : this.heights.network,
      readSyncStatus: () => this.syncStatus,
      readConditions,
      hasBacklog: (account) => feed.hasOwnBacklog(account),
      findScanAge: (account) => this.#follower.findScanAge(account),
      hasHeldPayment: ({ opened }, index) => feed.isHeld(opened, index),
      findChainProblem: () => this.#follower.chainProblem,
    });
    this.#feed = feed;
    this.#balanceChecks = new BalanceChecks(options);
    async function* listMerges(id: string) {
      await writer.flush();
      yield* stream(connection, queries.logs.listMerges(id));
    }
    const merging = new AutoMerging(options.merging, pool, listMerges);
    this.#moves =
      options.invoiceMoves &&
      new InvoiceMoves({
        ...options,
        ...options.invoiceMoves,
        engine: this,
        accounts,
        pool,
        readConditions,
        listMerges,
      });
    this.#follower = new BlockFollower({
      ...options,
      accounts,
      feed,
      context: this.#context,
      onSynced: (account) => {
        finality.reportFinal(account.id);
        void Promise.all([
          merging.run(account, signal),
          pool.refill(account, signal),
          this.#balanceChecks.run(account),
        ]).catch(onFailure);
      },
      emit: (event) => {
        if (event.type === "blocks") this.withdrawals.wake();
        this.#emit(event);
      },
    });
  }

  static async open(options: OpenedEngineOptions): Promise<OpenedEngine> {
    const { connection, tables } = options;
    if (options.ledger.verifiesBlocks) await adoptVerifiedBlocks(options);
    const recent = await read(connection, tables.deposits.take({}, RECENT_DEPOSITS, "desc"));
    await options.chainGuard?.start(recent.map(({ value }) => value.record));
    const engine = new OpenedEngine(
      options,
      await openAuditEntries(connection, tables),
      recent[0]?.value.cursor,
    );
    try {
      await engine.#context.horizon.load(options.tombstoneDistance);
      await engine.#balanceChecks.load();
      await engine.#earlierDeposits.load();
      await engine.invoices.load();
      for await (const record of listValues(options, tables.accounts)) await engine.#open(record);
      await engine.withdrawals.start();
    } catch (error) {
      // The first error is the one to report.
      await engine.close().catch(() => {});
      throw error;
    }
    engine.#follower.start(engine.#closing.signal);
    void engine.#moves?.run(engine.#closing.signal);
    return engine;
  }

  get heights(): EngineHeights {
    return this.#follower.heights;
  }

  get syncStatus(): SyncStatus {
    const migration = this.#balanceChecks.summarize(this.#accounts.values());
    const status = this.#follower.updateStatus();
    const restoreBlocksRemaining = this.#context.horizon.countRemaining(this.heights.local);
    return { ...status, unservedAccountIds: [...this.#admitted.unserved], migration, restoreBlocksRemaining };
  }

  networkState(): Promise<NetworkState> {
    return this.#follower.networkState();
  }

  get accounts(): readonly ManagedAccount[] {
    return [...this.#accounts.values()];
  }

  account(id: string): ManagedAccount {
    return this.#accounts.get(id) ?? accountNotFound(id);
  }

  async createAccount(options: AccountOptions = {}): Promise<ManagedAccount> {
    const firstBlockIndex = (await this.#follower.readHeights()).blockCount + 0n;
    return this.#add({ mnemonic: generateMnemonic() }, { firstBlockIndex, ...options }, "created");
  }

  importAccount(keys: ImportedKeys, options: AccountOptions = {}): Promise<ManagedAccount> {
    return this.#add(keys, options, "imported");
  }

  async importFromHardwareWallet({
    accountIndex = 0,
    since,
    ...options
  }: HardwareImportOptions = {}): Promise<ManagedAccount> {
    if (since !== undefined) {
      if (options.firstBlockIndex !== undefined)
        throw new WalletServiceError(
          "InvalidArgument",
          "specify either since or first_block_index, not both",
        );
      const { firstBlock } = await planScan({
        network: this.#options.network,
        since,
        signal: this.#closing.signal,
      }).catch((error: unknown) => {
        throw error instanceof RangeError ? new WalletServiceError("InvalidArgument", error.message) : error;
      });
      options.firstBlockIndex = firstBlock;
    }
    const keys = await this.#options.hardwareWallet.readAccount(accountIndex, options.fog);
    return this.importAccount(
      { ...keys, isManagedByHardwareWallet: true, deviceAccountIndex: accountIndex },
      options,
    );
  }

  omitDeposits(scopes: Parameters<WalletEngine["omitDeposits"]>[0]): Promise<void> {
    return this.#earlierDeposits.add(
      scopes.map((scope) => ({ ...scope, keys: importedKeys(scope.keys, undefined) })),
    );
  }

  async takeOver(source: TakenAccount): Promise<ManagedAccount> {
    const { keys, options } = source;
    const derived = this.#accounts.get(accountIdOf(newRecord(keys, options, false).mainAddress));
    // A view-only account may already be stored under the id of its main address.
    const isSame = source.id === undefined || (derived?.kind === "viewOnly" && "viewAccountKey" in keys);
    const known = this.#accounts.get(source.id ?? "") ?? (isSame ? derived : undefined);
    const account = known ?? (await this.#add(keys, options, "migrated", source.id));
    await migrateAccount(this.#context, this.#balanceChecks, account, source);
    return account;
  }

  removeAccount(id: string): Promise<void> {
    return this.#changes.run(async () => {
      const account = this.account(id);
      account.opened.requireNotReverted();
      this.#accounts.delete(id);
      this.#admitted.remove(account);
      this.#follower.activate(id);
      await account.closeWallet();
      await storeOutcomes(this.#context, this.#context.queries.logs, account.opened);
      await this.withdrawals.publish();
      await this.#erase(id);
    });
  }

  holdPayment(payment: PaymentHold): Disposable {
    return this.#context.finality.hold(payment);
  }

  mayBeReplaced(publicKeys: readonly Uint8Array[], tombstone: bigint): Promise<boolean> {
    return this.#context.horizon.mayBeReplaced(tombstone, this.heights.local, async () => {
      const range = findReplacementRange(tombstone);
      for (const key of publicKeys)
        if ((await this.ledger.blockOfTxOut(key, undefined, range)) !== undefined) return true;
      return false;
    });
  }

  hasIdempotencyKey(tx: Tx, accountId: string, key: string): boolean {
    return hasIdempotencyKey(tx, this.account(accountId).keys, key);
  }

  async transaction(logId: string): Promise<Tx | undefined> {
    const { queries } = this.#context;
    const log = (await readCurrent(this.#context, () => queries.logs.show(logId))) ?? logNotFound(logId);
    const { wallet, payments } = this.account(log.accountId).opened;
    return findTransaction(this.#context, wallet, log, (key) => payments.exportTransaction(key));
  }

  async statement(accountId: string, range: StatementRange): Promise<Statement> {
    const account = this.account(accountId);
    const isCurrent = this.syncStatus.isServing === true && this.#follower.findScanAge(account) === undefined;
    return openAccountStatement(this.#context, this.#options.network, account, isCurrent, range);
  }

  get ledger(): LedgerReads {
    return this.#options.ledger;
  }

  get network(): LedgerAccess | FogAccess {
    return this.#options.network;
  }

  get shutdown(): AbortSignal | undefined {
    return this.#options.shutdown;
  }

  get records(): EngineRecords {
    return this.#options.records;
  }

  get lastDepositCursor(): DepositCursor | undefined {
    return this.#feed.lastCursor;
  }

  get uncertainDepositCount(): number {
    return this.accounts.reduce((count, { opened }) => count + opened.deposits.uncertain.size, 0);
  }

  async nextDeposit(after?: DepositCursor, signal?: AbortSignal): Promise<void> {
    while (this.#follower.chainProblem !== undefined) {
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
    await this.withdrawals.close();
    await this.#options.hardwareWallet.close();
    await this.#changes.run(async () => {});
    const closed = await Promise.allSettled(this.accounts.map((account) => account.closeWallet()));
    await this.#follower.stopped();
    for (const outcome of closed) if (outcome.status === "rejected") throw outcome.reason;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #add(
    imported: ImportedKeys,
    options: AccountOptions,
    origin: AccountOrigin,
    migratedId?: string,
  ): Promise<ManagedAccount> {
    return this.#changes.run(async () => {
      if (this.#closing.signal.aborted) throw shuttingDown();
      const { connection, tables, network } = this.#options;
      const isNew = origin === "created";
      const networkFog = network.addressFog;
      // Payers may already have an imported account's addresses, and Fog would miss payments to those without Fog.
      const fog = options.fog ?? (isNew ? networkFog : undefined);
      const value = { ...newRecord(imported, { ...options, ...(fog && { fog }) }, isNew), migratedId };
      // A restore may have lost the whole account, and a source of a migration is as old as its last use.
      const isIndexKnown = isNew || (origin === "imported" && options.nextSubaddressIndex !== undefined);
      if (isIndexKnown) value.restoresWhenIndexKnown = this.#context.horizon.restoreCount;
      const { mainAddress } = value;
      const owner = { id: migratedId ?? accountIdOf(mainAddress), keys: keysOf(value), mainAddress };
      const sameId = this.#accounts.get(owner.id);
      const similar = origin === "migrated" ? [] : this.#admitted.findByViewKey(owner);
      requireNewKeys(owner, sameId ? [sameId] : similar);
      requireIndexLimit(options);
      if (networkFog && origin === "imported" && "mnemonic" in imported)
        requireVisibleToFog(owner, networkFog, this.ledger.verifiesBlocks);
      const last = (options.subaddressIndexLimit ?? options.nextSubaddressIndex ?? FIRST_ASSIGNED) - 1n;
      new TrackedSubaddresses(owner, this.ledger, 0n, []).add({ first: 0n, last });
      // An interrupted removal of this account may have left rows behind.
      if (!isNew) await this.#erase(owner.id);
      if (this.ledger.verifiesBlocks)
        value.startingBlock = await findStartingBlock(this.#options, owner.id, value);
      // Persist the record before opening the account, because a new account's keys exist nowhere else.
      await connection.transact(function* () {
        const seq = yield* tables.accounts.findEnd();
        yield* tables.accounts.put([{ key: tables.hash("account", owner.id), seq, value }]);
      });
      try {
        // Rescan unless the account is new. If the account was removed earlier, its synced state is still stored, and
        // that state may start at a later block.
        const account = await this.#open(value, options.nextSubaddressIndex, !isNew);
        // The request that imports a view-only account is generated with the index of that time, and may be old.
        if (isIndexKnown && !("viewAccountKey" in imported)) account.nextIndex.noteStatement();
        return account;
      } catch (error) {
        // An account that cannot be opened would prevent the service from restarting.
        await this.#erase(owner.id);
        throw error;
      }
    });
  }

  async #open(record: AccountRecord, next = FIRST_ASSIGNED, rescans = false): Promise<ManagedAccount> {
    const account = await ManagedAccount.open(record, this.#context, next, rescans);
    this.#accounts.set(account.id, account);
    this.#admitted.add(account);
    this.#follower.activate(account.id);
    return account;
  }

  #save(account: ManagedAccount): Promise<void> {
    const { connection, tables } = this.#options;
    return connection.transact(function* () {
      const [stored] = yield* tables.accounts.find({ key: tables.hash("account", account.id) });
      if (stored === undefined)
        throw new WalletServiceError("AccountNotFound", "the account was removed", {
          data: { id: account.id },
        });
      yield* tables.accounts.put([{ key: stored.key, seq: stored.seq, value: account.record }]);
    });
  }

  /** Removes an account's rows. The facts go last, so that the account is either whole or absent after a crash. */
  async #erase(id: string): Promise<void> {
    const { connection, tables } = this.#options;
    const account = tables.hash("account", id);
    await connection.transact(() => tables.totals.remove(account, [hashTotals(tables, account)]));
    await removeRows(connection, account, [
      tables.totals,
      tables.logs,
      tables.logNames,
      tables.outputs,
      tables.unclassified,
    ]);
    await connection.transact(() => tables.accounts.remove("", [account]));
    await removeRows(connection, account, [tables.migrated, tables.addresses, tables.payments]);
    this.#balanceChecks.forget(account);
  }

  #emit(event: EngineEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}

function shuttingDown(): WalletServiceError {
  return new WalletServiceError("Closed", "the wallet service is shutting down");
}

function newRecord(imported: ImportedKeys, options: AccountOptions, isNew: boolean): AccountRecord {
  const {
    name = "",
    firstBlockIndex = 0n,
    requireSpendSubaddress = false,
    fog,
    subaddressIndexLimit: limit,
  } = options;
  const keys = importedKeys(imported, fog);
  return {
    name,
    ...storedKeys(keys),
    mnemonic: "mnemonic" in imported ? imported.mnemonic : undefined,
    rootEntropy: "rootEntropy" in imported ? imported.rootEntropy : undefined,
    mainAddress: ("mainAddress" in imported && imported.mainAddress) || keys.defaultSubaddress,
    firstBlockIndex: firstBlockIndex + 0n,
    requiresSpendSubaddress: requireSpendSubaddress,
    lookedAt: limit === undefined ? [] : [{ first: 0n, last: limit - 1n }],
    subaddressIndexLimit: limit,
    isResyncing: false,
    isRecovering: false,
    isInStep: isNew,
    isImported: !isNew,
    isManagedByHardwareWallet: "viewAccountKey" in imported && imported.isManagedByHardwareWallet === true,
    deviceAccountIndex: "viewAccountKey" in imported ? imported.deviceAccountIndex : undefined,
  };
}

/** Converts imported keys to an account's keys. @throws AccountError if the keys are invalid. */
function importedKeys(imported: ImportedKeys, fog: AccountOptions["fog"]): AccountKeys {
  if ("mnemonic" in imported) return AccountKey.fromMnemonic(imported.mnemonic, 0, fog);
  if ("rootEntropy" in imported) return AccountKey.fromRootEntropy(imported.rootEntropy, fog);
  return "accountKey" in imported ? imported.accountKey : imported.viewAccountKey;
}
