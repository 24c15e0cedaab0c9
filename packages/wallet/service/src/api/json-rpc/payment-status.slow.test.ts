import { AccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { ServiceAccount, WalletEngine } from "../../model/engine.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { formatAddress } from "../shared/values/results.ts";
import { METHODS_V1 } from "./v1/methods-v1.ts";

let ledger: MemoryLedger;
let engine: WalletEngine;
let payer: ServiceAccount;
let address: string;
let v1: ApiClient;
let v2: ApiClient;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  engine = await testEngine({ network: ledger });
  payer = await engine.createAccount();
  address = formatAddress((await engine.createAccount()).mainAddress);
  ledger.fund(payer.mainAddress, [10n * MOB]);
  await synced(engine, ledger);
  [v1, v2] = [new ApiClient(engine, METHODS_V1), new ApiClient(engine)];
});

afterEach(() => engine.close());

const order = () => ({ account_id: payer.id, recipient_public_address: address, idempotency_key: "order 1" });
const amount = { value: "5", token_id: "0" };

test("the log id and the receipt of an expired transaction follow the payment when it is made again", async () => {
  ledger.fate = "forgotten";
  const tombstone_block = `${engine.heights.network + 2n}`;
  const first = await v2.call("build_and_submit_transaction", { ...order(), amount, tombstone_block });
  const { receiver_receipts } = await v2.call("create_receiver_receipts", { tx_proposal: first.tx_proposal });
  const log = { transaction_log_id: first.transaction_log.id };
  const receipt = { address, receiver_receipt: receiver_receipts[0] };
  const readStatuses = async () => [
    (await v2.call("get_transaction_log", log)).transaction_log.status,
    (await v1.call("get_transaction_log", log)).transaction_log.status,
    (await v2.call("check_receiver_receipt_status", receipt)).receipt_transaction_status,
    (await v1.call("check_receiver_receipt_status", receipt)).receipt_transaction_status,
  ];
  const unpaid = ["TransactionPending", "TransactionPending"];
  expect(await readStatuses()).toEqual(["pending", "tx_status_pending", ...unpaid]);

  for (let i = 0; i < 3; i++) ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
  await expect.poll(readStatuses).toEqual(["failed", "tx_status_failed", ...unpaid]);

  ledger.fate = "appended";
  await v2.call("build_and_submit_transaction", { ...order(), amount });
  await expect
    .poll(readStatuses)
    .toEqual(["succeeded", "tx_status_succeeded", "TransactionSuccess", "TransactionSuccess"]);
});

test("a submitted payment is reported even if its details cannot be read", async () => {
  vi.spyOn(payer, "describe").mockRejectedValue(new Error("the database is unreachable"));
  vi.spyOn(engine.reads, "findTxo").mockRejectedValue(new Error("the database is unreachable"));
  expect(await v1.call("build_and_submit_transaction", { ...order(), value_pmob: "5" })).toMatchObject({
    transaction_log: { value_pmob: "5" },
    tx_proposal: null,
  });
  expect(ledger.proposed).toHaveLength(1);
});

test("an unexpected failure of a payment method states that the outcome is unknown", async () => {
  vi.spyOn(payer, "pay").mockRejectedValue(new Error("unexpected"));
  const { data } = await v2.refusal("build_and_submit_transaction", { ...order(), amount });
  expect(data.details).toMatch(/may have been submitted/);
});

test.each([
  [{}, "Retry(TransactionValidation(TxFeeError))"],
  [{ outcome: "unknown" }, "SdkError(OutcomeUnknown)"],
])("a rejection with the facts %j has the server error %s", async (facts, server_error) => {
  const error = new SdkError("Rejected", "rejected", { data: { result: "TxFeeError", ...facts } });
  vi.spyOn(payer, "pay").mockRejectedValue(error);
  const { data } = await v2.refusal("build_and_submit_transaction", { ...order(), amount });
  expect(data).toMatchObject({ code: "Rejected", server_error, facts });
});
