import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { FEE, MOB } from "../../testing/test-engine.ts";
import { SHOP, TestShop } from "../../testing/test-shop.ts";
import { formatAddress } from "../shared/values/results.ts";

const PAYEE = AccountKey.random().defaultSubaddress;
const PAY = "build_and_submit_transaction";
const SWEEP = "build_and_submit_sweep";
const amount = { value: "1", token_id: "0" };

async function setUp(shop: TestShop) {
  shop.ledger.fund(PAYEE, Array<bigint>(20).fill(1n));
  await shop.pay({ subaddress_index: "0" }, [MOB]);
  const send = async (path: string, request: object, key?: string) => {
    const { body } = await shop.call(path, { jsonrpc: "2.0", id: 1, ...request }, key);
    return body.result ?? body.error.data;
  };
  const account_id = shop.accountId;
  return {
    send,
    account_id,
    rpc: (method: string, params: object, key?: string) => send("/wallet/v2", { method, params }, key),
    order: { account_id, recipient_public_address: formatAddress(PAYEE), idempotency_key: "key" },
  };
}

const rejection = (message: string, outcome?: string) => ({
  code: "InvalidParams",
  message: expect.stringContaining(message),
  facts: outcome ? { outcome } : {},
});

test("a restriction that would be ignored is rejected, wherever it is in the request", async () => {
  await using shop = await TestShop.open();
  const { send, rpc, order, account_id } = await setUp(shop);
  const payment = { ...order, amount };
  const to = order.recipient_public_address;
  for (const [method, params, message, outcome] of [
    [SWEEP, { ...order, spend_subaddress: to }, "spend_subaddress", "unknown"],
    [SWEEP, { ...order, reserve: "1" }, "mean reserve_value", "unknown"],
    [SWEEP, { ...order, dryRun: false }, "mean dry_run", "unknown"],
    [SWEEP, { ...order, trace: null }, "trace", "unknown"],
    ["cancel_transaction", { account_id, idempotency_key: "key", dryRun: true }, "mean dry_run", "unknown"],
    [SWEEP, { ...order, status: "new" }, "status", "unknown"],
    ["cancel_transaction", { ...payment, dryRun: true }, "mean dry_run", "unknown"],
    ["cancel_transaction", { ...payment, is_final: true }, "mean final", "unknown"],
    ["cancel_transaction", { ...payment, feeTokenId: "1" }, "mean fee_token_id", "unknown"],
    [
      "cancel_transaction",
      { account_id, idempotency_key: "key", max_fee: "1" },
      "mean max_fee_value",
      "unknown",
    ],
    [
      "cancel_transaction",
      { account_id, idempotency_key: "key", fee_token_id: "1" },
      "final: true",
      "unknown",
    ],
    ["get_transaction_logs", { account_id, recipient_public_address: to, amount }, "does not support"],
    ["get_addresses", { account_id, public_address_b58: to }, "public_address_b58"],
    ["get_addresses", { account_id, status: "used" }, "status"],
    ["import_account", { mnemonic: "a", block_index: "9" }, "block_index"],
    [PAY, { ...payment, status: "new", fee_amount: amount }, "mean fee_value", "unpaid"],
    [PAY, { ...payment, output_txos: [], max_fee_value: "1" }, "max_fee_value", "unpaid"],
    [PAY, { ...payment, dry_run: true }, "dry_run", "unpaid"],
    [PAY, { ...payment, submit: false }, "parameter submit", "unpaid"],
    [PAY, { ...payment, maxTotal: 0 }, "maxTotal", "unpaid"],
    [PAY, { ...payment, fee: "1" }, "mean fee_value", "unpaid"],
    [PAY, { ...payment, spend_subadress: to }, "mean spend_subaddress", "unpaid"],
    [PAY, { ...payment, options: { tombstone_block: "9" } }, "inside options", "unpaid"],
    [PAY, { ...order, amount: { ...amount, tokenId: "1" } }, "mean token_id", "unpaid"],
    [PAY, { ...order, addresses_and_amounts: [[to, { ...amount, max_fee: "1" }]] }, "max_fee", "unpaid"],
    [PAY, { ...payment, idempotency_key: null, idempotent_id: "a" }, "mean idempotency_key", "unknown"],
    [PAY, { ...order, amount: { ...amount, idempotency_key: "a" } }, "inside amount", "unknown"],
    ["get_txos", { accountId: account_id }, "mean account_id"],
    ["get_txos", { min_block_index: "1" }, "mean min_received_block_index"],
    ["get_transaction_logs", { token_id: 0 }, "token_id"],
    ["get_txos", { public_address_b58: to }, "mean address"],
    ["get_transaction_logs", { transaction_log_id: "a" }, "transaction_log_id"],
    ["get_addresses", { metadata: "customer-7" }, "metadata"],
    [PAY, { ...payment, spend_subaddress_index: "2" }, "spend_subaddress_index", "unpaid"],
    [PAY, { ...payment, dry_urn: true }, "dry_urn", "unpaid"],
    ["version", Object.fromEntries(Array.from({ length: 1_001 }, (_, i) => [i, 1])), "at most 1000"],
    ["get_transaction_logs", { recipient_public_address: to }, "recipient_public_address"],
    ["get_txos", { spent: false }, "spent"],
    ["get_txos", { txo_status: "spent" }, "txo_status"],
    ["get_addresses", { index: 1 }, "index"],
    ["recover_account", { account_id, note: "a" }, "parameter note"],
    ["remove_account", { account_id, dry_run: true }, "dry_run"],
  ] as const)
    expect.soft(await rpc(method, params)).toMatchObject(rejection(message, outcome));

  const sweep = { method: SWEEP, params: order };
  const misplaced = rejection("does not read dry_run", "unknown");
  expect(await send("/wallet/v2?dry_run", sweep)).toMatchObject(misplaced);
  expect(await send("/wallet/v2?trace=1", sweep)).toMatchObject(rejection("parameter trace", "unknown"));
  const batch = await shop.call("/wallet/v2", [{ ...sweep, dry_run: true }, { method: "version" }]);
  expect(batch.body).toMatchObject([{ error: { data: misplaced } }, { result: {} }]);
  const v1 = { method: PAY, params: { ...order, value_pmob: "1", token_id: "1" } };
  expect(await send("/wallet", v1)).toMatchObject(rejection("token_id", "unpaid"));
  expect(shop.ledger.proposed).toEqual([]);

  const extras = { dry_run: false, feeValue: null, request_id: "7", metadata: { account_id: "customer" } };
  expect(await rpc(PAY, { ...payment, ...extras })).toHaveProperty("transaction_log");
  expect(await rpc(PAY, { ...payment, dry_run: true })).toMatchObject(rejection("dry_run", "unknown"));
});

test("the extra parameters that full-service's clients send are accepted", async () => {
  await using shop = await TestShop.open();
  const { send, order, account_id } = await setUp(shop);
  const v1 = (method: string, params: object) => send("/wallet", { method, params, api_version: "2" });
  const recovery = { method: "recover_account", params: { account_id }, api_version: "2" };
  expect(await send("/wallet/v2", recovery)).toHaveProperty("coverage");
  const extras = { fee_value: String(FEE), fee_token_id: "0", comment: "" };
  const built = await v1("build_transaction", { ...order, value_pmob: "1", ...extras });
  expect(await v1("create_receiver_receipts", { ...built, account_id })).toHaveProperty("receiver_receipts");
  expect(await v1("submit_transaction", { ...built, block_version: "3" })).toEqual({ transaction_log: null });
});

test("a blueprint is not submitted for another account", async () => {
  await using shop = await TestShop.open();
  const { rpc, order } = await setUp(shop);
  const built = await rpc("build_tx_blueprint", { ...order, amount });
  const { id } = await shop.engine.createAccount({});
  expect(await rpc("sign_and_submit_tx_blueprint", { ...built, account_id: id })).toMatchObject({
    code: "TransactionLogNotFound",
  });
  expect(shop.ledger.proposed).toEqual([]);
});

test("a dry run quotes a sweep, but sends nothing, fixes no amount and requests no approval", async () => {
  await using shop = await TestShop.open();
  const { rpc, order, account_id } = await setUp(shop);
  const settings = { name: "test", scopes: ["submit"], approval_above: { 0: "1" } };
  const { secret } = (await shop.call("/keys", settings)).body;
  const quote = (others = {}) => rpc(SWEEP, { ...order, dry_run: true, ...others }, secret);
  expect(await quote({ reserve_value: "5" })).toEqual({
    transaction_log: null,
    quote: { token_id: "0", amount: `${MOB - FEE - 5n}`, fee: `${FEE}`, merges: "0", total: `${MOB - 5n}` },
  });
  expect(await quote({ max_fee_value: "1" })).toMatchObject({
    code: "FeeTooHigh",
    facts: { outcome: "unpaid" },
  });
  expect((await shop.call("/approvals/pending")).body.approvals).toEqual([]);
  expect((await rpc("get_transaction_logs", { account_id })).transaction_log_ids).toEqual([]);
  expect(shop.ledger.proposed).toEqual([]);

  const swept = await rpc(SWEEP, { ...order, dry_run: false });
  expect(swept).toEqual({ transaction_log: expect.objectContaining({ value_map: { 0: `${MOB - FEE}` } }) });
  await expect
    .poll(() => quote())
    .toMatchObject({ transaction_log: { status: "succeeded" }, quote: { total: "0" } });
  expect(shop.ledger.proposed).toHaveLength(1);
});

test("a key that may spend nothing cannot reserve inputs with a free transfer to its own account", async () => {
  await using shop = await TestShop.open();
  const { rpc, account_id } = await setUp(shop);
  const address = formatAddress(SHOP.defaultSubaddress);
  const transfer = { account_id, recipient_public_address: address, amount, fee_value: "0" };
  for (const daily_limits of [{ 0: "0" }, { 1: "100" }]) {
    const { secret } = (await shop.call("/keys", { name: "shop", scopes: ["build"], daily_limits })).body;
    for (const method of ["build_transaction", "build_tx_blueprint"])
      expect(await rpc(method, transfer, secret), method).toMatchObject({ code: "LimitExceeded" });
  }
});
