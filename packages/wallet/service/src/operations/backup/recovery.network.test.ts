import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, publicAddressToApi } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { openWallet, SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { METHODS_V2 } from "../../api/json-rpc/methods-v2.ts";
import { METHODS_V1 } from "../../api/json-rpc/v1/methods-v1.ts";
import { Mobilecoind } from "../../api/mobilecoind/mobilecoind.ts";
import { accountKeyToApi } from "../../api/shared/proposals/api-messages.ts";
import { formatAddress } from "../../api/shared/values/results.ts";
import type { RestoreOptions } from "../../storage/restore-mark.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { ledgerOfStrangers, MOB, synced } from "../../testing/test-engine.ts";
import { observeEngine } from "../startup/engine-metrics.ts";
import { openDirectory } from "../startup/open-directory.ts";
import { backUpWalletService, restoreWalletService } from "./maintenance.ts";

const [exchange, customer] = [AccountKey.random(), AccountKey.random()];
const recipient = formatAddress(customer.defaultSubaddress);

let parent: string;
let network: MemoryLedger;

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "recovery-"));
  network = ledgerOfStrangers();
  network.readTime = () => BigInt(Date.now()) / 1000n;
  network.fund(exchange.defaultSubaddress, Array<bigint>(8).fill(100n * MOB));
});
afterEach(() => rmSync(parent, { recursive: true }));

async function open(name: string) {
  const parts = new AsyncDisposableStack();
  const options = { network, passphrase: "correct horse", pollInterval: 5, scryptCostLog2: 4 };
  const engine = await openDirectory(join(parent, name), options, parts);
  onTestFinished(() => parts.disposeAsync());
  const metrics = new MetricsRegistry();
  parts.defer(observeEngine(engine, metrics, silentLogger));
  const account = engine.accounts[0] ?? (await engine.importAccount({ accountKey: exchange }));
  const advance = async (blocks: number) => {
    for (let i = 0; i < blocks; i++) network.append([]);
    await synced(engine, network);
  };
  await advance(0);
  // A copy of the list is not checked against full-service's formats, which never have a null `tx_proposal`.
  const v2 = new ApiClient(engine, [...METHODS_V2]);
  const order = (idempotency_key: string | undefined, value = 1n) => ({
    account_id: account.id,
    recipient_public_address: recipient,
    amount: { value: `${value * MOB}`, token_id: "0" },
    idempotency_key,
  });
  const find = (key: string) => engine.reads.findPaymentLog(account.id, key);
  const pay = async (request: object) =>
    (await v2.call("build_and_submit_transaction", request)).transaction_log;
  return {
    engine,
    account,
    metrics,
    v2,
    order,
    find,
    pay,
    advance,
    assign: async (params: object) =>
      (await v2.call("assign_address_for_account", { account_id: account.id, ...params })).address,
    close: () => parts.disposeAsync(),
    backUp: (file = "backup") => backUpWalletService(join(parent, name), join(parent, file)),
    reaches: (key: string, log: object) => expect.poll(() => find(key)).toMatchObject(log),
    /** Sends a payment that the node loses, and that expires after the next block by default. */
    async lose(request: object, lifetime = 1n) {
      network.fate = "forgotten";
      return pay({ ...request, tombstone_block: `${account.nextBlockIndex + lifetime}` });
    },
  };
}

async function restore(name: string, file = "backup", options?: RestoreOptions) {
  await restoreWalletService(join(parent, file), join(parent, name), options);
  return open(name);
}

test("the manual's recovery procedure pays exactly what the operator's books still owe", async () => {
  const lost = await open("lost");
  // The amounts are powers of two, so the customer's balance shows which withdrawals were paid.
  const values = {
    cancelledFailed: 1n,
    cancelledPending: 2n,
    failedBefore: 4n,
    failedAfter: 8n,
    paidAfter: 16n,
    neverSent: 32n,
  };
  type Name = keyof typeof values;
  for (const name of ["cancelledFailed", "failedBefore"] as const)
    await lost.lose(lost.order(name, values[name]));
  for (const name of ["cancelledPending", "failedAfter"] as const)
    await lost.lose(lost.order(name, values[name]), 2n);
  await lost.advance(1);
  await lost.reaches("failedBefore", { status: "failed" });
  await lost.assign({ metadata: "Zoe" });
  await lost.backUp();
  const ann = await lost.assign({ metadata: "Ann" });
  await lost.advance(1);
  await lost.reaches("cancelledPending", { status: "failed" });
  network.fate = "appended";
  for (const idempotency_key of ["cancelledFailed", "cancelledPending"]) {
    await lost.v2.call("cancel_transaction", { account_id: lost.account.id, idempotency_key, final: true });
    await lost.reaches(idempotency_key, { isCancelled: true });
  }
  await lost.pay(lost.order("paidAfter", values.paidAfter));
  const owed: readonly Name[] = ["failedBefore", "failedAfter", "paidAfter", "neverSent"];

  // Steps 1 to 3: stop the old service, restore the backup and wait for the sync.
  await lost.close();
  const service = await restore("restored");

  // Step 4: repeat the assignments, and specify the next index.
  await expect(service.account.assignAddress("Bob")).rejects.toThrow("set_next_subaddress_index");
  expect(await service.assign({ metadata: "Ann", subaddress_index: ann.subaddress_index })).toEqual(ann);
  await service.v2.call("set_next_subaddress_index", {
    account_id: ann.account_id,
    next_subaddress_index: "4",
  });
  expect(await service.assign({ metadata: "Bob" })).toMatchObject({ subaddress_index: "4" });

  for (const name of owed) {
    // Step 5: repeat the request.
    const log = await service.pay(service.order(name, values[name]));
    expect(log.doubt?.had_failed_in_backup).toBe(name === "failedBefore" || undefined);
    if (log.doubt === undefined) await service.reaches(name, { status: "succeeded" });
  }
  await service.advance(60);
  await service.reaches("failedBefore", { status: "failed" });
  await service.pay(service.order("failedBefore", values.failedBefore));
  await service.reaches("failedBefore", { status: "succeeded" });
  for (const name of ["cancelledFailed", "cancelledPending"] as const)
    await service.reaches(name, { status: "failed", isCancelled: true });
  await using wallet = await openWallet({ network, account: customer });
  expect((await wallet.sync()).balance().total).toBe((4n + 8n + 16n + 32n) * MOB);
});

test("no API builds a payment that had failed in the backup until the doubt ends, even after a restart or restore", async () => {
  const lost = await open("lost");
  const request = lost.order("old");
  const tombstone = lost.account.nextBlockIndex + 1n;
  const { tx_proposal } = await lost.v2.call("build_transaction", {
    ...request,
    tombstone_block: `${tombstone}`,
  });
  const { id } = await lost.lose(request);
  const { client } = new Mobilecoind({ engine: lost.engine, chainId: "local" });
  const { monitorId } = await client.addMonitor({
    accountKey: accountKeyToApi(exchange),
    numSubaddresses: 2n,
  });
  const outlay = {
    value: MOB,
    receiver: publicAddressToApi(customer.defaultSubaddress),
    txPrivateKey: new Uint8Array(32).fill(7),
  };
  const payment = { senderMonitorId: monitorId, outlayList: [outlay] };
  const { txProposal } = await client.sendPayment({ ...payment, tombstone });
  await lost.advance(1);
  await expect
    .poll(async () => await Array.fromAsync(lost.engine.reads.transactionLogs({ status: "failed" })))
    .toHaveLength(2);
  await lost.backUp();
  await lost.close();
  network.fate = "appended";
  network.proposed.length = 0;

  const first = await restore("first");
  expect((await first.find("old"))?.doubt?.endBlockIndex).toBe(tombstone + 50n);
  await first.advance(10);
  await first.backUp("second backup");
  await first.close();
  await (await restore("second", "second backup")).close();
  const service = await open("second");
  const doubt = { had_failed_in_backup: true, end_block_index: `${tombstone + 60n}` };
  const unchanged = { id, status: "pending", outcome: "unknown", doubt };
  const { account_id } = request;
  expect(await service.pay(request)).toMatchObject(unchanged);
  const rejection = { code: "OutcomeUnknown", facts: { outcome: "unknown", transaction_log_id: id } };
  expect((await service.v2.refusal("build_transaction", request)).data).toMatchObject(rejection);
  expect((await service.v2.refusal("submit_transaction", { tx_proposal })).data).toMatchObject(rejection);
  expect(await service.v2.call("submit_transaction", { tx_proposal, account_id })).toMatchObject({
    transaction_log: unchanged,
  });
  const v1 = new ApiClient(service.engine, METHODS_V1);
  expect(
    await v1.call("build_and_submit_transaction", { ...request, amount: undefined, value_pmob: `${MOB}` }),
  ).toMatchObject({
    transaction_log: { status: "tx_status_pending", doubt },
  });
  const { data } = await service.v2.refusal("build_and_submit_transaction", service.order("old", 2n));
  expect(data).toMatchObject({ code: "IdempotencyKeyReused", facts: { outcome: "unknown" } });
  const daemon = new Mobilecoind({ engine: service.engine, chainId: "local" }).client;
  await expect(daemon.sendPayment(payment)).rejects.toThrow(/OutcomeUnknown: nothing was built/);
  // A cancellation fails with this code if the lost service's retry lands just before it.
  const authorize = () => Promise.reject(new SdkError("IdempotencyKeyReused", "the lock is taken"));
  await expect(service.account.cancel("old", { authorize })).rejects.toMatchObject({
    data: { outcome: "unknown" },
  });
  await expect(daemon.submitTx({ txProposal: txProposal! })).rejects.toThrow(
    /build the payment again only if/,
  );
  expect(network.proposed).toEqual([]);
  expect(await service.metrics.text()).toMatch(/^wallet_service_pending_payments\S* 0$/m);

  await service.advance(50);
  await service.reaches("old", { status: "failed" });
  expect(await service.metrics.text()).toMatch(/^wallet_service_payments_total.*"failed".* 0$/m);
  await service.pay(request);
  await service.reaches("old", { status: "succeeded" });
});

test("only a key that the restored service generated fails at its own tombstone block", async () => {
  const lost = await open("lost");
  const inBackup = (await lost.lose(lost.order(undefined))).idempotency_key;
  await lost.backUp();
  await lost.close();
  const service = await restore("restored");
  const lostKey = `generated-${bytesToHex(new Uint8Array(16))}`;
  await service.lose(service.order(lostKey));
  const own = (await service.lose(service.order(undefined))).idempotency_key;
  await service.advance(1);
  await service.reaches(own, { status: "failed" });
  for (const key of [inBackup, lostKey])
    await service.reaches(key, { status: "pending", doubt: { hadFailedInBackup: false } });
  await service.lose(service.order(own));
  await service.advance(1);
  await service.reaches(own, { status: "failed" });

  const readFacts = async (key: string | undefined) =>
    (await service.v2.refusal("build_and_submit_transaction", service.order(key, 9000n))).data.facts;
  expect(await readFacts(undefined)).toMatchObject({ outcome: "unpaid" });
  expect(await readFacts("requested after the backup")).toMatchObject({
    outcome: "unknown",
    uncertainty: "elsewhere",
  });

  await service.backUp("second backup");
  await service.close();
  await (await restore("second", "second backup")).reaches(own, {
    status: "pending",
    doubt: { hadFailedInBackup: true },
  });
});

test("a key that the lost service paid is never unpaid, even after the doubt", async () => {
  const lost = await open("lost");
  await lost.backUp();
  await lost.pay(lost.order("paid"));
  await lost.close();
  const service = await restore("restored", "backup", { transactionLifetime: 0n });
  const readFacts = async (key: string) =>
    (await service.v2.refusal("build_and_submit_transaction", { ...service.order(key), amount: "x" })).data
      .facts;
  expect(await readFacts("paid")).toMatchObject({ outcome: "unknown" });
  expect(await readFacts("unused")).toMatchObject({ outcome: "unpaid" });
});

test("only a stored transaction lengthens the doubt", async () => {
  const lost = await open("lost");
  const tombstone_block = `${lost.account.nextBlockIndex + 20_000n}`;
  await lost.v2.refusal("build_and_submit_transaction", { ...lost.order("large", 9000n), tombstone_block });
  await lost.lose(lost.order("small"), 70n);
  await lost.backUp();
  await lost.close();
  expect((await restore("restored")).engine.syncStatus.restoreBlocksRemaining).toBe(70n);
});

test("the doubt lasts as long as the longest lifetime that the store or the operator has stated", async () => {
  const lost = await open("lost");
  await lost.v2.call("build_unsigned_transaction", lost.order("unsigned"));
  await lost.backUp();
  await lost.engine.records.update("restores", "", () => undefined);
  await lost.backUp("0.4");
  await lost.close();
  const readWait = async (...args: Parameters<typeof restore>) => {
    const service = await restore(...args);
    await service.backUp(`${args[0]}.backup`);
    await service.close();
    return service.engine.syncStatus.restoreBlocksRemaining;
  };
  expect(await readWait("a")).toBe(10_000n);
  expect(await readWait("b", "0.4")).toBe(20_160n);
  expect(await readWait("c", "b.backup", { transactionLifetime: 70n })).toBe(70n);
  expect(await readWait("d", "c.backup")).toBe(70n);
});

test("a failed payment that the lost service retried with another payment's input has succeeded", async () => {
  const lost = await open("lost");
  // Both payments select the oldest output.
  await lost.lose(lost.order("retried"));
  await lost.advance(1);
  await lost.reaches("retried", { status: "failed" });
  await lost.lose(lost.order("pending", 2n));
  await lost.backUp();
  await lost.advance(1);
  await lost.reaches("pending", { status: "failed" });
  network.fate = "appended";
  await lost.pay(lost.order("retried"));
  await lost.close();

  const service = await restore("restored");
  await service.reaches("retried", { status: "succeeded", outcome: "paid" });
});
