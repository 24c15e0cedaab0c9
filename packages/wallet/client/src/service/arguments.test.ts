import { beforeEach, expect, test } from "vitest";
import { createServiceClient } from "./create-client.ts";

const url = "http://wallet-service.invalid";
let sent: unknown[];
const service = createServiceClient({
  url,
  maxRetries: 0,
  async fetch(_, { body }) {
    sent.push(typeof body === "string" ? JSON.parse(body) : body);
    return new Response(null, { status: 404 });
  },
});
const { accounts, addresses, deposits, invoices, statements, webhooks, withdrawals } = service;

beforeEach(() => {
  sent = [];
});

const account = { account_id: "a" };
const id = { ...account, idempotency_key: "k" };
const sweep = { ...id, recipient_public_address: "b" };
const payment = { ...sweep, amount: "1 MOB" };

/** Calls a method as JavaScript would, and reads the first item of a list. */
async function call(method: (...args: never[]) => unknown, ...args: unknown[]): Promise<unknown> {
  const result: Promise<unknown> | AsyncGenerator = Reflect.apply(method, undefined, args);
  return "next" in result ? result.next() : result;
}

/** Each method except `withdrawals.cancel`, with the arguments that precede its options. */
const CALLS = [
  [accounts.create, {}],
  [accounts.import, { mnemonic: "m" }],
  [accounts.get, "a"],
  [accounts.list],
  [addresses.assign, account],
  [addresses.list, account],
  [deposits.list, account],
  [withdrawals.settle, payment],
  [withdrawals.create, payment],
  [withdrawals.sweep, sweep],
  [withdrawals.get, id],
  [withdrawals.list, account],
  [withdrawals.events, {}],
  [invoices.create, { ...id, amount: "1 MOB", expires_in: 9 }],
  [invoices.get, "i"],
  [invoices.cancel, "i"],
  [invoices.recheck, "i"],
  [invoices.list, {}],
  [invoices.events, {}],
  [service.follow, "invoices", {}],
  [statements.get, account],
  [statements.csv, account],
  [webhooks.create, { url, topic: "deposits" }],
] as const;

test.for(CALLS.map((row) => ({ row })))(
  "a method checks each argument before it sends anything (%#)",
  async ({ row }) => {
    const [method, ...leading] = row;
    const valid: readonly unknown[] = [...leading, {}];
    for (const [i, argument] of valid.entries()) {
      const strays = typeof argument === "object" ? [{ ...argument, note: null }, "text"] : [{}];
      for (const wrong of [...strays, 7, null, [], new AbortController().signal, Promise.resolve()])
        await expect(call(method, ...valid.with(i, wrong))).rejects.toThrow(TypeError);
    }
    expect(sent).toEqual([]);

    const unset = valid.map((argument) =>
      typeof argument === "object" ? { ...argument, note: undefined } : argument,
    );
    await expect(call(method, ...unset)).rejects.toMatchObject({ code: "BadResponse" });
  },
);

test.for([
  [accounts.create, { fog_info: { report_url: "fog://a", reportId: "" } }, "`reportId` in fog_info"],
  [withdrawals.create, { ...payment, amount: { value: 1n, tokenId: 0n, currency: "usd" } }, "`currency`"],
  [withdrawals.create, { ...payment, amount: { value: 1n, tokenId: 0n, token_id: "1" } }, "`token_id`"],
  [withdrawals.create, { ...payment, amount: { value: 2 ** 60, tokenId: 0n } }, "below 2^53"],
  [withdrawals.create, { ...payment, amount: 5n }, "got a bigint"],
  [withdrawals.create, { ...payment, status: "new" }, "`status`"],
  [withdrawals.create, { ...payment, input_txo_ids: "a" }, "expected input_txo_ids to be an array"],
  [withdrawals.get, { ...payment, payee_count: "1" }, "`payee_count`"],
  [withdrawals.sweep, { ...sweep, dry_run: "false" }, "expected dry_run to be true or false"],
  [invoices.list, { state: ["paid"] }, "expected state to be a string"],
  [invoices.list, { expires_from: new Date(0) }, "expected expires_from to be a bigint"],
  [invoices.list, { limit: 1 }, "`limit`"],
] as const)("rejects a field with the outcome unknown (%#)", async ([method, params, message]) => {
  const error = { name: "TypeError", outcome: "unknown", message: expect.stringContaining(message) };
  await expect(call(method, params)).rejects.toMatchObject(error);
  expect(sent).toEqual([]);
});

const LATER = { payee_count: "1", risk: { score: 2 } };
const log = { ...id, id: "l", output_txos: [], ...LATER };
const deposit = {
  ...account,
  txo_id: "t",
  public_key: "00",
  amount: { value: "1", token_id: "0", ...LATER },
  ...LATER,
};

test.for([
  [withdrawals.cancel, { ...log, final: true }],
  [withdrawals.cancel, { ...id, payees: [], ...LATER }],
  [withdrawals.get, log],
  [withdrawals.create, { ...log, ...payment }],
  [withdrawals.create, { ...payment, amount: deposit.amount }],
  [withdrawals.settle, { ...log, ...payment, amount: deposit.amount }],
  [addresses.assign, { ...deposit, amount: { value: "1", token_id: "0" } }],
  [addresses.list, { ...account, public_address_b58: "b", subaddress_index: "1", ...LATER }],
  [accounts.create, { id: "a", main_address: "b", ...LATER }],
  [invoices.create, { ...id, amount: deposit.amount, payment_request: "r", state: "open", ...LATER }],
  [webhooks.create, { url, topic: "deposits", id: "w", created_at: "1", ...LATER }],
] as const)(
  "a returned object may have a later service's fields, which are not sent (%#)",
  async ([method, params]) => {
    await expect(call(method, params)).rejects.toMatchObject({ code: "BadResponse" });
    expect(sent).toHaveLength(1);
    expect(JSON.stringify(sent)).not.toMatch(/payee_count|risk/);
  },
);

test.for(["dryRun", "dry_run", "dryrun", "max_fee", "maxTotal", "fee_valeu", "signal"])(
  "a returned object does not hide the caller's field %s",
  async (name) => {
    await expect(call(withdrawals.create, { ...log, ...payment, [name]: "1" })).rejects.toThrow(
      `\`${name}\``,
    );
    expect(sent).toEqual([]);
  },
);

test("a returned object keeps this release's fields, by which the service recognizes it", async () => {
  await expect(call(withdrawals.cancel, log)).rejects.toMatchObject({ code: "BadResponse" });
  expect(sent).toMatchObject([{ params: { id: "l", output_txos: [] } }]);
});

test("sends a parameter that the argument inherits", async () => {
  await expect(withdrawals.sweep(Object.assign(Object.create({ dry_run: true }), sweep))).rejects.toThrow();
  expect(sent).toMatchObject([{ params: { dry_run: true } }]);
});

test("a cancellation with an unknown field reports that its stop may not have been stored", async () => {
  await expect(call(withdrawals.cancel, { ...id, note: "a", dry_run: true })).rejects.toThrow("`note`");
  expect(sent).toEqual([]);
  await expect(call(withdrawals.cancel, { ...id, note: "a", final: true })).rejects.toMatchObject({
    name: "TypeError",
    message: expect.stringContaining("may not have stopped"),
    cause: { code: "BadResponse" },
  });
  expect(sent).toMatchObject([{ params: { ...id, final: true } }]);
});

test.for([
  url,
  new URL(url),
  { url, api_key: "a" },
  { url, timeoutMs: "5" },
  { url, maxRetries: Number.NaN },
  { url, fetch: {} },
])("createServiceClient rejects invalid options (%#)", (options) =>
  expect(() => Reflect.apply(createServiceClient, undefined, [options])).toThrow(TypeError),
);

test.for([new Headers({ a: "b" }), new Map([["a", "b"]]), { a: undefined }])(
  "rejects webhook headers that JSON would drop (%#)",
  async (headers) => {
    const params = { url: "https://shop.test/", topic: "deposits", headers };
    await expect(Reflect.apply(service.webhooks.create, undefined, [params])).rejects.toThrow(
      "a plain object of strings",
    );
  },
);

test("a key that was built from a missing value is sent only if the request cannot pay", async () => {
  const key = { idempotency_key: "order-undefined" };
  await expect(withdrawals.create({ ...payment, ...key })).rejects.toThrow("other payments may share it");
  await expect(withdrawals.sweep({ ...sweep, ...key })).rejects.toThrow("other payments may share it");
  expect(sent).toEqual([]);
  await expect(withdrawals.get({ ...id, ...key })).rejects.toThrow();
  await expect(withdrawals.cancel({ ...id, ...key })).rejects.toThrow();
  await expect(withdrawals.sweep({ ...sweep, ...key, dry_run: true })).rejects.toThrow();
  expect(sent).toHaveLength(3);
});
