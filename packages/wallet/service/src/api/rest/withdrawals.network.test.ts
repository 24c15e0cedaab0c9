import { once } from "node:events";
import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { WebSocket } from "ws";
import { AccountWallet } from "../../engine/wallet/account-wallet.ts";
import { printableAddress } from "../../model/shapes.ts";
import { FEE, MOB, synced } from "../../testing/test-engine.ts";
import { SHOP, TestShop } from "../../testing/test-shop.ts";
import { withdrawalJson } from "../shared/feed-items.ts";
import { statementJson } from "./statement-routes.ts";

const PAYEE = AccountKey.random().defaultSubaddress;
const recipient_public_address = printableAddress(PAYEE);

async function setUp(shop: TestShop, mixins = 30) {
  shop.ledger.fund(PAYEE, Array<bigint>(mixins).fill(1n));
  const rpc = async (method: string, params: object, key?: string) => {
    const request = { jsonrpc: "2.0", id: 1, method, params: { account_id: shop.accountId, ...params } };
    const { body } = await shop.call("/wallet/v2", request, key);
    return body.result ?? body.error.data;
  };
  const addKey = async (settings: object): Promise<string> =>
    (await shop.call("/keys", { name: "test", scopes: ["read", "submit"], ...settings })).body.secret;
  return {
    rpc,
    addKey,
    headers: { "x-api-key": await addKey({ scopes: ["read"] }) },
    pay: (idempotency_key: string, others: object = {}, method = "build_and_submit_transaction") =>
      rpc(method, {
        idempotency_key,
        recipient_public_address,
        amount: { value: String(MOB), token_id: "0" },
        ...others,
      }),
    readEvents: async (query = "") =>
      withdrawalJson.array().parse((await shop.call(`/withdrawals?${query}`)).body.withdrawals),
    addBlocks: (count: number) => {
      for (let i = 0; i < count; i++) shop.ledger.fund(PAYEE, [1n]);
      return synced(shop.engine, shop.ledger);
    },
  };
}

test("withdrawal events report final outcomes, and never a failure that a lost retry has paid", async () => {
  await using shop = await TestShop.open();
  const { rpc, pay, readEvents, addBlocks, headers } = await setUp(shop);
  await shop.pay({ subaddress_index: "0" }, [9n * MOB, 9n * MOB]);
  const list = async (query?: string) =>
    (await readEvents(query)).map(
      (event) => `${event.idempotency_key} ${event.failure_reason ?? event.outcome}`,
    );
  const count = async (status: string) =>
    (await rpc("get_transaction_logs", { status })).transaction_log_ids.length;
  for (const key of ["retried", "refunded"]) await pay(key, { tombstone_block: "5" }, "build_transaction");
  expect([await count("built"), await count("failed"), await list()]).toEqual([2, 0, []]);
  const socket = new WebSocket(`${shop.served.url}/withdrawals`, { headers });
  const message = once(socket, "message");
  await once(socket, "open");
  await addBlocks(3);
  expect(JSON.parse((await message)[0])).toMatchObject({ status: "failed", fee: null });
  socket.close();
  await expect.poll(() => list()).toHaveLength(2);
  await pay("paid");
  await expect.poll(() => list()).toContain("paid paid");
  const time = expect.stringMatching(/^\d{10}$/);
  expect(await rpc("get_transaction_log", { idempotency_key: "paid" })).toMatchObject({
    transaction_log: {
      status: "succeeded",
      created_at: time,
      submitted_at: time,
      finalized_at: time,
      failure_reason: null,
    },
  });
  expect(await rpc("get_transaction_log", { idempotency_key: "other" })).toMatchObject({
    code: "TransactionLogNotFound",
  });

  const backup = await shop.backUp();
  await pay("retried");
  await expect.poll(() => list()).toEqual(["refunded expired", "paid paid", "retried paid"]);
  await pay("lost");
  await expect.poll(() => list()).toContain("lost paid");
  const before = await readEvents();
  const after = `after=${before.at(-1)?.cursor}`;
  await shop.restore(backup);
  await addBlocks(1);
  await expect
    .poll(async () => (await shop.call(`/withdrawals?${after}`)).body.error?.recovery)
    .toBe("redeliver");
  await expect.poll(() => list(`${after}&redeliver=true`)).toEqual(["paid paid", "retried paid"]);
  await pay("lost");
  expect(await list(after)).toEqual([]);
  // The redelivery has passed the failure that is in doubt, so it is listed again once it is final.
  await expect.poll(() => addBlocks(30).then(() => readEvents(after))).toMatchObject([{ id: before[0]?.id }]);
});

test("a reader passes the failure of a rescanning account, and receives it after the scan", async () => {
  await using shop = await TestShop.open();
  const { pay, readEvents, addBlocks } = await setUp(shop);
  await shop.pay({ subaddress_index: "0" }, [9n * MOB]);
  await pay("failed", { tombstone_block: "5" }, "build_transaction");
  await addBlocks(3);
  await expect.poll(() => readEvents()).toHaveLength(1);
  await pay("paid");
  await expect.poll(() => readEvents()).toHaveLength(2);

  const stalled = vi.spyOn(AccountWallet.prototype, "sync").mockResolvedValue();
  await shop.engine.account(shop.accountId).resync();
  const events = await readEvents().finally(() => stalled.mockRestore());
  expect(events).toMatchObject([{ idempotency_key: "paid" }]);
  await expect
    .poll(() => readEvents(`after=${events[0]?.cursor}`))
    .toMatchObject([{ idempotency_key: "failed" }]);
});

test("a failed attempt keeps its event id if a restore loses its submission and it is then cancelled", async () => {
  await using shop = await TestShop.open();
  const { rpc, pay, readEvents, addBlocks } = await setUp(shop);
  await shop.pay({ subaddress_index: "0" }, [9n * MOB]);
  const { tx_proposal } = await pay("refunded", { tombstone_block: "5" }, "build_transaction");
  const backup = await shop.backUp();
  const dropping = vi.spyOn(shop.ledger, "propose").mockResolvedValue({ accepted: true, blockCount: 3n });
  expect(await rpc("submit_transaction", { tx_proposal })).toMatchObject({
    transaction_log: { status: "pending" },
  });
  await addBlocks(3);
  await expect.poll(() => readEvents()).toHaveLength(1);
  const [expired] = await readEvents();
  dropping.mockRestore();
  await shop.restore(backup);
  await addBlocks(1);
  await rpc("cancel_transaction", { idempotency_key: "refunded" });
  await expect.poll(() => readEvents()).toMatchObject([{ id: expired?.id, failure_reason: "cancelled" }]);
});

test("an attempt that expires before its cancellation lands is listed again under the same id", async () => {
  await using shop = await TestShop.open();
  const { rpc, pay, readEvents, addBlocks } = await setUp(shop);
  await shop.pay({ subaddress_index: "0" }, [9n * MOB]);
  const dropping = vi.spyOn(shop.ledger, "propose").mockResolvedValue({ accepted: true, blockCount: 3n });
  await pay("refunded", { tombstone_block: "5" });
  await rpc("cancel_transaction", { idempotency_key: "refunded" });
  const [cancellation] = dropping.mock.lastCall ?? [];
  await addBlocks(3);
  await expect.poll(() => readEvents()).toMatchObject([{ failure_reason: "expired" }]);
  const [expired] = await readEvents();
  dropping.mockRestore();
  expect(cancellation && (await shop.ledger.propose(cancellation))).toMatchObject({ accepted: true });
  await addBlocks(1);
  await expect
    .poll(() => readEvents(`after=${expired?.cursor}`))
    .toMatchObject([{ id: expired?.id, failure_reason: "cancelled" }]);
});

test("a statement adds up for dates and blocks, and keeps comments as text", async () => {
  await using shop = await TestShop.open();
  const { rpc, pay, readEvents, headers } = await setUp(shop);
  await rpc("assign_address_for_account", { metadata: "=1+1" });
  await shop.pay({ subaddress_index: "2" }, [5n * MOB]);
  shop.now = Date.parse("2027-02-01") / 1000;
  await pay("007", { comment: 'a, "b"' });
  await expect.poll(() => readEvents()).toHaveLength(1);
  await shop.pay({ subaddress_index: "2" }, [1n], 1n);
  shop.now += 86_400;
  await shop.pay({ subaddress_index: "2" }, [MOB]);
  const get = (query: string) =>
    fetch(`${shop.served.url}/statement?account_id=${shop.accountId}&${query}`, { headers });
  const day = statementJson.parse(await (await get("from=2027-02-01&to=2027-02-01")).json());
  expect(day).toMatchObject({
    opening_balances: [{ value: String(5n * MOB) }, { value: "0" }],
    movements: [
      { amount: String(-MOB), fee: String(FEE) },
      { amount: "1", comment: "=1+1" },
    ],
    closing_balances: [{ value: String(4n * MOB - FEE) }, { value: "1", token_id: "1" }],
  });
  expect(await (await get("from=3&to=4")).json()).toEqual(day);
  const csv = await (await get("format=csv")).text();
  expect(csv).toContain(
    `2027-02-01,00:00:00,3,sent,MOB,0,-1,0.0004,3.9996,,${recipient_public_address},'007,"a, ""b""",`,
  );
  expect(csv).toContain(",'=1+1,");
  for (const query of ["to=6", "from=4&to=3", "from=2027-02-30", "until=3"])
    expect((await get(query)).status).toBe(400);
  expect((await shop.call("/openapi.json")).body.paths["/statement"].get.parameters[0]).toMatchObject({
    name: "account_id",
    required: true,
  });
});

test("a statement takes its dates from the watcher if the ledger has no timestamps", async () => {
  await using shop = await TestShop.open();
  shop.ledger.readTime = () => undefined;
  for (const value of [1n, 2n, 4n]) await shop.pay({ subaddress_index: "0" }, [value]);
  const read = async () =>
    (await shop.call(`/statement?account_id=${shop.accountId}&from=1970-01-03&to=1970-01-03`)).body;
  await expect.poll(async () => (await read()).error.message).toContain("--watcher-db");
  const signed = { signer: new Uint8Array(32), signature: new Uint8Array(64) };
  shop.watcher = {
    signatures: (index) => [
      { sourceUrl: "", archiveFilename: "", signature: { ...signed, signedAt: index * 86_400n } },
    ],
  };
  await shop.restart();
  await expect.poll(read).toMatchObject({ movements: [{ amount: "2", balance: "3", time: "172800" }] });
});

test("a statement cannot start before an imported account's first block", async () => {
  await using shop = await TestShop.open();
  for (const day of [1n, 2n]) {
    shop.ledger.readTime = () => day * 86_400n;
    await shop.pay({ subaddress_index: "0" }, [day]);
  }
  await shop.importFrom(2n);
  const read = async (range: string) =>
    (await shop.call(`/statement?account_id=${shop.accountId}&${range}`)).body;
  for (const range of ["from=1", "from=1970-01-02", "to=1970-01-01"])
    expect((await read(range)).error?.message).toContain("scanned from block 2");
  for (const range of ["", "from=2", "from=1970-01-03"])
    expect(await read(range)).toMatchObject({ first_block_index: "2", movements: [{ amount: "2" }] });
});

test("caller-named addresses can be repeated in any order, and are recovered with an upper bound", async () => {
  await using shop = await TestShop.open();
  const { rpc } = await setUp(shop, 1);
  const assign = (subaddress_index?: number, metadata?: string) =>
    rpc("assign_address_for_account", { subaddress_index, metadata });
  const readBalance = () => shop.engine.account(shop.accountId).balances().get(0n)?.unspent;
  const backup = await shop.backUp();
  const [high, low] = [await assign(9_999_999, "Ann"), await assign(700, "Bob")];
  await shop.restart();
  await shop.pay(high.address, [1n]);
  await shop.pay(low.address, [2n]);
  expect(readBalance()).toBe(3n);
  expect((await rpc("get_addresses", { offset: 3, limit: 1 })).public_addresses).toEqual([
    high.address.public_address_b58,
  ]);
  for (const index of [undefined, 1, 10_000_000, 700])
    expect(await assign(index, "Eve")).toMatchObject({ code: "InvalidArgument" });
  await shop.restore(backup);
  expect([await assign(700, "Bob"), await assign(9_999_999, "Ann"), await assign(700)]).toEqual([
    low,
    high,
    low,
  ]);
  await expect.poll(readBalance).toBe(3n);

  await shop.restore(backup);
  await shop.engine.removeAccount(shop.accountId);
  await rpc("import_account_from_legacy_root_entropy", {
    entropy: "09".repeat(32),
    subaddress_index_limit: 701,
  });
  await synced(shop.engine, shop.ledger);
  expect(readBalance()).toBe(2n);
  expect(await assign()).toMatchObject({ code: "InvalidArgument" });
  expect(await assign(700, "Bob")).toEqual(low);
  await shop.engine.removeAccount(shop.accountId);
  await shop.engine.importAccount({ accountKey: SHOP }, { nextSubaddressIndex: 3n });
  await synced(shop.engine, shop.ledger);
  await rpc("set_next_subaddress_index", { next_subaddress_index: 3 });
  expect((await assign(700)).details).toContain("sequentially");
});

test("limits and approvals cover a sweep's amount and all its fees before the first merge", async () => {
  await using shop = await TestShop.open();
  const { rpc, addKey, readEvents } = await setUp(shop, 180);
  await shop.pay({ subaddress_index: "0" }, Array<bigint>(17).fill(MOB));
  const sweep = (key: string, idempotency_key = "sweep") =>
    rpc("build_and_submit_sweep", { recipient_public_address, idempotency_key }, key);
  const [total, less] = [{ 0: String(17n * MOB) }, { 0: String(17n * MOB - 1n) }];
  expect(await sweep(await addKey({ daily_limits: less }))).toMatchObject({ code: "LimitExceeded" });
  expect(await sweep(await addKey({ allowed_addresses: [] }))).toMatchObject({ code: "PayeeNotAllowed" });
  const key = await addKey({ daily_limits: total, approval_above: less, max_fees: { 0: String(FEE) } });
  expect(await sweep(key)).toMatchObject({ code: "ApprovalNeeded" });
  expect(shop.ledger.proposed).toEqual([]);
  await shop.pay({ subaddress_index: "0" }, [MOB / 2n]);
  await shop.call("/approvals", {
    id: (await shop.call("/approvals/pending")).body.approvals[0].id,
    approve: true,
  });
  for (let i = 0; i < 2; i++)
    expect(await sweep(key)).toMatchObject({
      transaction_log: { value_map: { 0: String(17n * MOB - 2n * FEE) } },
    });
  await expect.poll(() => readEvents()).toMatchObject([{ idempotency_key: "sweep", outcome: "paid" }]);
  expect((await sweep(key, "next")).details).toContain(`has spent ${total[0]} today`);
});
