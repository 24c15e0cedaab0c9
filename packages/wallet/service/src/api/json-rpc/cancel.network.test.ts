import { AccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { ServiceAccount, WalletEngine } from "../../model/engine.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { FEE, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { formatAddress } from "../shared/values/results.ts";

const to = AccountKey.random().defaultSubaddress;
const recipient_public_address = formatAddress(to);
const amount = { value: "5", token_id: "0" };

let ledger: MemoryLedger;
let engine: WalletEngine;
let payer: ServiceAccount;
let v2: ApiClient;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  engine = await testEngine({ network: ledger });
  payer = await engine.createAccount();
  ledger.fund(payer.mainAddress, [10n * MOB]);
  await synced(engine, ledger);
  v2 = new ApiClient(engine);
  ledger.fate = "forgotten";
});

afterEach(() => engine.close());

const named = () => ({ account_id: payer.id, idempotency_key: "order 1" });
const order = () => ({ ...named(), recipient_public_address, amount });
const land = (index: number) => {
  ledger.fates.push("appended");
  return ledger.propose(ledger.proposed.at(index)!);
};
const reaches = (transaction_log_id: string, transaction_log: object) =>
  expect
    .poll(() => v2.call("get_transaction_log", { transaction_log_id }))
    .toMatchObject({ transaction_log });

test("a cancelled payment stays pending until the ledger has the cancellation, which is not a deposit", async () => {
  const spend_subaddress = formatAddress(payer.mainAddress);
  const { id } = (await v2.call("build_and_submit_transaction", { ...order(), spend_subaddress }))
    .transaction_log;
  const byId = { account_id: payer.id, transaction_log_id: id };
  const fee_amount = { value: `${FEE}`, token_id: "0" };
  expect(await v2.call("cancel_transaction", { ...byId, dry_run: true })).toMatchObject({
    fee_amount,
    cancellation_log: null,
  });
  const { data } = await v2.refusal("cancel_transaction", { ...byId, max_fee_value: `${FEE - 1n}` });
  expect(data).toMatchObject({
    code: "FeeTooHigh",
    facts: { outcome: "unknown", idempotency_key: "order 1" },
  });

  const result = await v2.call("cancel_transaction", { ...byId, max_fee_value: `${FEE}` });
  expect(result).toMatchObject({
    outcome: "unknown",
    fee_amount,
    transaction_log: { status: "pending" },
    cancellation_log: { status: "pending", cancels: "order 1", value_map: { 0: "0" } },
  });
  await land(-1);
  await reaches(id, { status: "failed", outcome: "unpaid", is_cancelled: true });
  await reaches(result.cancellation_log.id, { status: "succeeded" });
  expect(await v2.call("cancel_transaction", named())).toMatchObject({ outcome: "unpaid" });
  expect((await v2.refusal("build_and_submit_transaction", order())).data).toMatchObject({
    code: "IdempotencyKeyReused",
    facts: { outcome: "unpaid" },
  });
  await synced(engine, ledger);
  expect(await engine.reads.deposits()).toHaveLength(1);
  expect(payer.balances().get(0n)).toMatchObject({ unspent: 10n * MOB - FEE, secreted: 0n });
});

test.each([
  { reason: "fraud" },
  { dryRun: true },
  { max_fee: "1", final: true },
  { amount },
  { fee_token_id: "0" },
])("a cancellation with %j stores its stop, sends nothing and fails", async (stray) => {
  const { id } = (await v2.call("build_and_submit_transaction", order())).transaction_log;
  const readLog = async () => (await v2.call("get_transaction_log", named())).transaction_log;
  const rejection = { code: "InvalidParams", facts: { outcome: "unknown" } };
  const dryRun = { ...named(), ...stray, dry_run: true };
  expect((await v2.refusal("cancel_transaction", dryRun)).data).toMatchObject(rejection);
  expect(await readLog()).toMatchObject({ is_cancel_requested: false });

  expect((await v2.refusal("cancel_transaction", { ...named(), ...stray })).data).toMatchObject(rejection);
  expect(await readLog()).toMatchObject({ is_cancel_requested: true });
  expect((await v2.call("get_transaction_logs", {})).transaction_log_ids).toEqual([id]);

  ledger.fate = "appended";
  await v2.call("cancel_transaction", named());
  await reaches(id, { is_cancelled: true });
});

test("a final cancellation with an unknown parameter stops a request that arrives later", async () => {
  await v2.refusal("cancel_transaction", { ...named(), final: true, reason: "fraud" });
  await v2.refusal("build_and_submit_transaction", order());
  expect(ledger.proposed).toEqual([]);
});

test("a payment that lands before its cancellation succeeds", async () => {
  const { id } = (await v2.call("build_and_submit_transaction", order())).transaction_log;
  const { cancellation_log } = await v2.call("cancel_transaction", named());
  await land(0);
  await reaches(id, { status: "succeeded", outcome: "paid" });
  await reaches(cancellation_log.id, { status: "failed" });
  expect(await v2.call("cancel_transaction", named())).toMatchObject({
    outcome: "paid",
    fee_amount: { value: "0" },
  });
});

test("cancelling a payment that waits for change is free, and stops a call that has not reached the wallet", async () => {
  await v2.call("build_and_submit_transaction", { ...order(), idempotency_key: "stuck" });
  const waiting = v2.refusal("build_and_submit_transaction", order());
  const dryRun = { ...named(), dry_run: true };
  await vi.waitFor(() => v2.call("cancel_transaction", dryRun), { timeout: 60_000 });
  const free = { fee_amount: { value: "0" }, cancellation_log: null };
  expect(await v2.call("cancel_transaction", dryRun)).toMatchObject(free);

  const cancelling = payer.cancel("order 1");
  const late = payer.pay({ idempotencyKey: "order 1", payees: [{ to, amount: { value: 5n, tokenId: 0n } }] });
  await expect(late).rejects.toMatchObject({ data: { outcome: "unpaid" } });
  expect(await cancelling).toMatchObject({ outcome: "unpaid", cancellation: undefined, fee: { value: 0n } });
  expect((await waiting).data.facts).toMatchObject({ outcome: "unpaid" });
  await land(0);
  ledger.fate = "appended";
  const { id } = (await v2.call("build_and_submit_transaction", order())).transaction_log;
  await reaches(id, { status: "succeeded" });
});

test("a dry run rejects a payment that cannot be cancelled, and an unknown key is never unpaid", async () => {
  expect((await v2.refusal("cancel_transaction", named())).data).toMatchObject({
    code: "TransactionLogNotFound",
    facts: { outcome: "unknown", uncertainty: "unrecorded" },
  });
  await v2.call("build_and_submit_transaction", order());
  const { id } = (await v2.call("cancel_transaction", named())).cancellation_log;
  const request = { account_id: payer.id, transaction_log_id: id, dry_run: true };
  expect((await v2.refusal("cancel_transaction", request)).data.code).toBe("InvalidPayment");
});

const failNodes = () =>
  vi
    .spyOn(ledger, "propose")
    .mockRejectedValue(new SdkError("NodeUnavailable", "no node", { data: { taken: "no" } }));

test("a payment that no node or client has seen is unpaid, and is discarded for free", async () => {
  failNodes();
  const { data } = await v2.refusal("build_and_submit_transaction", order());
  expect(data).toMatchObject({
    server_error: "SdkError(NodeUnavailable)",
    facts: { outcome: "unpaid", idempotency_key: "order 1" },
  });
  await reaches(data.facts.transaction_log_id, { status: "built", outcome: "unpaid" });
  expect(await v2.call("cancel_transaction", { ...named(), max_fee_value: "0" })).toMatchObject({
    outcome: "unpaid",
    transaction_log: { status: "failed" },
    cancellation_log: null,
  });
});

test("a transaction that a client has may still land, until it is cancelled", async () => {
  const { tx_proposal, transaction_log_id } = await v2.call("build_transaction", order());
  await reaches(transaction_log_id, { status: "built", outcome: "unknown" });
  const failing = failNodes();
  const { data } = await v2.refusal("submit_transaction", { tx_proposal });
  expect(data).toMatchObject({
    server_error: "SdkError(NodeUnavailable)",
    details: expect.not.stringContaining("already sent"),
    facts: { outcome: "unknown", uncertainty: "exported", idempotency_key: "order 1" },
  });
  const readFacts = async (idempotency_key: string | undefined) =>
    (await v2.refusal("build_transaction", { ...order(), idempotency_key, amount: "invalid" })).data.facts;
  expect(await readFacts("order 1")).toEqual({ outcome: "unknown", idempotency_key: "order 1" });
  expect(await readFacts("order 2")).toEqual({ outcome: "unpaid", idempotency_key: "order 2" });
  expect(await readFacts(undefined)).toEqual({ outcome: "unpaid" });

  failing.mockRestore();
  ledger.fate = "appended";
  await v2.call("cancel_transaction", named());
  await reaches(transaction_log_id, { status: "failed", is_cancelled: true });
});
