import { readFileSync } from "node:fs";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import {
  createIdempotencyKey,
  createServiceClient,
  type ServiceClientOptions,
  verifyWebhook,
  type WebhookEvent,
} from "@mobilecoin-ts/client/service";
import { httpApp, sendText, startHttpServer } from "@mobilecoin-ts/service/http";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  newWebhookSecret,
  signWebhook,
} from "../../../packages/wallet/service/src/api/rest/webhooks/signature.ts";
import { synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { API_KEY, SHOP, TestShop } from "../../../packages/wallet/service/src/testing/test-shop.ts";
import {
  FIELDS_FILE,
  generateFields,
  generateTypes,
  TYPES_FILE,
} from "../../../scripts/generate/client-types.ts";

const MOB = 10n ** 12n;
const payee = AccountKey.random().defaultSubaddress;
let shop: TestShop;

beforeAll(async () => {
  shop = await TestShop.open();
  shop.ledger.fund(payee, Array<bigint>(200).fill(1n));
  shop.ledger.fund(SHOP.defaultSubaddress, [5n * MOB, 5n * MOB]);
  await synced(shop.engine, shop.ledger);
});
afterAll(() => shop?.[Symbol.asyncDispose]());

const connect = (options: Partial<ServiceClientOptions> = {}) =>
  createServiceClient({ url: shop.served.url, apiKey: API_KEY, ...options });

/** Returns a client whose first request reaches the service, but loses its response. */
function connectUnreliably() {
  let count = 0;
  return connect({
    async fetch(url, init) {
      const response = await fetch(url, init);
      return count++ === 0 ? new Response("<html>Bad Gateway</html>", { status: 502 }) : response;
    },
  });
}

const order = (amount: string) => ({
  account_id: shop.accountId,
  idempotency_key: createIdempotencyKey(),
  recipient_public_address: encodePrintable({ kind: "publicAddress", address: payee }),
  amount,
});

test("the client's types match the service's schemas", async () => {
  const [rpc, http] = [await shop.call("/wallet/v2/openrpc.json"), await shop.call("/openapi.json")];
  expect(readFileSync(TYPES_FILE, "utf8"), "the types are out of date; run: npm run generate").toBe(
    await generateTypes(rpc.body, http.body),
  );
  expect(readFileSync(FIELDS_FILE, "utf8"), "the fields are out of date; run: npm run generate").toBe(
    generateFields(rpc.body, http.body),
  );
});

test("a withdrawal whose response is lost is paid once, and appears in the statement", async () => {
  const { withdrawals, statements, accounts } = connect();
  const request = order("1.5 MOB");
  const { id, fee_amount } = await connectUnreliably().withdrawals.create(request);
  await expect.poll(() => Array.fromAsync(withdrawals.events())).toMatchObject([{ transaction_log_id: id }]);
  expect(await Array.fromAsync(withdrawals.list())).toEqual([await withdrawals.get(request)]);
  const log = { ...(await withdrawals.get(request)), idempotency_key: request.idempotency_key };
  expect(await withdrawals.get(log)).toMatchObject({ id });
  await synced(shop.engine, shop.ledger);
  const value = `${(85n * MOB) / 10n - BigInt(fee_amount?.value ?? 0)}`;
  const { account_id } = request;
  expect((await accounts.get(account_id)).balance_per_token[0]?.unspent).toBe(value);
  expect((await statements.get({ account_id })).closing_balances).toEqual([{ value, token_id: "0" }]);
  expect(await new Response(await statements.csv({ account_id })).text()).toContain(",-1.5,");
  const withCommas = await statements.csv({ account_id, decimal_separator: "comma" });
  expect(await new Response(withCommas).text()).toContain(";-1,5;");
});

test("a sweep's dry run returns its quote and sends nothing", async () => {
  const { amount: _, ...request } = order("1 MOB");
  const sent = shop.ledger.proposed.length;
  const { quote } = await connect().withdrawals.sweep({ ...request, dry_run: true });
  expect(quote.total).toBe((await connect().accounts.get(request.account_id)).balance_per_token[0]?.unspent);
  expect(shop.ledger.proposed).toHaveLength(sent);
});

test("cancels with a withdrawal's original request, but rejects a misspelled option", async () => {
  const { withdrawals } = connect();
  const request = { ...order("1 MOB"), payment_request_id: "7" };
  const misspelled = { ...request, dryRun: true };
  await expect(withdrawals.cancel(misspelled)).rejects.toThrow("unknown field `dryRun`");
  await expect(withdrawals.cancel(request)).rejects.toMatchObject({ code: "TransactionLogNotFound" });
});

test("an error is unpaid only if the service says so and no request was lost", async () => {
  const code = "InsufficientFunds";
  await expect(connect().withdrawals.create(order("99 MOB"))).rejects.toMatchObject({
    code,
    outcome: "unpaid",
  });
  await expect(connectUnreliably().withdrawals.create(order("99 MOB"))).rejects.toMatchObject({
    code,
    outcome: "unknown",
  });
  await expect(connect().withdrawals.create({ ...order("1 MOB"), idempotency_key: "" })).rejects.toThrow(
    "createIdempotencyKey",
  );
  await expect(connect({ apiKey: "wrong" }).invoices.get("a")).rejects.toMatchObject({
    code: "Unauthorized",
  });
  await expect(connect().invoices.get("a")).rejects.toMatchObject({ code: "InvoiceNotFound" });
});

test("a repeated key with another amount is not unpaid while its withdrawal is pending or paid", async () => {
  const { withdrawals } = connect();
  const request = order("0.5 MOB");
  const expected = { code: "IdempotencyKeyReused", outcome: "unknown", data: { outcome: "unknown" } };
  shop.ledger.fate = "forgotten";
  const { id } = await withdrawals.create(request);
  shop.ledger.fate = "appended";
  await expect(withdrawals.create({ ...request, amount: "0.51 MOB" })).rejects.toMatchObject(expected);
  await shop.ledger.propose(shop.ledger.proposed.at(-1)!);
  await expect.poll(async () => (await withdrawals.get(request)).outcome).toBe("paid");
  await expect(withdrawals.create({ ...request, amount: "0.51 MOB" })).rejects.toMatchObject({
    ...expected,
    message: expect.stringContaining(id),
  });
});

test("an error names the mistake, without full-service's wording", async () => {
  const { invoices, accounts, withdrawals } = connect();
  const invoice = { account_id: shop.accountId, idempotency_key: "a", amount: "1 MOB", expires_in: 9 };
  const misspelled = { ...invoice, returnUrl: "https://shop.example" };
  await expect(invoices.create(misspelled)).rejects.toThrow("unknown field `returnUrl`");
  await expect(Reflect.apply(invoices.get, invoices, [undefined])).rejects.toThrow("invoice's id");
  await expect(accounts.get("0".repeat(64))).rejects.toThrow(/^no account has this id/);
  await expect(withdrawals.create(order("99 MOB"))).rejects.toThrow(/^insufficient funds/);
});

test("an aborted list yields no more entries", async () => {
  const { deposits, accounts } = connect();
  for (const list of [deposits.list.bind(deposits, {}), accounts.list]) {
    const stop = new AbortController();
    const entries = list({ signal: stop.signal })[Symbol.asyncIterator]();
    await entries.next();
    stop.abort();
    await expect(entries.next()).rejects.toBe(stop.signal.reason);
  }
});

test("a call that is unsafe to repeat is sent once", async () => {
  await expect(connectUnreliably().accounts.create()).rejects.toMatchObject({ code: "BadResponse" });
  const [, created, ...others] = await Array.fromAsync(connect().accounts.list());
  expect(others).toEqual([]);
  const address = await connectUnreliably().addresses.assign({
    account_id: created?.id ?? "",
    subaddress_index: 77,
  });
  expect(await Array.fromAsync(connect().addresses.list())).toContainEqual(address);
});

test("webhook messages of each topic are verified and typed", async () => {
  const { webhooks, invoices } = connect();
  shop.now = Math.floor(Date.now() / 1000);
  const secrets = new Map<string, Promise<{ secret: string }>>();
  const events: WebhookEvent[] = [];
  const app = httpApp().post("/:topic", async (c) => {
    events.push(await verifyWebhook(c.req.raw, (await secrets.get(c.req.param("topic")))?.secret));
    return sendText(c, 200, "");
  });
  await using receiver = await startHttpServer({ host: "127.0.0.1", port: 0, app });
  for (const topic of ["deposits", "invoices", "withdrawals"] as const)
    secrets.set(topic, webhooks.create({ url: `${receiver.url}/${topic}`, topic, allow_private: true }));
  await Promise.all(secrets.values());
  const invoice = await invoices.create({
    account_id: shop.accountId,
    idempotency_key: "a",
    amount: "2 MOB",
    expires_in: 900,
  });
  await shop.pay(invoice, [2n * MOB]);
  await connect().withdrawals.create(order("1 MOB"));
  const [paid] = await Array.fromAsync(invoices.list({ state: "paid" }));
  await expect
    .poll(() => events.toSorted((a, b) => a.topic.localeCompare(b.topic)))
    .toMatchObject([
      { topic: "deposits", id: paid?.deposits[0]?.public_key },
      { topic: "invoices", data: { invoice: { id: invoice.id, state: "paid" } } },
      { topic: "withdrawals", data: { outcome: "paid" } },
    ]);
  for (const { webhook } of (await shop.call("/webhooks")).body.webhooks)
    await shop.call("/webhooks/remove", { id: webhook.id });
});

test("a feed is read across pages from a stored cursor", async () => {
  const { deposits } = connect();
  const after = (await Array.fromAsync(deposits.list())).at(-1)?.cursor;
  const values = Array.from({ length: 201 }, (_, i) => BigInt(i + 1));
  await shop.pay({ subaddress_index: "0" }, values);
  expect(await Array.fromAsync(deposits.list({ after }), ({ amount }) => BigInt(amount.value))).toEqual(
    values,
  );
});

test("the deposit list selects an account and a token, across pages without a match", async () => {
  const { deposits } = connect();
  const other = AccountKey.random();
  const { id: account_id } = await shop.engine.importAccount({ accountKey: other });
  await shop.pay({ subaddress_index: "0" }, Array<bigint>(200).fill(1n));
  shop.ledger.fund(other.defaultSubaddress, [7n]);
  shop.ledger.fund(other.defaultSubaddress, [8n], 1n);
  shop.ledger.fund(other.defaultSubaddress, [9n]);
  await synced(shop.engine, shop.ledger);
  const found = await Array.fromAsync(deposits.list({ account_id, token_id: 0 }));
  expect(found.map(({ amount }) => amount.value)).toEqual(["7", "9"]);
  const resumed = deposits.list({ account_id, token_id: 0n, after: found[0]?.cursor });
  expect(await Array.fromAsync(resumed)).toEqual(found.slice(1));
});

test("a restricting option from a JavaScript caller is never dropped", async () => {
  const { accounts, addresses, deposits, invoices, withdrawals } = connect();
  const cases = [
    [deposits.list, { accountId: "a" }, "field `accountId`"],
    [deposits.list, { account_id: undefined }, "expected account_id"],
    [deposits.list, { token_id: "MOB" }, "expected token_id"],
    [deposits.list, { cursor: "a" }, "field `cursor`"],
    [deposits.list, { limit: 1 }, "field `limit`"],
    [withdrawals.events, "a cursor", "to be an object"],
    [withdrawals.events, { account_id: "a" }, "field `account_id`"],
    [invoices.events, { token_id: 0 }, "field `token_id`"],
    [invoices.list, { limit: 1 }, "field `limit`"],
    [addresses.list, { offset: 1 }, "field `offset`"],
    [withdrawals.list, { limit: 1 }, "field `limit`"],
    [accounts.list, { name: "a" }, "field `name`"],
  ] as const;
  for (const [list, argument, message] of cases)
    await expect(Array.fromAsync(Reflect.apply(list, undefined, [argument]))).rejects.toThrow(message);
  const options = { signal: undefined, dryRun: true };
  await expect(withdrawals.create(order("1 MOB"), options)).rejects.toThrow("field `dryRun`");
});

test("both verifiers accept any form of headers, and reject altered, old and unsigned messages", async () => {
  const [secret, body, now] = [newWebhookSecret(), '{"note":"größer"}', Math.floor(Date.now() / 1000)];
  const genuine = { ...signWebhook([secret], "a", now, body) };
  const check = async (headers: Record<string, string>, text = body) => {
    const request = new Request("https://shop.invalid", { method: "POST", headers, body: text });
    return verifyWebhook(request, secret).then(
      ({ id }) => id,
      ({ code }) => code,
    );
  };
  const upperCase = Object.fromEntries(
    Object.entries(genuine).map(([name, value]) => [name.toUpperCase(), value]),
  );
  expect(await check(upperCase)).toBe("a");
  expect(await check(genuine, `${body} `)).toBe("InvalidWebhook");
  for (const headers of [
    {},
    { ...genuine, "webhook-id": "b" },
    signWebhook([secret], "a", now - 301, body),
    signWebhook([newWebhookSecret()], "a", now, body),
  ])
    expect(await check({ ...headers })).toBe("InvalidWebhook");

  const endless = new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(1 << 20)) });
  const init = { method: "POST", headers: genuine, body: endless, duplex: "half" };
  await expect(verifyWebhook(new Request("https://shop.invalid", init), secret)).rejects.toThrow("exceeds");
});
