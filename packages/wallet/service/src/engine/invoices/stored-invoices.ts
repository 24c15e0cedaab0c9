import { equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type Connection, collect, type Read, read } from "../../database/program.ts";
import { type FoundEntry, mapEntries } from "../../database/table.ts";
import type { ManagedAccount } from "../accounts/managed-account.ts";
import type { Deposit, Invoice, InvoiceBook, InvoiceRecord, InvoiceTerms } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { ChainProblem } from "../ledger/chain-guard.ts";
import type { Tables } from "../store/tables.ts";
import { deriveInvoice, hashInvoice, isInvoiceIndex } from "./invoice-record.ts";

/** A row's sequence number is its expiry times this number, plus its position among invoices with that expiry. */
const POSITIONS_PER_SECOND = 1_000_000;

/** Returns the last position of `InvoiceBook.listByExpiry` that belongs to a time in Unix seconds. */
export function toExpiryPosition(time: number): number {
  return (time + 1) * POSITIONS_PER_SECOND - 1;
}

interface InvoiceContext {
  readonly connection: Connection;
  readonly tables: Tables;
  readonly findAccount: (id: string) => ManagedAccount;
  readonly accounts: ReadonlyMap<string, ManagedAccount>;
  /** Returns whether outputs from earlier blocks are waiting to be appended to the deposit feed. */
  readonly hasLateDeposits: () => boolean;
  /** Returns the reason why the store may belong to another chain. The deposit feed then lists nothing. */
  readonly findChainProblem: () => ChainProblem | undefined;
}

/** Stores the terms of invoices, and joins them with the deposit feed. */
export class StoredInvoices implements InvoiceBook {
  readonly #context: InvoiceContext;
  /** Orders creations and reads by expiry, so that no invoice is inserted behind a reader. */
  readonly #queue = new TaskQueue();
  /** The ids of the new invoices whose earlier payments may not be in the feed yet, keyed by account id. */
  readonly #unsearched = new Map<string, Set<string>>();
  /** The time of the latest position that a reader has received. */
  #listedUntil = 0;

  constructor(context: InvoiceContext) {
    this.#context = context;
  }

  create(terms: InvoiceTerms, now: number): Promise<Invoice> {
    return this.#queue.run(async () => {
      const { connection, tables, findAccount } = this.#context;
      const account = findAccount(terms.accountId);
      const { id, subaddressIndex } = deriveInvoice(account.keys, terms.idempotencyKey);
      const existing = await this.find(id);
      if (existing !== undefined) requireSameTerms(existing, terms);
      const value = { ...terms, id, subaddressIndex, address: account.addressAt(subaddressIndex) };
      const key = tables.hash("invoice index", subaddressIndex);
      const due = Math.max(terms.expiresAt, now + 1, this.#listedUntil + 1);
      const [after, before] = [toExpiryPosition(due - 1), toExpiryPosition(due) + 1];
      const row = {
        key,
        account: account.invoiceOwner,
        hashes: { id: tables.hash("invoice id", id) },
        value,
      };
      const unsearched = this.#findUnsearched(account.id) ?? new Set<string>();
      await account.trackInvoice(subaddressIndex, () =>
        connection.transact(function* () {
          if ((yield* tables.invoices.find({ key, account: row.account })).length > 0) return;
          const seq = Math.max(after + 1, yield* tables.invoices.findEnd({ after, before }));
          yield* tables.invoices.put([{ ...row, seq }]);
        }),
      );
      if (existing !== undefined) return existing;
      this.#unsearched.set(account.id, unsearched.add(id));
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

  async listByExpiry(after: number, until: number, limit: number) {
    const { connection, tables, findChainProblem } = this.#context;
    if (findChainProblem() !== undefined) return [];
    const range = { after, before: toExpiryPosition(until) + 1 };
    const rows = await this.#queue.run(async () => {
      const page = await read(connection, tables.invoices.take(range, limit));
      const last = Math.floor((page.at(-1)?.seq ?? 0) / POSITIONS_PER_SECOND);
      this.#listedUntil = Math.max(this.#listedUntil, last);
      return page;
    });
    const found = [];
    for (const row of rows) {
      const invoice = await read(connection, this.#join(row));
      if (!invoice.isSearched) break;
      found.push({ position: row.seq, invoice });
    }
    return found;
  }

  /** Returns the ids of an account's new invoices, or undefined if the feed has all of their earlier payments. */
  #findUnsearched(accountId: string): Set<string> | undefined {
    const { accounts, hasLateDeposits } = this.#context;
    const opened = accounts.get(accountId)?.opened;
    const isSearching = opened?.needsSync || opened?.deposits.hasArrivals || hasLateDeposits();
    if (!isSearching) this.#unsearched.delete(accountId);
    return this.#unsearched.get(accountId);
  }

  /** Returns the id of the account that has an invoice's keys, or the stored id if there is none. */
  #findAccountId(owner: string, storedId: string): string {
    const { accounts } = this.#context;
    if (accounts.has(storedId)) return storedId;
    return [...accounts.values()].find(({ invoiceOwner }) => invoiceOwner === owner)?.id ?? storedId;
  }

  *#join({ account: owner, value }: Pick<FoundEntry<InvoiceRecord>, "account" | "value">): Read<Invoice> {
    const { tables, findChainProblem } = this.#context;
    const accountId = this.#findAccountId(owner, value.accountId);
    // This is checked first, so that a search that finishes during the read does not vouch for it.
    const isSearched = this.#findUnsearched(accountId)?.has(value.id) !== true;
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
    return { ...value, accountId, isSearched, deposits };
  }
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
