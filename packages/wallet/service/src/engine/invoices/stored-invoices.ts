import { equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type Conditions, isInvoiceIndex, planMove } from "@mobilecoin-ts/sdk/internal";
import type {
  Deposit,
  ExpiryPosition,
  Invoice,
  InvoiceBook,
  InvoiceRecord,
  InvoiceTerms,
  SyncStatus,
} from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { measureFunding } from "../../model/funding.ts";
import type { Funding, InvoiceFilter } from "../../model/invoice-filter.ts";
import { deriveInvoice, findEndTime } from "../../model/records/invoice-record.ts";
import { type Connection, type Read, read } from "../../storage/database/program.ts";
import { BATCH_SIZE } from "../../storage/database/table.ts";
import { InvoiceIndex, type InvoiceRow } from "../../storage/invoice-index.ts";
import type { Tables } from "../../storage/tables.ts";
import type { ManagedAccount } from "../accounts/managed-account.ts";
import { ExpiryOrder } from "../indexing/expiry-order.ts";
import type { ChainProblem } from "../ledger/chain-guard.ts";
import { accountNotFound } from "../views/queries.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";
import type { Times } from "./invoice-state.ts";
import { findFirstBlock, requireSameTerms, requireValidExpiry, restoresExpiry } from "./invoice-terms.ts";

const RECOVERY_ADVICE =
  "to recover an invoice, import its account with the original Fog settings, or without any if it had none";

interface InvoiceContext {
  readonly connection: Connection;
  readonly tables: Tables;
  readonly accounts: ReadonlyMap<string, ManagedAccount>;
  readonly readSyncStatus: () => SyncStatus;
  /** See `Invoice.scanAgeMs`. */
  readonly findScanAge: (account: ManagedAccount) => number | undefined;
  readonly readConditions: (tokenId: bigint) => Conditions;
  /** Returns whether any of an account's outputs may be waiting to be appended to the deposit feed. */
  readonly hasBacklog: (account: ManagedAccount) => boolean;
  /** Returns whether a payment to an invoice's subaddress is waiting for the watcher. It is not part of the backlog. */
  readonly hasHeldPayment: (account: ManagedAccount, subaddressIndex: bigint) => boolean;
  /** Returns the network's block count, or undefined if the network is not responding. */
  readonly readNetworkHeight: () => bigint | undefined;
  /** Returns the reason why the store may belong to another chain. The deposit feed then lists nothing. */
  readonly findChainProblem: () => ChainProblem | undefined;
}

/** The searches of a wallet for the earlier payments to its invoices, in terms of `AccountWallet.lookups`. */
interface Searches {
  /** The number of lookups whose deposits are in the feed, or undefined until the wallet has first caught up. */
  published?: number | undefined;
  /** The `AccountWallet.repairs` value that `published` applies to. */
  repairs?: number;
  /** The number of lookups that each new invoice waits for, by subaddress index, in the order of creation. */
  readonly pending: Map<bigint, number>;
}

/** Stores the terms of invoices, and joins them with the deposit feed. */
export class StoredInvoices implements InvoiceBook {
  readonly #context: InvoiceContext;
  readonly #order: ExpiryOrder;
  readonly #index: InvoiceIndex;
  /** Serializes the calls to `#order`, and all changes to records. */
  readonly #queue = new TaskQueue();
  readonly #searches = new WeakMap<AccountWallet, Searches>();
  /** The id of the invoice that is being stored, and is not tracked yet. */
  #creating: string | undefined;
  /** The times of the latest call that could retire invoices. The engine itself has no wall clock. */
  #times: Times | undefined;

  constructor(context: InvoiceContext) {
    this.#context = context;
    this.#index = new InvoiceIndex(context.tables);
    this.#order = new ExpiryOrder(context.connection, context.tables, context.readSyncStatus);
  }

  load(): Promise<void> {
    return this.#order.load();
  }

  create(terms: InvoiceTerms, now: number, syncedAt = this.#estimateSyncedAt(now)): Promise<Invoice> {
    return this.#queue.run(async () => {
      requireValidExpiry(terms);
      const { connection, accounts, readNetworkHeight } = this.#context;
      const account = accounts.get(terms.accountId) ?? accountNotFound(terms.accountId, RECOVERY_ADVICE);
      const { owner } = account.invoices;
      const { id, subaddressIndex } = deriveInvoice(account, terms.idempotencyKey);
      const [stored] = await read(connection, this.#index.findByIndices(owner, [subaddressIndex]));
      if (stored !== undefined) return this.#repeat(stored, terms, { now, syncedAt });
      const value = {
        ...terms,
        id,
        subaddressIndex,
        address: account.addressAt(subaddressIndex),
        firstBlockIndex: findFirstBlock(account, terms, readNetworkHeight()),
      };
      const row = { key: this.#index.hashIndex(subaddressIndex), account: owner, value };
      await this.#track(account, value, { now, syncedAt }, () => this.#order.insert(row, now));
      return read(connection, this.#join(row));
    });
  }

  async find(id: string): Promise<Invoice | undefined> {
    const { connection } = this.#context;
    const row = await read(connection, this.#index.findById(id));
    return row && read(connection, this.#join(row));
  }

  async list(filter: InvoiceFilter, limit: number) {
    const { connection } = this.#context;
    const rows = await read(connection, this.#index.take(filter, limit));
    const invoices = await read(connection, this.#joinAll(rows));
    return invoices.map((invoice) => ({ cursor: this.#index.formatCursor(invoice), invoice }));
  }

  cancel(id: string, now: number): Promise<Invoice | undefined> {
    return this.#change(id, (row) => this.#cancel(row, now, { requiresUnpaid: true }));
  }

  recheck(id: string, now: number, syncedAt = this.#estimateSyncedAt(now)): Promise<Invoice | undefined> {
    return this.#change(id, (row) => this.#watch(row, { now, syncedAt }));
  }

  async updateWatches(now: number): Promise<void> {
    const { accounts, connection } = this.#context;
    const times = { now, syncedAt: this.#estimateSyncedAt(now) };
    this.#times = times;
    for (const account of accounts.values()) {
      const { owner, tracked } = account.invoices;
      if (!tracked.queriesFogView) continue;
      await this.#queue.run(async () => {
        await this.#retire(account, now);
        const reopened = await read(connection, this.#index.findReopened(owner, now));
        for (const row of reopened) {
          if (account.invoices.isWatched(row.value.subaddressIndex)) continue;
          await this.#makeRoom(account, times);
          if (tracked.room <= 0) break;
          await this.#watch(row, times);
        }
      });
    }
  }

  /** Frees a place for an address in a full account, if an invoice can be dropped. */
  makeRoom(account: ManagedAccount): Promise<void> {
    return this.#queue.run(async () => {
      if (this.#times !== undefined) await this.#makeRoom(account, this.#times);
    });
  }

  async findByDeposit(deposit: Pick<Deposit, "publicKey" | "subaddressIndex">): Promise<Invoice | undefined> {
    if (!isInvoiceIndex(deposit.subaddressIndex)) return undefined;
    const { connection, tables } = this.#context;
    const key = this.#index.hashIndex(deposit.subaddressIndex);
    for (const row of await read(connection, tables.invoices.find({ key }))) {
      const invoice = await read(connection, this.#join(row));
      // Another account may have received the deposit at the same index.
      if (invoice.deposits.some(({ publicKey }) => equalBytes(publicKey, deposit.publicKey))) return invoice;
    }
    return undefined;
  }

  async listByExpiry(after: ExpiryPosition, now: number, limit: number, funding?: Funding) {
    const { connection, findChainProblem } = this.#context;
    if (findChainProblem() !== undefined) return [];
    const where = this.#index.selectFunding(funding);
    const due = await this.#queue.run(async () => {
      for (;;) {
        const page = await this.#order.take(after, now, limit, where);
        // An invoice that waits for the watcher must not delay other expiry events.
        const held = page
          .map(({ row }) => row)
          .filter((row) => this.#isHeld(this.#findAccount(row), row.value));
        if (held.length === 0) return page;
        await this.#order.postpone(held, now);
      }
    });
    const rows = due.map(({ row }) => row);
    const invoices = await read(connection, this.#joinAll(rows));
    return due.map(({ row, position }, i) => ({ position, owner: row.account, invoice: invoices[i]! }));
  }

  findExpiryEnd(now: number): ExpiryPosition {
    return this.#order.findEnd(now);
  }

  /** Handles a request for an invoice that exists. It restores the expiry and a cancellation, and tracking if that has stopped. */
  async #repeat(stored: InvoiceRow, terms: InvoiceTerms, times: Times): Promise<Invoice> {
    const { connection } = this.#context;
    const existing = await read(connection, this.#join(stored));
    const { expiresAt } = restoresExpiry(existing, terms) ? terms : existing;
    requireSameTerms({ ...existing, expiresAt }, terms);
    if (expiresAt !== existing.expiresAt)
      await this.#order.insert({ ...stored, value: { ...stored.value, expiresAt } }, times.now);
    if (existing.coverage === "untracked") await this.#watch(stored, times);
    if (terms.cancelledAt !== undefined)
      await this.#cancel(stored, terms.cancelledAt, { requiresUnpaid: false });
    return (await this.find(existing.id)) ?? existing;
  }

  #change(id: string, apply: (row: InvoiceRow) => Promise<void>): Promise<Invoice | undefined> {
    return this.#queue.run(async () => {
      const row = await read(this.#context.connection, this.#index.findById(id));
      if (row !== undefined) await apply(row);
      return this.find(id);
    });
  }

  async #cancel(
    row: InvoiceRow,
    cancelledAt: number,
    { requiresUnpaid }: { readonly requiresUnpaid: boolean },
  ): Promise<void> {
    const { account: owner, value } = row;
    if (value.cancelledAt !== undefined) return;
    const index = this.#index;
    const isCancelled = await this.#context.connection.transact(function* () {
      const [deposits = []] = yield* index.readDeposits([row]);
      const { funding } = measureFunding(value, deposits);
      if (requiresUnpaid && funding !== "short") return false;
      yield* index.update(owner, [value.subaddressIndex], { cancelledAt });
      return true;
    });
    if (!isCancelled) {
      throw new WalletServiceError(
        "InvoiceConflict",
        "cannot cancel this invoice, because it has been paid: deliver the order, or refund the payer",
      );
    }
    const watches = this.#findAccount(row)?.invoices.tracked.invoices;
    if (watches?.has(value.subaddressIndex))
      watches.set(value.subaddressIndex, findEndTime({ ...value, cancelledAt }));
  }

  /** Resumes the queries for a stored invoice, if they have stopped and its account exists. */
  async #watch(row: InvoiceRow, times: Times): Promise<void> {
    const account = this.#findAccount(row);
    const { subaddressIndex } = row.value;
    if (account === undefined || account.invoices.isWatched(subaddressIndex)) return;
    await this.#track(account, row.value, times, () => account.invoices.markWatched(subaddressIndex));
  }

  /** Stores an invoice with `store`, and starts the search for its payments. */
  async #track(
    account: ManagedAccount,
    invoice: InvoiceRecord,
    times: Times,
    store: () => Promise<void>,
  ): Promise<void> {
    this.#times = times;
    await this.#makeRoom(account, times);
    this.#creating = invoice.id;
    try {
      await account.trackInvoice(invoice, store);
      this.#updateSearches(account).pending.set(invoice.subaddressIndex, account.opened.lookups.started);
    } finally {
      this.#creating = undefined;
    }
  }

  async #retire(account: ManagedAccount, now: number): Promise<void> {
    // A service that is behind may not have found the payments that were made in time.
    if (!this.#context.readSyncStatus().isServing || !this.#mayRetire(account)) return;
    const { pending } = this.#updateSearches(account);
    await account.invoices.retire(account.opened, now, (index) => pending.has(index));
  }

  /** Returns whether the account has searched its invoices, and published every payment that it has found. */
  #mayRetire(account: ManagedAccount): boolean {
    if (this.#updateSearches(account).published === undefined) return false;
    if (this.#context.findScanAge(account) !== undefined) return false;
    return account.isInStep && !account.opened.hasMissingRecords;
  }

  /**
   * Frees one place in a full account, if it can. It drops the invoices that ended first, among those whose payments are
   * known up to their end and that hold no funds worth moving.
   */
  async #makeRoom(account: ManagedAccount, { now, syncedAt }: Times): Promise<void> {
    const { invoices, opened } = account;
    const { tracked, owner } = invoices;
    if (tracked.room <= 0) await this.#retire(account, now);
    if (tracked.room > 0 || !this.#mayRetire(account)) return;
    const { pending } = this.#updateSearches(account);
    const omitFunded = (indices: readonly bigint[]) => this.#omitFunded(opened, indices);
    const ended = omitFunded(invoices.listEnded(syncedAt).filter((index) => !pending.has(index)));
    for (let skipped = 0; ended.length > 0 && tracked.room <= 0 && !opened.isClosed;) {
      // The batches grow, so that few queries are needed to pass many invoices that must stay.
      const batch = ended.splice(0, Math.min(Math.max(1 - tracked.room, skipped), BATCH_SIZE));
      const rows = await read(this.#context.connection, this.#index.findByIndices(owner, batch));
      const known = rows
        .map(({ value }) => value)
        .filter((invoice) => findEndTime(invoice) <= syncedAt)
        .filter((invoice) => this.#findCoverage(account, invoice) === "complete")
        .sort((a, b) => findEndTime(a) - findEndTime(b));
      skipped += batch.length - known.length;
      const indices = known.slice(0, 1 - tracked.room).map(({ subaddressIndex }) => subaddressIndex);
      await invoices.drop(opened, indices, omitFunded);
    }
  }

  /** Returns the invoices without those whose own funds would justify a move, whether or not moves are enabled. */
  #omitFunded({ txos }: AccountWallet, indices: readonly bigint[]): bigint[] {
    const byInvoice = Map.groupBy(txos.onInvoices, ({ subaddressIndex }) => subaddressIndex);
    return indices.filter((index) => {
      const amounts = byInvoice.get(index)?.map(({ amount }) => ({ ...amount, isDue: true }));
      if (amounts === undefined) return true;
      return ![...Map.groupBy(amounts, ({ tokenId }) => tokenId)].some(([tokenId, outputs]) => {
        const conditions = this.#context.readConditions(tokenId);
        // Without a fee, the network does not accept the token.
        return conditions.fee > 0n && planMove(outputs, conditions).length > 0;
      });
    });
  }

  /** Returns a time up to which the deposits are known, in Unix seconds. */
  #estimateSyncedAt(now: number): number {
    const { isServing, depositAgeMs = Number.POSITIVE_INFINITY } = this.#context.readSyncStatus();
    return isServing ? now - Math.ceil(depositAgeMs / 1000) : 0;
  }

  #findAccount({ account: owner, value }: Pick<InvoiceRow, "account" | "value">): ManagedAccount | undefined {
    const { accounts } = this.#context;
    return (
      accounts.get(value.accountId) ?? [...accounts.values()].find(({ invoices }) => invoices.owner === owner)
    );
  }

  #updateSearches(account: ManagedAccount): Searches {
    const { opened } = account;
    const searches: Searches = this.#searches.get(opened) ?? { pending: new Map() };
    this.#searches.set(opened, searches);
    // The payments that a recovery scan has found may not be in the feed yet.
    if (searches.repairs !== opened.repairs) searches.published = undefined;
    searches.repairs = opened.repairs;
    if (!this.#context.hasBacklog(account)) searches.published = opened.lookups.finished;
    for (const [index, lookups] of searches.pending) {
      if (lookups > (searches.published ?? -1)) break;
      searches.pending.delete(index);
    }
    return searches;
  }

  #isHeld(account: ManagedAccount | undefined, { subaddressIndex }: InvoiceRecord): boolean {
    return account !== undefined && this.#context.hasHeldPayment(account, subaddressIndex);
  }

  #findCoverage(account: ManagedAccount | undefined, invoice: InvoiceRecord): Invoice["coverage"] {
    if (this.#creating === invoice.id) return "searching";
    if (account === undefined || !account.findsPaymentsTo(invoice)) return "untracked";
    // The missing record may be a payment to any invoice, and only the operator can start the scan that finds it.
    if (account.opened.hasMissingRecords) return "untracked";
    if (this.#isHeld(account, invoice)) return "searching";
    const { published, pending } = this.#updateSearches(account);
    return published === undefined || pending.has(invoice.subaddressIndex) ? "searching" : "complete";
  }

  *#join(row: Pick<InvoiceRow, "account" | "value">): Read<Invoice> {
    return (yield* this.#joinAll([row]))[0]!;
  }

  *#joinAll(rows: readonly Pick<InvoiceRow, "account" | "value">[]): Read<readonly Invoice[]> {
    const describe = (row: Pick<InvoiceRow, "account" | "value">) => {
      const { value } = row;
      const account = this.#findAccount(row);
      // This is checked first, so that a search that finishes during the read does not vouch for it.
      const coverage = this.#findCoverage(account, value);
      const isUnwatched = account?.invoices.isWatched(value.subaddressIndex) === false;
      const scanAgeMs = account && this.#context.findScanAge(account);
      return { ...value, accountId: account?.id ?? value.accountId, coverage, isUnwatched, scanAgeMs };
    };
    const invoices = rows.map(describe);
    // An invoice that was retired after its row was read would otherwise appear untracked.
    for (const [i, { id, isUnwatched, isRetired }] of invoices.entries()) {
      const current = isUnwatched && !isRetired ? yield* this.#index.findById(id) : undefined;
      if (current !== undefined) invoices[i] = describe(current);
    }
    // Without its deposits, a paid invoice would appear unpaid, and its checkout page would request a second payment.
    const problem = this.#context.findChainProblem();
    if (problem !== undefined) throw problem;
    const deposits = yield* this.#index.readDeposits(rows);
    return invoices.map((invoice, i) => ({ ...invoice, deposits: deposits[i] ?? [] }));
  }
}
