import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { AccountKey, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import type { LedgerAccess } from "@mobilecoin-ts/sdk";
import {
  backUpWalletService,
  startWalletService,
  type WalletServiceOptions,
} from "@mobilecoin-ts/wallet-service";
import { z } from "zod";
import { temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import {
  invoiceEventsSchema,
  LATEST_EXPIRY,
  readUntil,
  ServiceClient,
  withdrawalsSchema,
} from "./clients.ts";
import type { Expected } from "./expected.ts";
import { MOB } from "./ledger-scenarios.ts";
import { loseFirstTransaction } from "./lossy-ledger.ts";
import { dumpDatabase } from "./sql-dump.ts";

/** Pays an address or a payment request, and waits for the block. */
export type Fund = (to: PublicAddress | string, amount: bigint) => Promise<void>;

/** The recorded invoices, each for 2 MOB. */
const INVOICES = [
  { state: "expired", received: 0n, expiry: "1700000000", isCancelled: false },
  { state: "open", received: 0n, expiry: LATEST_EXPIRY, isCancelled: false },
  { state: "partly_paid", received: MOB, expiry: LATEST_EXPIRY, isCancelled: false },
  { state: "paid", received: 2n * MOB, expiry: LATEST_EXPIRY, isCancelled: false },
  { state: "open", received: 0n, expiry: LATEST_EXPIRY, isCancelled: true },
] as const;

/** Creates the SQLite store `service`, its backup `service.backup` and the PostgreSQL dump `service.sql` in a directory. */
export async function recordServiceData(directory: string, network: LedgerAccess, fund: Fund) {
  const folder = join(directory, "service");
  const service = await fillStore({ folder }, network, fund);
  await backUpWalletService(folder, join(directory, "service.backup"));

  using postgres = temporaryPostgres();
  const { url } = postgres;
  const postgresService = await fillStore(
    { folder: join(directory, "machine"), database: { url } },
    network,
    fund,
  );
  writeFileSync(join(directory, "service.sql"), dumpDatabase(url));
  return { service, postgresService };
}

async function fillStore(
  options: Pick<WalletServiceOptions, "folder" | "database">,
  ledger: LedgerAccess,
  fund: Fund,
): Promise<Expected["service"]> {
  const passphrase = "released";
  const network = loseFirstTransaction(ledger);
  await using service = await startWalletService({
    ...options,
    network,
    passphrase,
    port: 0,
    noApiKey: true,
  });
  const accountKey = AccountKey.random();
  const { id: accountId } = await service.engine.importAccount({ accountKey });
  const settings = { name: "shop", scopes: ["read", "build", "submit", "manage"] };
  const created = await new ServiceClient(service.url).request(
    "/keys",
    z.object({ secret: z.string() }),
    settings,
  );
  const client = new ServiceClient(service.url, created.secret);
  const balanceSchema = z.object({
    balance_per_token: z.record(z.string(), z.object({ unspent: z.string() })),
  });
  const waitForBalance = (value: bigint) =>
    readUntil(
      () => client.call("get_account_status", { account_id: accountId }, balanceSchema),
      (status) => status.balance_per_token[0]?.unspent === String(value),
    );

  await fund(accountKey.defaultSubaddress, 10n * MOB);
  await waitForBalance(10n * MOB);
  const address = AccountKey.random().defaultSubaddress;
  const request = {
    account_id: accountId,
    recipient_public_address: encodePrintable({ kind: "publicAddress", address }),
    amount: { value: String(3n * MOB), token_id: "0" },
    idempotency_key: "withdrawal-1",
  };
  const waitForWithdrawals = (count: number) =>
    readUntil(
      () => client.request("/withdrawals", withdrawalsSchema),
      (page) => page.withdrawals.length === count,
    );
  const cancelledKey = { account_id: accountId, idempotency_key: "withdrawal-0" };
  const cancelled = { ...request, ...cancelledKey };
  await client.call("build_and_submit_transaction", cancelled, z.object({}));
  await client.call("cancel_transaction", cancelledKey, z.object({}));
  await waitForWithdrawals(1);
  const logId = await client.pay(request);

  const invoices = [];
  for (const { state, received, expiry, isCancelled } of INVOICES) {
    const terms = {
      account_id: accountId,
      idempotency_key: `order-${isCancelled ? "cancelled" : state}`,
      amount: { value: String(2n * MOB), token_id: "0" },
      expires_at: expiry,
      reference: "Order 1042",
      return_url: "https://shop.example.com/orders/1042",
    };
    const { id, payment_request } = await client.createInvoice(terms);
    if (received > 0n) await fund(payment_request, received);
    if (isCancelled) await client.request("/invoices/cancel", z.object({}), { id });
    const invoice = await readUntil(
      () => client.getInvoice(id),
      (current) => current.state === state,
    );
    invoices.push({ request: terms, invoice });
  }
  const unspent = 4n * MOB;
  const sweepRequest = {
    account_id: accountId,
    recipient_public_address: request.recipient_public_address,
    reserve_value: String(unspent),
    idempotency_key: "sweep-1",
  };
  const sweep = { request: sweepRequest, logId: await client.pay(sweepRequest, "build_and_submit_sweep") };
  const { withdrawals: events } = await waitForWithdrawals(3);
  await waitForBalance(unspent);
  const { invoice_events: invoiceEvents } = await readUntil(
    () => client.request("/invoices/events", invoiceEventsSchema),
    (page) => page.invoice_events.length === 3,
  );
  const feed = z.object({ deposits: z.array(z.looseObject({})), cursor: z.string() });
  const { deposits, cursor } = await client.request("/deposits", feed);
  const apiKey = created.secret;
  const checkout = { name: "checkout", scopes: ["invoices"] };
  const { secret: invoicesKey } = await client.request("/keys", z.object({ secret: z.string() }), checkout);
  return {
    passphrase,
    accountId,
    unspent: String(unspent),
    apiKey,
    invoicesKey,
    cursor,
    logId,
    request,
    deposits,
    invoices,
    invoiceEvents,
    withdrawals: { events, cancelled, sweep },
  };
}
