import { equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type Connection, collect, type Read, read } from "../../database/program.ts";
import { type FoundEntry, mapEntries } from "../../database/table.ts";
import type { AccountWallet } from "../accounts/account-wallet.ts";
import type { ManagedAccount } from "../accounts/managed-account.ts";
import type {
  Deposit,
  ExpiryPosition,
  Invoice,
  InvoiceBook,
  InvoiceRecord,
  InvoiceTerms,
} from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { ChainProblem } from "../ledger/chain-guard.ts";
import type { Tables } from "../store/tables.ts";
import { accountNotFound } from "../views/queries.ts";
import { ExpiryOrder } from "./expiry-order.ts";
import { deriveInvoice, hashInvoice, isInvoiceIndex } from "./invoice-record.ts";

const RECOVERY_ADVICE =
  "to recover an invoice, import its account with the original Fog settings, or without any if it had none";

interface InvoiceContext {
  readonly connection: Connection;
  readonly tables: Tables;
  readonly accounts: ReadonlyMap<string, ManagedAccount>;
  /** Returns whether any of an account's outputs may be waiting to be appended to the deposit feed. */
  readonly hasBacklog: (account: ManagedAccount) => boolean;
  /** Returns the network's block count, or undefined if the network is not responding. */
  readonly readNetworkHeight: () => bigint | undefined;
  /** Returns the reason why the store may belong to another chain. The deposit feed then lists nothing. */
  readonly findChainProblem: () => ChainProblem | undefined;
}

/** The searches of a wallet for the earlier payments to its invoices, in terms of `AccountWallet.lookups`. */
interface Searches {
  /** The number of lookups whose deposits are in the feed, or undefined until the wallet has first caught up. */
  published?: number | undefined;
  /** The number of lookups that each new invoice waits for, by id, in the order of creation. */
  readonly pending: Map<string, number>;
}

/** Stores the terms of invoices, and joins them with the deposit feed. */
export class StoredInvoices implements InvoiceBook {
  readonly #context: InvoiceContext;
  readonly #order: ExpiryOrder;
  /** Serializes the calls to `#order`. */
  readonly #queue = new TaskQueue();
  readonly #searches = new WeakMap<AccountWallet, Searches>();
  /** The id of the invoice that is being stored, and is not tracked yet. */
  #creating: string | undefined;

  constructor(context: InvoiceContext) {
    this.#context = context;
    this.#order = new ExpiryOrder(context.connection, context.tables);
  }

  load(): Promise<void> {
    return this.#order.load();
  }

  create(terms: InvoiceTerms, now: number): Promise<Invoice> {
    return this.#queue.run(async () => {
      const { connection, tables, accounts, readNetworkHeight } = this.#context;
      const account = accounts.get(terms.accountId) ?? accountNotFound(terms.accountId, RECOVERY_ADVICE);
      const { id, subaddressIndex } = deriveInvoice(account, terms.idempotencyKey);
      const rowId = { key: tables.hash("invoice index", subaddressIndex), account: account.invoiceOwner };
      const [stored] = await read(connection, tables.invoices.find(rowId));
      if (stored !== undefined) {
        const existing = await read(connection, this.#join(stored));
        requireSameTerms(existing, terms);
        if (existing.coverage !== "untracked") return existing;
      }
      const value = stored?.value ?? {
        ...terms,
        id,
        subaddressIndex,
        address: account.addressAt(subaddressIndex),
        firstBlockIndex: findFirstBlock(account, terms, readNetworkHeight()),
      };
      const row = { ...rowId, value };
      this.#creating = value.id;
      try {
        await account.trackInvoice(subaddressIndex, () => this.#order.insert(row, now));
        this.#updateSearches(account).pending.set(value.id, account.opened.lookups.started);
      } finally {
        this.#creating = undefined;
      }
      return read(connection, this.#join(row));
    });
  }

  async find(id: string): Promise<Invoice | undefined> {
    const { connection, tables } = this.#context;
    const [row] = await read(connection, tables.invoices.find({ id: tables.hash("invoice id", id) }));
    return row && read(connection, this.#join(row));
  }

  async findByDeposit(deposit: Pick<Deposit, "publicKey" | "subaddressIndex">): Promise<Invoice | undefined> {
    if (!isInvoiceIndex(deposit.subaddressIndex)) return undefined;
    const { connection, tables } = this.#context;
    const key = tables.hash("invoice index", deposit.subaddressIndex);
    for (const row of await read(connection, tables.invoices.find({ key }))) {
      const invoice = await read(connection, this.#join(row));
      // Another account may have received the deposit at the same index.
      if (invoice.deposits.some(({ publicKey }) => equalBytes(publicKey, deposit.publicKey))) return invoice;
    }
    return undefined;
  }

  async listByExpiry(after: ExpiryPosition, now: number, limit: number) {
    const { connection, findChainProblem } = this.#context;
    if (findChainProblem() !== undefined) return [];
    const found = [];
    for (const { position, row } of await this.#queue.run(() => this.#order.take(after, now, limit)))
      found.push({ position, invoice: await read(connection, this.#join(row)) });
    return found;
  }

  findExpiryEnd(now: number): ExpiryPosition {
    return this.#order.findEnd(now);
  }

  #updateSearches(account: ManagedAccount): Searches {
    const { opened } = account;
    const searches: Searches = this.#searches.get(opened) ?? { pending: new Map() };
    this.#searches.set(opened, searches);
    if (!this.#context.hasBacklog(account)) searches.published = opened.lookups.finished;
    for (const [id, lookups] of searches.pending) {
      if (lookups > (searches.published ?? -1)) break;
      searches.pending.delete(id);
    }
    return searches;
  }

  #findCoverage(account: ManagedAccount | undefined, invoice: InvoiceRecord): Invoice["coverage"] {
    if (this.#creating === invoice.id) return "searching";
    if (account === undefined || !account.findsPaymentsTo(invoice)) return "untracked";
    const { published, pending } = this.#updateSearches(account);
    return published === undefined || pending.has(invoice.id) ? "searching" : "complete";
  }

  *#join({ account: owner, value }: Pick<FoundEntry<InvoiceRecord>, "account" | "value">): Read<Invoice> {
    const { tables, accounts, findChainProblem } = this.#context;
    const account =
      accounts.get(value.accountId) ??
      [...accounts.values()].find(({ invoiceOwner }) => invoiceOwner === owner);
    // This is checked first, so that a search that finishes during the read does not vouch for it.
    const coverage = this.#findCoverage(account, value);
    // Without its deposits, a paid invoice would appear unpaid, and its checkout page would request a second payment.
    const problem = findChainProblem();
    if (problem !== undefined) throw problem;
    const deposits = yield* collect(
      tables.deposits.list(
        { invoice: hashInvoice(tables, owner, value.subaddressIndex) },
        mapEntries((entry) => {
          const { publicKey, value, tokenId, blockIndex, receivedAt } = entry.value.record;
          return { publicKey, amount: { value, tokenId }, blockIndex, receivedAt };
        }),
      ),
    );
    return { ...value, accountId: account?.id ?? value.accountId, coverage, deposits };
  }
}

/**
 * Returns the first block that can pay an invoice. A request may repeat one whose record was lost, so only its
 * `firstBlockIndex` can rule out a payment in the blocks that an imported account skips.
 *
 * @throws WalletServiceError `InvalidArgument` if a payment could be missed.
 */
function findFirstBlock(account: ManagedAccount, terms: InvoiceTerms, height: bigint | undefined): bigint {
  const { firstBlockIndex: start } = account;
  const { firstBlockIndex: requested = 0n } = terms;
  const invalid = (message: string) => new WalletServiceError("InvalidArgument", message);
  if (height !== undefined && start > height) {
    throw invalid(
      `the account starts at block ${start}, but the network has ${height} blocks, so it would miss the invoice's payments: import it from an earlier block`,
    );
  }
  if (height !== undefined && requested > height) {
    throw invalid(
      `\`first_block_index\` is ${requested}, but the network has ${height} blocks: use the account's first block, ${start}`,
    );
  }
  if (requested >= start) return requested;
  if (account.record.isImported) {
    throw invalid(
      `the account was imported from block ${start}, but this invoice may have been paid from block ${requested}: to recover an invoice, remove the account and import it from block ${requested}; for a new order only, set \`first_block_index\` to ${start} in the request`,
    );
  }
  return start;
}

function requireSameTerms(existing: Invoice, terms: InvoiceTerms): void {
  const differences = Object.entries({
    account_id: existing.accountId !== terms.accountId,
    amount: existing.amount.value !== terms.amount.value || existing.amount.tokenId !== terms.amount.tokenId,
    expires_at: existing.expiresAt !== terms.expiresAt,
    reference: existing.reference !== terms.reference,
  }).flatMap(([name, differs]) => (differs ? [name] : []));
  if (differences.length === 0) return;
  throw new WalletServiceError(
    "InvoiceConflict",
    `an invoice with this idempotency key exists, and differs in ${differences.join(", ")}: repeat the original request unchanged, or use a new key`,
  );
}
