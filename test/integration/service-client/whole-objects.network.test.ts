/** Passes whole requests and responses to the typed client. */
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { createIdempotencyKey, createServiceClient, type ServiceClient } from "@mobilecoin-ts/client/service";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { txHash } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { MOB, synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { API_KEY, SHOP, TestShop } from "../../../packages/wallet/service/src/testing/test-shop.ts";

const payee = AccountKey.random().defaultSubaddress;

/** Returns the first item of a list. */
async function readFirst<T>(items: AsyncIterable<T>): Promise<T> {
  for await (const item of items) return item;
  throw new Error("the list is empty");
}

describe("the typed client", () => {
  let shop: TestShop;
  let service: ServiceClient;

  beforeEach(async () => {
    shop = await TestShop.open();
    // With an index limit, the account can assign an address by its index.
    await shop.engine.removeAccount(shop.accountId);
    await shop.engine.importAccount({ accountKey: SHOP }, { subaddressIndexLimit: 20n });
    shop.ledger.fund(payee, Array<bigint>(40).fill(1n));
    shop.ledger.fund(SHOP.defaultSubaddress, [5n * MOB, 5n * MOB]);
    await synced(shop.engine, shop.ledger);
    service = createServiceClient({ url: shop.served.url, apiKey: API_KEY });
  });
  afterEach(() => shop?.[Symbol.asyncDispose]());

  const createSweep = () => ({
    account_id: shop.accountId,
    idempotency_key: createIdempotencyKey(),
    recipient_public_address: encodePrintable({ kind: "publicAddress", address: payee }),
  });
  const createRequest = () => ({ ...createSweep(), amount: "1 MOB", comment: "order 7" });

  async function waitForEvent(key: string) {
    const find = async () =>
      (await Array.fromAsync(service.withdrawals.events())).find((event) => event.idempotency_key === key);
    await expect.poll(find, { timeout: 20_000 }).toBeDefined();
    return (await find()) ?? expect.unreachable();
  }

  test("pays a stored request once, and finds it by its request, log or event", async () => {
    const { withdrawals } = service;
    const request = createRequest();
    const log = await withdrawals.create(request);
    const event = await waitForEvent(request.idempotency_key);
    const paid = { id: log.id, outcome: "paid" };
    for (const whole of [request, log, event, { ...request, ...log }]) {
      expect(await withdrawals.get(whole)).toMatchObject(paid);
      expect(await withdrawals.create({ ...request, ...whole, amount: request.amount })).toMatchObject(paid);
    }
    for (const whole of [request, await withdrawals.get(log), event])
      expect(await Array.fromAsync(withdrawals.list(whole))).toMatchObject([paid]);
    expect(await withdrawals.cancel(event)).toMatchObject({ outcome: "paid" });
  });

  test.for(["request", "log", "key"] as const)("cancels a pending withdrawal by its %s", async (kind) => {
    const { withdrawals } = service;
    const { public_address_b58 } = await service.addresses.assign({
      account_id: shop.accountId,
      subaddress_index: 3,
    });
    const request = { ...createRequest(), fee_token_id: "0", payment_request_id: "7" };
    const { account_id, idempotency_key } = request;
    shop.ledger.fate = "forgotten";
    const log = await withdrawals.create(request);
    const whole = {
      request: { ...request, spend_subaddress: public_address_b58 },
      log,
      key: { account_id, idempotency_key },
    }[kind];
    const paying = txHash(shop.ledger.proposed[0] ?? expect.unreachable());
    const findCancellation = () => shop.ledger.proposed.find((tx) => !equalBytes(txHash(tx), paying));
    await withdrawals.cancel({ ...whole, dry_run: true });
    expect(await withdrawals.get(log)).toMatchObject({ is_cancel_requested: false });

    // The network resumes once the payment is stopped, so that only the cancellation can land.
    const resume = async () => {
      await expect
        .poll(() => withdrawals.get(log), { timeout: 20_000 })
        .toMatchObject({ is_cancel_requested: true });
      await expect.poll(findCancellation, { timeout: 20_000 }).toBeDefined();
      shop.ledger.fate = "appended";
      await shop.ledger.propose(findCancellation() ?? expect.unreachable());
    };
    await Promise.all([withdrawals.cancel(whole), resume()]);
    await expect
      .poll(() => withdrawals.cancel(whole), { timeout: 20_000 })
      .toMatchObject({ outcome: "unpaid" });
  });

  test("a cancellation with an unknown field stores its stop, sends nothing and throws", async () => {
    const { withdrawals } = service;
    shop.ledger.fate = "forgotten";
    const [first, second] = [
      await withdrawals.create(createRequest()),
      await withdrawals.create(createRequest()),
    ];
    const row = { ...first, max_fee: "1" };
    await expect(withdrawals.cancel(row)).rejects.toMatchObject({ name: "TypeError", outcome: "unknown" });
    const options = { signal: undefined, final: true };
    await expect(
      withdrawals.cancel({ account_id: shop.accountId, transaction_log_id: second.id }, options),
    ).rejects.toThrow(/^no cancellation was sent: unknown field `final`[^.]*$/);
    const stopped = { status: "pending", is_cancel_requested: true };
    expect(await Array.fromAsync(withdrawals.list())).toMatchObject([stopped, stopped]);
  });

  test("plain JSON-RPC pays a row with bookkeeping columns, but not one that could restrict the payment", async () => {
    const request = { ...createRequest(), amount: { value: "1", token_id: "0" } };
    const call = async (method: string, columns: object) =>
      (await shop.call("/wallet/v2", { id: 1, method, params: { ...request, ...columns } })).body;
    for (const name of ["currency", "token_id", "fee_amount", "account", "to", "expires_at", "send_after"])
      expect(await call("build_and_submit_transaction", { [name]: "7" })).toMatchObject({
        error: { data: { code: "InvalidParams" } },
      });
    const columns = {
      status: "new",
      retry_after: 1,
      max_attempts: 3,
      block: 9,
      balance_after: 1,
      account_no: 7,
      to: request.recipient_public_address,
    };
    expect(await call("build_and_submit_transaction", columns)).toHaveProperty("result");
    expect(await call("get_transaction_log", { ...columns, currency: "7" })).toHaveProperty("result");
  });

  test("plain JSON-RPC reads accept whole objects, but no unsupported filter", async () => {
    const request = createRequest();
    const log = await service.withdrawals.create(request);
    const event = await waitForEvent(request.idempotency_key);
    const address = await service.addresses.assign({ account_id: shop.accountId, subaddress_index: 7 });
    const deposit = await readFirst(service.deposits.list());
    const invoice = await service.invoices.create(shop.terms("order-7"));
    const findError = async (method: string, params: object) =>
      (await shop.call("/wallet/v2", { jsonrpc: "2.0", id: 1, method, params })).body.error?.data.code;
    const stored = { ...request, amount: { value: "1", token_id: "0" } };
    for (const [method, objects] of Object.entries({
      get_account_status: [stored, log, event, address, deposit, invoice],
      get_txo: [deposit],
      get_confirmations: [event],
      get_address: [address],
      get_txos: [stored, address, deposit],
    }))
      for (const whole of objects) expect.soft(await findError(method, whole), method).toBeUndefined();
    const { metadata: _, ...filter } = address;
    for (const params of [filter, { ...stored, subaddress_index: "7" }, { ...deposit, unspent: true }])
      expect(await findError("get_txos", params)).toBe("InvalidParams");
    expect(await findError("get_account_status", { account_id: shop.accountId, token_id: "1" })).toBe(
      "InvalidParams",
    );
  });

  test("passes addresses, deposits and invoices back whole", async () => {
    const { addresses, deposits, invoices, withdrawals } = service;
    const address = await addresses.assign({
      account_id: shop.accountId,
      metadata: "customer 7",
      subaddress_index: 7,
    });
    expect(await addresses.assign(address)).toEqual(address);
    await shop.pay(address, [MOB]);
    const deposit = (await Array.fromAsync(deposits.list())).at(-1) ?? expect.unreachable();
    expect(await addresses.assign({ ...deposit, metadata: address.metadata })).toEqual(address);

    const invoice = await invoices.create(shop.terms("order-7"));
    expect(await invoices.create(invoice)).toMatchObject({ id: invoice.id });
    expect(await readFirst(invoices.list({ state: "open" }))).toEqual(await invoices.get(invoice.id));
    for (const whole of [address, deposit, invoice])
      expect(await Array.fromAsync(addresses.list(whole))).toContainEqual(address);
    await expect(withdrawals.get(invoice)).rejects.toMatchObject({ code: "TransactionLogNotFound" });
    await shop.pay(invoice, [1n]);
    await expect.poll(() => readFirst(invoices.events())).toMatchObject({ invoice: { id: invoice.id } });
    expect(await invoices.cancel(invoice.id)).toMatchObject({ state: "partly_paid" });
  });

  test("manages accounts and webhooks, and reads statements", async () => {
    const { accounts, statements, webhooks } = service;
    const account = await accounts.create({ name: "second" });
    const row = { ...account, mnemonic: generateMnemonic() };
    expect(await accounts.import(row)).toMatchObject({ name: "second" });
    expect(await Array.fromAsync(accounts.list())).toHaveLength(3);
    expect(await accounts.get(account.id)).toMatchObject({ account: { id: account.id } });

    await synced(shop.engine, shop.ledger);
    const query = { account_id: shop.accountId };
    expect((await statements.get(query)).movements).not.toEqual([]);
    expect(await new Response(await statements.csv(query)).text()).toContain("MOB");

    // No approval is requested here, so nothing is delivered.
    const { webhook } = await webhooks.create({
      url: shop.served.url,
      topic: "approvals",
      allow_private: true,
    });
    const { redirects: _, ...settings } = webhook;
    expect(await webhooks.create({ ...settings, url: `${webhook.url}?2` })).toHaveProperty("secret");
  });

  test("sweeps, and identifies the sweep by its request, but cannot sweep with a payment's request", async () => {
    const { withdrawals } = service;
    await expect(withdrawals.sweep(createRequest())).rejects.toThrow("unknown field `amount`");
    const request = { ...createSweep(), token_id: 0, reserve_value: MOB, max_fee_value: MOB };
    const { id } = await withdrawals.sweep(request);
    await waitForEvent(request.idempotency_key);
    expect(await withdrawals.get(request)).toMatchObject({ id });
    expect(await withdrawals.cancel(request)).toMatchObject({ outcome: "paid" });
  });
});
