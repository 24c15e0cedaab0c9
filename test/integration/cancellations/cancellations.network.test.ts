import { SdkError } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { PayoutGuard } from "../../../packages/wallet/service/src/guard/payout-guard.ts";
import { FEE, MOB } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { checkFinalCancellations, openExchange, STOPPED } from "./exchange.ts";

const final = true;
const NO_FEES = { daily_limits: { 0: "1" } };

test.for([{ isOverFog: false }, { isOverFog: true }])(
  "a restricted key makes final cancellations: %o",
  (options) => checkFinalCancellations(options),
);

test("a missing scope, a dry run and a plain cancel of an unknown key store nothing", async () => {
  const { cancel, createKey, pay, listApprovals } = await openExchange();
  await pay("large", 6n);
  for (const key of ["a", "large"]) {
    expect((await cancel(key, { final }, await createKey({ scopes: ["read"] }))).code).toBe("Forbidden");
    expect((await cancel(key, { final, dry_run: true })).fee_amount.value).toBe(`${FEE}`);
  }
  expect((await cancel("large", { dry_run: true })).fee_amount.value).toBe("0");
  expect((await cancel("a")).code).toBe("TransactionLogNotFound");
  expect((await cancel("a", { fee_token_id: "0" })).code).toBe("InvalidParams");
  expect((await cancel(`transaction-${"0".repeat(64)}`, { final })).code).toBe("InvalidPayment");
  expect(await listApprovals()).toHaveLength(1);
  expect(await pay("a")).toMatchObject({ transaction_log: { is_cancel_requested: false } });
});

test("a plain cancel ends a pending approval, a granted one and that of a sweep for free", async () => {
  const { cancel, call, pay, http, restart, listApprovals, ledger, recipient } = await openExchange();
  const request = async () => [
    await pay("pending", 6n),
    await pay("granted", 6n),
    await call("build_and_submit_sweep", { idempotency_key: "sweep", recipient_public_address: recipient }),
  ];
  const [, granted] = await request();
  await http("/approvals", { id: Number(granted.facts.approval), approve: true });
  expect(await listApprovals()).toHaveLength(2);
  for (const key of ["pending", "granted", "sweep", "pending"])
    expect(await cancel(key)).toMatchObject({
      outcome: "unpaid",
      is_cancelled: false,
      fee_amount: { value: "0" },
    });
  await restart();
  expect(await request()).toMatchObject([STOPPED, STOPPED, STOPPED]);
  expect([await listApprovals(), ledger.proposed]).toEqual([[], []]);
});

test("a cancel ends an approved sweep in its merges, and its approval", async () => {
  const { cancel, call, http, ledger, recipient, sync } = await openExchange({ outputs: 17 });
  const sweep = () =>
    call("build_and_submit_sweep", { idempotency_key: "a", recipient_public_address: recipient });
  await http("/approvals", { id: Number((await sweep()).facts.approval), approve: true });
  ledger.fate = "forgotten";
  const sweeping = sweep();
  await expect.poll(() => ledger.proposed).not.toEqual([]);
  expect(await cancel("a")).toMatchObject({ outcome: "unpaid" });
  expect(await sweeping).toMatchObject(STOPPED);
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await sync();
  expect(await sweep()).toMatchObject(STOPPED);
});

test("a shutdown ends a sweep in its merges with an unknown outcome, and a repeat finishes it", async () => {
  const { call, createKey, ledger, recipient, restart, sync } = await openExchange({ outputs: 17 });
  const apiKey = await createKey();
  const sweep = () =>
    call("build_and_submit_sweep", { idempotency_key: "a", recipient_public_address: recipient }, apiKey);
  ledger.fate = "forgotten";
  const sweeping = sweep();
  await expect.poll(() => ledger.proposed).not.toEqual([]);
  await restart();
  expect(await sweeping).toMatchObject({
    code: "OutcomeUnknown",
    message: expect.stringMatching(/shutting down; retry only with idempotency_key "a"$/),
    facts: { idempotency_key: "a", outcome: "unknown" },
  });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await sync();
  await expect.poll(() => sweep()).toMatchObject({ transaction_log: { status: "succeeded" } });
});

test("a cancel ends the calls that are waiting for the network", async () => {
  const { cancel, call, order, ledger, getEngine, accountId, listApprovals } = await openExchange();
  const engine = getEngine();
  const state = await engine.networkState();
  const { promise, resolve } = Promise.withResolvers<typeof state>();
  const stalled = vi.spyOn(engine, "networkState").mockReturnValue(promise);
  // The first call waits before it reaches the account, and the second one in the guard.
  const early = call("build_and_submit_transaction", { ...order("a"), fee_token_id: "0" });
  const late = call("build_transaction", order("b", 6n));
  await expect.poll(() => stalled.mock.calls.length).toBeGreaterThan(1);
  const cancelling = [cancel("a"), cancel("b")];
  expect(await early).toMatchObject(STOPPED);
  await expect.poll(async () => await engine.account(accountId).mayLand("b")).toBe(false);
  resolve(state);
  expect(await late).toMatchObject(STOPPED);
  expect(await Promise.all(cancelling)).toMatchObject([{ outcome: "unpaid" }, { outcome: "unpaid" }]);
  expect([await listApprovals(), ledger.proposed]).toEqual([[], []]);
});

test("a call that a cancel has ended requests no approval once the network responds", async () => {
  const { cancel, call, order, getEngine, listApprovals } = await openExchange();
  const engine = getEngine();
  const state = await engine.networkState();
  const { promise, resolve } = Promise.withResolvers<typeof state>();
  const stalled = vi.spyOn(engine, "networkState").mockReturnValue(promise);
  const building = call("build_transaction", order("a", 6n));
  await expect.poll(() => stalled).toHaveBeenCalled();
  // The guard learns of the cancel only after the call has ended.
  const { recordCancellation } = PayoutGuard.prototype;
  vi.spyOn(PayoutGuard.prototype, "recordCancellation").mockImplementationOnce(async function (
    this: PayoutGuard,
    ...args
  ) {
    await building;
    await recordCancellation.apply(this, args);
    resolve(state);
  });
  expect(await cancel("a")).toMatchObject({ outcome: "unpaid" });
  expect(await building).toMatchObject(STOPPED);
  expect(await listApprovals()).toEqual([]);
});

test("a stop and a bar are stored while the service is offline, and survive a restore", async () => {
  const { cancel, call, order, pay, ledger, recipient, backUp, restart, listApprovals } =
    await openExchange();
  const { tx_proposal } = await call("build_transaction", order("built"));
  const offline = vi
    .spyOn(ledger, "networkState")
    .mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
  expect((await cancel("built")).code).toBe("NodeUnavailable");
  expect((await cancel("barred", { final })).code).toBe("NodeUnavailable");
  await backUp();
  offline.mockRestore();
  await restart({ fromBackup: true });
  const sweep = { idempotency_key: "barred", recipient_public_address: recipient };
  for (const error of [
    await call("submit_transaction", { tx_proposal }),
    await call("build_transaction", order("built")),
    await pay("built"),
    await pay("barred", 6n),
    await call("build_transaction", order("barred")),
    await call("build_and_submit_sweep", sweep),
    await call("build_and_submit_transaction", { ...sweep, value_pmob: "5" }, undefined, "/wallet"),
  ])
    expect(error).toMatchObject(STOPPED);
  expect([await listApprovals(), ledger.proposed]).toEqual([[], []]);
});

test("a bar is stored while the account is being rescanned", async () => {
  const { cancel, pay, ledger, getEngine, accountId, sync } = await openExchange();
  const account = getEngine().account(accountId);
  // A rescan of this short ledger can finish before the request arrives.
  const resyncing = vi.spyOn(account, "isResyncing", "get").mockReturnValue(true);
  await account.resync();
  expect((await cancel("a", { final })).code).toBe("Resyncing");
  resyncing.mockRestore();
  await sync();
  expect(await pay("a")).toMatchObject(STOPPED);
  expect(ledger.proposed).toEqual([]);
});

test("a restored store finds the keys that were paid or cancelled, and rejects a lost build of a barred key", async () => {
  const { cancel, call, order, pay, settle, createKey, backUp, restart, ledger } = await openExchange();
  const [unrestricted, broke] = [await createKey(), await createKey(NO_FEES)];
  await backUp();
  await pay("paid");
  await settle("cancelled");
  const { tx_proposal } = await call("build_transaction", order("built"));
  await restart({ fromBackup: true });
  const proposals = ledger.proposed.length;
  expect(await settle("paid")).toMatchObject({ outcome: "paid", is_cancelled: false, transaction_log: null });
  expect(await pay("paid")).toMatchObject({ transaction_log: { status: "succeeded" } });
  expect(await settle("cancelled")).toMatchObject({ is_cancelled: true });
  expect((await cancel("built", { final }, broke)).code).toBe("LimitExceeded");
  expect(await call("submit_transaction", { tx_proposal }, unrestricted)).toMatchObject(STOPPED);
  expect(ledger.proposed).toHaveLength(proposals);
});

test("a bar stops a lost build that a restored store is already sending", async () => {
  const { cancel, call, order, createKey, backUp, restart, ledger, getEngine } = await openExchange();
  await backUp();
  const { tx_proposal } = await call("build_transaction", order("a"));
  await restart({ fromBackup: true });
  ledger.fate = "forgotten";
  const { transaction_log } = await call("submit_transaction", { tx_proposal }, await createKey());
  await cancel("a", { final }, await createKey(NO_FEES));
  expect(await getEngine().reads.transactionLog(transaction_log.id)).toMatchObject({
    status: "pending",
    isCancelRequested: true,
  });
});

test("limits and approvals apply to the fee, and polling adds no audit entries", async () => {
  const { cancel, settle, pay, createKey, http, getEngine, listApprovals } = await openExchange();
  const [broke, junior] = [await createKey(NO_FEES), await createKey({ approval_above: { 0: "0" } })];
  const poll = async () => {
    expect((await cancel("a", { final }, broke)).code).toBe("LimitExceeded");
    expect((await cancel("a", { final }, junior)).code).toBe("ApprovalNeeded");
    return getEngine().audit.length;
  };
  expect(await poll()).toBe(await poll());
  expect(await pay("a")).toMatchObject(STOPPED);
  await http("/approvals", { id: (await listApprovals())[0].id, approve: true });
  expect(await settle("a", {}, junior)).toMatchObject({ is_cancelled: true });
});

test("a stop does not let a restricted key read a transaction that exceeds its limit", async () => {
  const { cancel, call, order, createKey, http } = await openExchange();
  const broke = await createKey(NO_FEES);
  const { transaction_log_id } = await call("build_transaction", order("a"));
  await cancel("a", {}, broke);
  const request = { method: "get_mc_protocol_transaction", params: { transaction_log_id } };
  expect(await http("/wallet/v2", request, broke)).toMatchObject({ error: { data: { code: "Forbidden" } } });
});

test("the fee can be in another token, and its change stays on the paying subaddress", async () => {
  const { settle, createKey, ledger, accountKey, accountId, getEngine, sync } = await openExchange();
  await getEngine().account(accountId).requireSpendSubaddress(true);
  ledger.fund(accountKey.defaultSubaddress, [MOB], 1n);
  await sync();
  const result = await settle("a", { fee_token_id: "1" }, await createKey());
  expect(result).toMatchObject({ is_cancelled: true, fee_amount: { value: "1024", token_id: "1" } });
  await sync();
  const change = await getEngine().reads.txo({ id: result.cancellation_log.change_txos[0].txo_id });
  expect(change).toMatchObject({ subaddressIndex: 0n, amount: { value: MOB - 1024n } });
  expect(await settle("a")).toMatchObject({ is_cancelled: true });
});

test("a view-only account cannot make a final cancellation", async () => {
  const { cancel, accountId, getEngine } = await openExchange();
  const { viewAccountKey } = getEngine().account(accountId).secrets();
  await getEngine().removeAccount(accountId);
  const { id: account_id } = await getEngine().importAccount({ viewAccountKey });
  for (const dry_run of [true, false])
    expect((await cancel("a", { account_id, final, dry_run })).code).toBe("ViewOnly");
});
