import { once } from "node:events";
import { text } from "node:stream/consumers";
import { AccountKey } from "@mobilecoin-ts/account";
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { httpRequest } from "../../testing/http-request.ts";
import { API_KEY, TestShop } from "../../testing/test-shop.ts";
import { ROUTES } from "./routes.ts";

const headers = { "x-api-key": API_KEY };
const KEY = { name: "payer", scopes: ["submit"] };
let shop: TestShop;

beforeAll(async () => {
  shop = await TestShop.open();
  const other = AccountKey.random();
  await shop.engine.importAccount({ accountKey: other });
  shop.ledger.fund(other.defaultSubaddress, [50n]);
  await shop.pay({ subaddress_index: "0" }, [1n]);
});
afterAll(() => shop?.[Symbol.asyncDispose]());

async function expectRejection(path: string, message: string, body?: object): Promise<void> {
  expect(await shop.call(path, body), path).toMatchObject({
    status: 400,
    body: { error: { code: "InvalidArgument", message: expect.stringContaining(message) } },
  });
}

test("OpenAPI describes every route under a unique id", async () => {
  const { paths } = (await shop.call("/openapi.json")).body;
  for (const { path, method, scope } of ROUTES)
    expect(paths[path][method.toLowerCase()].security).toEqual([{ apiKey: [scope] }]);
  expect(paths["/invoices"].post.description).toContain("scope `invoices`");
  expect(new Set(ROUTES.map(({ operationId }) => operationId)).size).toBe(ROUTES.length);
});

test("the deposit feed neither lists other accounts for account_id nor restarts for cursor", async () => {
  const { deposits, cursor } = (await shop.call("/deposits")).body;
  expect(deposits).toHaveLength(2);
  await expectRejection(`/deposits?account_id=${shop.accountId}`, "parameter account_id");
  await expectRejection(`/deposits?cursor=${cursor}`, "did you mean after?");
  expect((await shop.call(`/deposits?after=${cursor}&after=${cursor}`)).body.deposits).toEqual([]);
});

test.each(["from_cursor", "since_block", "to_block_index", "first_block_index", "acount_id"])(
  "the deposit feed rejects %s",
  (name) => expectRejection(`/deposits?${name}=1`, name),
);

test("a key can be revoked by sending its whole record", async () => {
  const { key } = (await shop.call("/keys", { ...KEY, daily_limits: { 0: "1" } })).body;
  await expectRejection("/keys/revoke", "dry_run", { ...key, dry_run: true });
  expect((await shop.call("/keys/revoke", key)).body.key.revoked_at).toBeGreaterThan(0);
});

test("every read matches its schema, and rejects every unknown parameter", async () => {
  await shop.call("/keys", { ...KEY, daily_limits: { 0: "1" } });
  const required: Record<string, string> = {
    "/statement": `account_id=${shop.accountId}`,
    "/invoices": `id=${(await shop.create("a")).id}`,
  };
  for (const { path, response } of ROUTES.filter(({ method }) => method === "GET")) {
    const url = `${path}?${required[path] ?? ""}`;
    expect(response.schema.safeParse((await shop.call(url)).body).error, url).toBeUndefined();
    for (const name of [
      "_",
      "request_id",
      "accountId",
      "token_id",
      "cursor",
      "status",
      "order",
      "idempotency_key",
    ])
      await expectRejection(`${url}&${name}=1`, `parameter ${name}`);
  }
});

test.each([
  ["/deposits?public_key=1", "parameter public_key"],
  ["/deposits?amount[token_id]=1", "parameter amount[token_id]"],
  ["/deposits?lastEventId=1", "did you mean after?"],
  ["/deposits?aftr=1", "did you mean after?"],
  ["/deposits/uncertain?reason=ambiguous", "parameter reason"],
  ["/withdrawals?transactionLogId=1", "parameter transactionLogId"],
  ["/invoices/events?invoice_id=1", "parameter invoice_id"],
  ["/approvals/pending?id=1", "parameter id"],
  ["/audit-log?by=operator", "parameter by"],
  ["/keys?scope=read", "parameter scope"],
  ["/invoices?id=a&state=paid", "with id does not support the parameter state"],
  ["/statement?account_id=a&account_id=b", "different values for the parameter account_id"],
])("GET %s is rejected", (path, message) => expectRejection(path, message));

test.each([
  ["/approvals", "parameter note", { id: 1, approve: true, note: "a" }],
  ["/approvals?note=a", "parameter note", { id: 1, approve: true }],
  ["/approvals?approve=false", "only from the body", { id: 1, approve: true }],
  ["/keys", "did you mean daily_limits?", { ...KEY, daily_limit: { 0: "1" } }],
  ["/keys", "parameter allowed_ips", { ...KEY, allowed_ips: [] }],
  ["/keys/change", "did you mean max_fees?", { id: "a", settings: { ...KEY, maxFees: {} } }],
  ["/keys/change", "parameter max_fees", { id: "a", settings: KEY, max_fees: {} }],
  ["/keys/revoke", "parameter scopes", { id: "a", scopes: ["submit"] }],
  ["/keys/revoke?dry_run=true", "parameter dry_run", { id: "a" }],
  ["/webhooks", "parameter account_id", { topic: "deposits", account_id: "a" }],
  ["/webhooks", "parameter enabled_events", { topic: "deposits", enabled_events: [] }],
  ["/webhooks", "parameter secret", { topic: "deposits", secret: "a" }],
  ["/webhooks", "parameter note", { topic: "deposits", note: null }],
  ["/keys/revoke", "parameter note", { id: "a", note: "a" }],
  ["/keys/revoke", "a JSON object", ["a"]],
  ["/webhooks/remove?_=1", "parameter _", { id: "a" }],
  ["/webhooks/resume", "parameter after", { id: "a", after: "b" }],
])("POST %s is rejected: %s", (path, message, body) => expectRejection(path, message, body));

test("a listed key can be sent back as settings", async () => {
  const { key } = (await shop.call("/keys", KEY)).body;
  expect((await shop.call("/keys/change", { id: key.id, settings: key })).body).toEqual({ key });
});

test("changing a key keeps the settings that are omitted, and removes only those that are null", async () => {
  const limits = {
    calls_per_minute: 60,
    daily_limits: { 0: "500" },
    approval_above: { 0: "10" },
    allowed_addresses: [],
    max_fees: { 0: "5", 1: "6" },
  };
  const { key } = (await shop.call("/keys", { ...KEY, ...limits })).body;
  const change = async (settings: object) =>
    (await shop.call("/keys/change", { id: key.id, settings })).body.key;
  expect(await change(KEY)).toEqual(key);
  expect(await change({ daily_limits: { 1: "900" }, max_fees: { 0: "7" } })).toEqual({
    ...key,
    daily_limits: { 1: "900" },
    max_fees: { 0: "7", 1: "6" },
  });
  for (const name of Object.keys(limits)) {
    await change(limits);
    expect(await change({ [name]: null })).toEqual({ ...key, [name]: undefined });
  }
});

test("a restriction in a header or in the body of a GET is rejected", async () => {
  const { url } = shop.served;
  const dryRun = await httpRequest(`${url}/keys`, { headers: { ...headers, "x-dry-run": "1" }, json: KEY });
  expect(dryRun.text).toContain("parameter x-dry-run");
  const get = { method: "GET", headers: { ...headers, "content-length": "13" }, json: { after: "a" } };
  expect((await httpRequest(`${url}/deposits`, get)).text).toContain("only from the query");
});

test.each(["account_id", "cursor", "limit"])("every stream rejects %s", async (name) => {
  for (const { path } of ROUTES.filter(({ feed }) => feed !== undefined)) {
    const url = `${shop.served.url}${path}?${name}=1`;
    const events = await fetch(url, { headers: { ...headers, accept: "text/event-stream" } });
    expect(events.status).toBe(400);
    const [, response] = await once(new WebSocket(url, { headers }), "unexpected-response");
    expect(await text(response)).toContain(`parameter ${name}`);
  }
});
