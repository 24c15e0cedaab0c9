import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type Connection, collect, type Read, read } from "../../database/program.ts";
import { type FoundEntry, mapEntries, type Where } from "../../database/table.ts";
import type { ManagedAccount } from "../accounts/managed-account.ts";
import type { Deposit, Invoice, InvoiceBook, InvoiceRecord, InvoiceTerms } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { Tables } from "../store/tables.ts";
import { deriveInvoice, hashInvoice } from "./invoice-record.ts";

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
  /** Returns whether the store belongs to another chain. The deposit feed then lists nothing. */
  readonly isOnOtherChain: () => boolean;
}

/** Stores the terms of invoices, and joins them with the deposit feed. */
export class StoredInvoices implements InvoiceBook {
  readonly #context: InvoiceContext;
  /** Orders creations and reads by expiry, so that no invoice is inserted behind a reader. */
  readonly #queue = new TaskQueue();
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
      const key = hashInvoice(tables, value)!;
      const due = Math.max(terms.expiresAt, now + 1, this.#listedUntil + 1);
      const [after, before] = [toExpiryPosition(due - 1), toExpiryPosition(due) + 1];
      const row = {
        key,
        account: tables.hash("account", account.id),
        hashes: { id: tables.hash("invoice id", id) },
        value,
      };
      await account.trackInvoice(subaddressIndex, () =>
        connection.transact(function* () {
          if ((yield* tables.invoices.find({ key })).length > 0) return;
          const seq = Math.max(after + 1, yield* tables.invoices.findEnd({ after, before }));
          yield* tables.invoices.put([{ ...row, seq }]);
        }),
      );
      return read(connection, this.#join(row));
    });
  }

  find(id: string): Promise<Invoice | undefined> {
    return this.#find({ id: this.#context.tables.hash("invoice id", id) });
  }

  async findByDeposit(deposit: Pick<Deposit, "accountId" | "subaddressIndex">): Promise<Invoice | undefined> {
    const key = hashInvoice(this.#context.tables, deposit);
    return key === null ? undefined : this.#find({ key });
  }

  async listByExpiry(after: number, until: number, limit: number) {
    const { connection, tables } = this.#context;
    const rows = await this.#queue.run(() => {
      this.#listedUntil = Math.max(this.#listedUntil, until);
      return read(connection, tables.invoices.take({ after, before: toExpiryPosition(until) + 1 }, limit));
    });
    const found = [];
    for (const row of rows)
      found.push({ position: row.seq, invoice: await read(connection, this.#join(row)) });
    return found;
  }

  async #find(where: Where): Promise<Invoice | undefined> {
    const { connection, tables } = this.#context;
    const [row] = await read(connection, tables.invoices.find(where));
    return row && read(connection, this.#join(row));
  }

  *#join({ key, value }: Pick<FoundEntry<InvoiceRecord>, "key" | "value">): Read<Invoice> {
    const { tables, isOnOtherChain } = this.#context;
    if (isOnOtherChain()) return { ...value, deposits: [] };
    const deposits = yield* collect(
      tables.deposits.list(
        { invoice: key },
        mapEntries((entry) => {
          const { publicKey, value, tokenId, blockIndex, receivedAt } = entry.value.record;
          return { publicKey, amount: { value, tokenId }, blockIndex, receivedAt };
        }),
      ),
    );
    return { ...value, deposits };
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
