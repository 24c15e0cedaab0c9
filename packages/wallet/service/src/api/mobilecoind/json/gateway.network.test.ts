import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { testEngine } from "../../../testing/test-engine.ts";
import { jsonSchemaOf } from "../../shared/values/json-schema.ts";
import { Mobilecoind } from "../mobilecoind.ts";
import { GATEWAY_ROUTES, startMobilecoindJson } from "./gateway.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const account = AccountKey.random();
const keys = {
  view_private_key: bytesToHex(account.viewPrivateKey.toBytes()),
  spend_private_key: bytesToHex(account.spendPrivateKey.toBytes()),
};

const closing = new AsyncDisposableStack();
const ledger = new MemoryLedger();
let url: string;
let monitor: string;

beforeAll(async () => {
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(60).fill(1n));
  ledger.fund(account.defaultSubaddress, [3n * MOB]);
  const { client } = new Mobilecoind({
    engine: closing.use(await testEngine({ network: ledger })),
    chainId: "local",
  });
  ({ url } = closing.use(await startMobilecoindJson({ client, port: 0, noApiKey: true })));
  const range = { first_subaddress: 0, num_subaddresses: 10 };
  const added = await post("/monitors", { account_key: keys, ...range });
  expect(added).toEqual({ monitor_id: expect.stringMatching(/^[0-9a-f]{64}$/), is_new: true });
  monitor = `/monitors/${added.monitor_id}`;
  await settled();
});

afterAll(() => closing.disposeAsync());

async function get(path: string, init?: RequestInit) {
  const response = await fetch(`${url}${path}`, init);
  expect(response.status).toBe(200);
  return response.json();
}

function post(path: string, body?: object) {
  const headers = { "content-type": "application/json" };
  return get(path, {
    method: "POST",
    headers,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
}

async function settled(): Promise<void> {
  const { blockCount } = await ledger.networkState();
  await vi.waitFor(async () => expect((await get(monitor)).next_block).toBe(Number(blockCount)), {
    timeout: 60_000,
  });
}

test("makes and looks up a payment as the gateway's manual describes", async () => {
  expect(await get(`${monitor}/subaddresses/0/balance`)).toEqual({ balance: String(3n * MOB) });
  const { b58_address_code } = await get(`${monitor}/subaddresses/4/public-address`);
  const payment = await post(`${monitor}/subaddresses/0/pay-address-code`, {
    receiver_b58_address_code: b58_address_code,
    value: String(MOB),
    change_subaddress: "2",
  });
  await settled();
  expect(await post("/tx/status-as-sender", payment)).toEqual({ status: "verified" });
  const [receipt] = payment.receiver_tx_receipt_list;
  expect(await post(`${monitor}/tx-status-as-receiver`, receipt)).toEqual({ status: "verified" });
  expect(await get(`/tx-out/${receipt.tx_public_key}/block-index`)).toEqual({ block_index: "2" });
  expect(await get(`${monitor}/subaddresses/2/balance`)).toEqual({ balance: String(2n * MOB - FEE) });
});

test("submits a transaction after a round trip through JSON", async () => {
  const { receiver } = await get(
    `/codes/address/${(await get(`${monitor}/subaddresses/6/public-address`)).b58_address_code}`,
  );
  const { b58_request_code } = await post("/codes/request", { receiver, value: "10", memo: "Please pay me" });
  const transfer = await get(`/codes/request/${b58_request_code}`);
  expect(transfer).toEqual({ receiver, value: "10", memo: "Please pay me" });
  const { output_list: input_list } = await get(`${monitor}/subaddresses/2/utxos`);
  const page = `${monitor}/subaddresses/2/generate-request-code-transaction`;
  const proposed = await post(page, { input_list, transfer });
  const [sent] = ledger.proposed.slice(-1);
  await post("/submit-tx", proposed);
  expect(ledger.proposed.at(-1)).not.toBe(sent);
  await settled();
  expect(await get(`${monitor}/subaddresses/6/balance`)).toEqual({ balance: "10" });
  const { tx_outs } = await get(`${monitor}/processed-block/3`);
  expect(tx_outs.map(({ direction }: { readonly direction: string }) => direction).sort()).toEqual([
    "received",
    "received",
    "spent",
  ]);
});

test("rejects a restriction that it would ignore, and accepts harmless extras", async () => {
  const receiver = await get(`${monitor}/subaddresses/4/public-address`);
  const request_data = { receiver, value: "1" };
  const sent = ledger.proposed.length;
  for (const [query, extra, message, outcome] of [
    ["?dry_run=1", {}, "dry_run", "unpaid"],
    ["", { maxInputUtxoValue: "1" }, "mean max_input_utxo_value", "unpaid"],
    ["", { request_data: { ...request_data, token_id: "1" } }, "token_id", "unpaid"],
    [
      "",
      { request_data: { value: "1", receiver: { ...receiver, fogReportUrl: "a" } } },
      "mean fog_",
      "unpaid",
    ],
    ["", { idempotencyKey: "a" }, "idempotency keys", "unknown"],
  ] as const) {
    const response = await fetch(`${url}${monitor}/subaddresses/4/build-and-submit${query}`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ request_data, ...extra }),
    });
    expect([response.status, response.headers.get("payment-outcome")]).toEqual([422, outcome]);
    expect(await response.text()).toContain(message);
  }
  expect(ledger.proposed).toHaveLength(sent);
  expect((await fetch(`${url}${monitor}/subaddresses/4/balance?token_id=1`)).status).toBe(422);
  expect(await post("/codes/request?_=1", { receiver, token_id: null, trace: 1 })).toHaveProperty(
    "b58_request_code",
  );
  for (const { body } of GATEWAY_ROUTES) if (body) expect(jsonSchemaOf(body)).toHaveProperty("properties");
});

test("reports failures as plain text", async () => {
  const failure = await fetch(`${url}/monitors/${"00".repeat(32)}`);
  expect([failure.status, await failure.text()]).toEqual([200, expect.stringContaining("MonitorIdNotFound")]);
  const unread = await fetch(`${url}/monitors`, { method: "POST", body: "{}" });
  expect(unread.status).toBe(415);
  const headers = { "content-type": "application/json" };
  const { b58_address_code } = await get(`${monitor}/subaddresses/4/public-address`);
  const body = JSON.stringify({ receiver_b58_address_code: b58_address_code, value: String(9n * MOB) });
  const unpaid = await fetch(`${url}${monitor}/subaddresses/0/pay-address-code`, {
    method: "POST",
    headers,
    body,
  });
  expect(unpaid.headers.get("payment-outcome")).toBe("unpaid");
  const wrong = await fetch(`${url}/monitors`, { method: "POST", headers, body: '{"account_key": {}}' });
  expect([wrong.status, await wrong.text()]).toEqual([422, expect.stringContaining("view_private_key")]);
  expect((await fetch(`${url}/nothing`)).status).toBe(404);
});

test("a gateway with a single client needs an API key", async () => {
  await using engine = await testEngine({ network: ledger });
  const { client } = new Mobilecoind({ engine, chainId: "local" });
  await expect(startMobilecoindJson({ client, port: 0 })).rejects.toMatchObject({ code: "ApiKeyRequired" });
  await using server = await startMobilecoindJson({ client, port: 0, apiKey: "the key" });
  const list = async (headers = {}) => (await fetch(`${server.url}/monitors`, { headers })).text();
  expect(await list()).toBe("Failed: the X-API-KEY header is missing");
  expect(JSON.parse(await list({ "x-api-key": "the key" }))).toEqual({ monitor_ids: [] });
});
