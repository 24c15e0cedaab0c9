import { AccountKey, burnAddress, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { openWallet, SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { claimGift } from "../api/json-rpc/v1/claim-gift.ts";
import { LedgerLookups } from "../engine/ledger/ledger-lookups.ts";
import { submitTransaction } from "../engine/payments/submit-transaction.ts";
import { sumValues } from "../model/amounts.ts";
import type { ServiceOrder } from "../model/engine.ts";
import { printableAddress } from "../model/shapes.ts";
import { openGuarded } from "../operations/startup/open-guarded.ts";
import type { Connection } from "../storage/database/program.ts";
import { copyDatabase, memoryDatabase } from "../testing/test-database.ts";
import {
  createLocalBareSigner,
  FEE,
  inStep,
  ledgerOfStrangers,
  MOB,
  synced,
  testEngine,
} from "../testing/test-engine.ts";
import type { ApiKeySettings } from "./api-key.ts";

const accountKey = AccountKey.random();
const customer = AccountKey.random().defaultSubaddress;
const mob = (value: bigint) => ({ value, tokenId: 0n });
const limit = (value: bigint) => new Map([[0n, value]]);
const order = (
  value: bigint,
  more: Partial<ServiceOrder> = {},
  to: PublicAddress = customer,
): ServiceOrder => ({
  payees: [{ to, amount: mob(value) }],
  ...more,
});

let network: MemoryLedger;

beforeEach(() => {
  network = ledgerOfStrangers();
  network.fund(accountKey.defaultSubaddress, [10n * MOB, 10n * MOB, 10n * MOB]);
});

async function openService(database: Connection = memoryDatabase(), syncStall?: () => object | undefined) {
  const engine = await testEngine({ network, signerFor: createLocalBareSigner, database, syncStall });
  const guarded = await openGuarded({ engine, apiKey: "operator" });
  const { guard } = guarded;
  const close = async () => {
    await guarded.close();
    await engine.close();
  };
  onTestFinished(close);
  const { id } = engine.accounts[0] ?? (await engine.importAccount({ accountKey }));
  await inStep(engine, network);
  const operator = await guard.identify({ caller: { apiKey: "operator" }, method: "", scope: "manage" });
  const engineOf = (apiKey: string) => guard.admit({ caller: { apiKey }, method: "", scope: "read" });
  const newKey = async (settings: Partial<ApiKeySettings>) => {
    const none = {
      callsPerMinute: undefined,
      dailyLimits: undefined,
      approvalAbove: undefined,
      allowedAddresses: undefined,
    };
    return (
      await guard.createKey(operator, { name: "test", scopes: ["read", "submit"], ...none, ...settings })
    ).secret;
  };
  const accountOf = async (apiKey: string) => (await engineOf(apiKey)).account(id);
  return {
    ...{ engine, guard, close, newKey, engineOf, accountOf, account: engine.account(id) },
    restricted: async (settings: Partial<ApiKeySettings>) => accountOf(await newKey(settings)),
    approveLast: () => guard.decide(operator, guard.log.approvals.at(-1)!.id, true),
    refuseLast: () => guard.decide(operator, guard.log.approvals.at(-1)!.id, false),
    paid: (logId: string) =>
      expect.poll(async () => (await engine.reads.transactionLog(logId)).status).toBe("succeeded"),
  };
}

describe("daily limits", () => {
  const exceeded = { code: "LimitExceeded" };

  test("include the fee, hold across a restart, and release a payment that expired", async () => {
    const database = memoryDatabase();
    const first = await openService(database);
    const secret = await first.newKey({ dailyLimits: limit(5n * MOB + 2n * FEE) });
    const account = await first.accountOf(secret);
    await expect(account.pay(order(5n * MOB + 2n * FEE))).rejects.toMatchObject(exceeded);
    const paid = await account.pay(order(4n * MOB, { idempotencyKey: "1" }));
    expect(await account.pay(order(4n * MOB, { idempotencyKey: "1" }))).toMatchObject({ id: paid.id });
    const reused = account.pay(order(3n * MOB, { idempotencyKey: "1" }));
    await expect(reused).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
    const { log } = await account.build(order(MOB, { tombstoneBlock: 5n }));
    await first.close();

    const second = await openService(database);
    const again = await second.accountOf(secret);
    await expect(again.pay(order(1n))).rejects.toMatchObject(exceeded);
    for (let block = 0; block < 5; block++) network.fund(customer, [1n]);
    await expect.poll(async () => (await second.engine.reads.transactionLog(log.id)).status).toBe("failed");
    await expect(again.pay(order(MOB))).resolves.toBeDefined();
  });

  test("apply to a retry with a higher fee", async () => {
    const service = await openService();
    const account = await service.restricted({ dailyLimits: limit(2n * MOB), maxFees: limit(9n * MOB) });
    const rejected = account.pay(order(MOB, { idempotencyKey: "1", fee: mob(1n) }));
    await expect(rejected).rejects.toMatchObject({ code: "Rejected" });
    await expect(account.pay(order(MOB, { idempotencyKey: "1", fee: mob(2n * MOB) }))).rejects.toMatchObject(
      exceeded,
    );
    await expect(account.pay(order(MOB, { idempotencyKey: "1", fee: mob(MOB) }))).resolves.toBeDefined();
  });

  test("apply to a replacement and to a payment that waits for change, and build displaces neither", async () => {
    network.fate = "forgotten";
    const service = await openService();
    const account = await service.restricted({ dailyLimits: limit(26n * MOB), maxFees: limit(9n * MOB) });
    const builder = await service.restricted({ scopes: ["read", "build"] });
    const pending = await account.pay(order(25n * MOB, { idempotencyKey: "1" }));
    const costly = order(25n * MOB, { idempotencyKey: "1", fee: mob(2n * MOB) });
    await expect(account.pay(costly)).rejects.toMatchObject({ code: "OutcomeUnknown", cause: exceeded });
    expect((await builder.build(costly)).log).toEqual(pending);

    const next = order(2n * MOB, { idempotencyKey: "2" });
    const calls = Promise.allSettled([account.pay(next), account.pay(next)]);
    await vi.waitFor(() => expect(builder.build(next)).rejects.toThrow("is waiting for change"), 60_000);
    network.fate = "appended";
    await network.propose(network.proposed[0]!);
    expect(await calls).toMatchObject([{ reason: exceeded }, { reason: exceeded }]);
    expect((await Array.fromAsync(service.engine.reads.transactionLogs())).map(({ id }) => id)).toEqual([
      pending.id,
    ]);
  });

  test("count payments that a restored backup does not know of", async () => {
    const database = memoryDatabase();
    const original = await openService(database);
    const secret = await original.newKey({ dailyLimits: limit(5n * MOB) });
    const backup = await copyDatabase(database);
    const withdrawal = order(4n * MOB, { idempotencyKey: "1" });
    await original.paid((await (await original.accountOf(secret)).pay(withdrawal)).id);
    await original.close();

    const account = await (await openService(backup)).accountOf(secret);
    await expect(account.pay(order(MOB))).rejects.toMatchObject(exceeded);
    expect(await account.pay(withdrawal)).toMatchObject({
      status: "succeeded",
      outputs: [{ amount: mob(4n * MOB) }],
    });
    await expect(account.pay(order(MOB - 2n * FEE))).resolves.toBeDefined();
  });

  test("exempt only outputs that the account can spend", async () => {
    const account = await (await openService()).restricted({ dailyLimits: limit(MOB) });
    const own = accountKey.defaultSubaddress;
    const double = (key: Uint8Array) => Point.decode(key).multiply(Scalar.fromBigInt(2n)).encode();
    const lookalikes = [
      { ...own, viewPublicKey: customer.viewPublicKey },
      { ...own, spendPublicKey: customer.spendPublicKey },
      { ...own, viewPublicKey: double(own.viewPublicKey), spendPublicKey: double(own.spendPublicKey) },
    ];
    for (const to of lookalikes)
      await expect(account.pay(order(9n * MOB, {}, to))).rejects.toMatchObject(exceeded);
    await expect(account.pay(order(9n * MOB, {}, own))).resolves.toBeDefined();
  });

  test("apply to a stored transaction that credits a customer, whatever its log calls the output", async () => {
    const service = await openService();
    const { address, subaddressIndex } = await service.account.assignAddress();
    await service.account.lookAt(7n);
    const account = await service.restricted({ dailyLimits: limit(MOB) });
    const memo = { kind: "none" } as const;
    for (const stored of [
      order(5n * MOB, {}, address),
      order(1n, { memo, changeSubaddress: subaddressIndex }),
      order(1n, { memo, changeSubaddress: 7n }),
    ]) {
      const { log } = await service.account.build(stored);
      await expect(account.describe(log.id)).rejects.toMatchObject(exceeded);
      await expect(account.submit(log.id)).rejects.toMatchObject(exceeded);
    }
  });

  test("apply to a transaction that another key built, however it is reached", async () => {
    const service = await openService();
    const big = order(9n * MOB, { idempotencyKey: "1" });
    const { log, tx } = await service.account.build(big);
    const engine = await service.engineOf(await service.newKey({ dailyLimits: limit(MOB) }));
    const account = engine.account(log.accountId);
    const calls = [
      () => account.build(big),
      () => account.pay(big),
      () => account.submit(log.id),
      () => account.describe(log.id),
      () => engine.transaction(log.id),
      () => submitTransaction(engine, { tx: tx!, payees: [] }),
    ];
    for (const call of calls) await expect(call()).rejects.toMatchObject(exceeded);
    await expect(engine.network.propose(tx!)).rejects.toMatchObject({ code: "Forbidden" });
    expect(network.proposed).toEqual([]);
  });
});

describe("an output to the paying account", () => {
  const NO_MEMO = { memo: { kind: "none" } } as const;
  const ann = accountKey.subaddress(2n);
  const bob = accountKey.subaddress(3n);

  async function openExchange() {
    network.fund(ann, [10n * MOB]);
    const service = await openService();
    await service.account.setNextSubaddressIndex(4n);
    await synced(service.engine, network);
    return service;
  }

  test.each<[string, ServiceOrder, PublicAddress[]]>([
    ["a withdrawal to a customer", order(MOB, {}, bob), [bob]],
    ["a withdrawal to a customer without a memo", order(MOB, NO_MEMO, bob), [bob]],
    ["a payment from one customer to another", order(MOB, { spendSubaddress: 2n }, bob), [bob]],
    ["a payment of the main address to itself", order(MOB, {}, accountKey.defaultSubaddress), []],
    ["a payment of a customer's address to itself", order(MOB, { spendSubaddress: 2n }, ann), []],
    ["change to another address", order(MOB, { spendSubaddress: 2n, changeSubaddress: 3n }), []],
    ["change without a memo to the paying address", order(MOB, { ...NO_MEMO, spendSubaddress: 2n }), []],
    [
      "change without a memo that looks like a deposit",
      order(8n * MOB, { ...NO_MEMO, spendSubaddress: 2n, changeSubaddress: 3n }, ann),
      [bob],
    ],
  ])("counts if the feed lists it: %s", async (_name, request, credited) => {
    const service = await openExchange();
    const { engine, guard } = service;
    const before = engine.lastDepositCursor;
    const apiKey = await service.newKey({ dailyLimits: limit(20n * MOB) });
    const account = await service.accountOf(apiKey);
    const { id } = await account.pay(request);
    await service.paid(id);
    await synced(engine, network);

    const deposits = await engine.reads.deposits(before);
    expect(deposits.map(({ subaddressIndex }) => account.addressAt(subaddressIndex))).toEqual(credited);
    const outside = request.payees.filter(({ to }) => to === customer);
    const expected = sumValues([...outside, ...deposits]);
    const key = await guard.identify({ caller: { apiKey }, method: "", scope: "read" });
    expect(guard.log.usage.spentToday(key.id, 0n, Date.now(), { accountId: "", idempotencyKey: "" })).toBe(
      expected + FEE,
    );
    expect(sumValues((await engine.reads.outflow(account.id, id)).payees)).toBe(expected);
  });

  test("counts if it is change that the feed would list in a block with other change", async () => {
    const account = await (await openExchange()).restricted({ dailyLimits: limit(MOB) });
    const request = order(1n, { ...NO_MEMO, spendSubaddress: 2n, changeSubaddress: 3n });
    await expect(account.pay(request)).rejects.toMatchObject({ code: "LimitExceeded" });
  });

  test("needs an allowed address and an approval, even if it is not signed", async () => {
    const service = await openExchange();
    const allowedAddresses = [printableAddress(bob)];
    const account = await service.restricted({ allowedAddresses, approvalAbove: limit(MOB) });
    for (const isUnsigned of [true, false]) {
      const building = account.build(order(1n, { isUnsigned }, ann));
      await expect(building).rejects.toMatchObject({ code: "PayeeNotAllowed" });
    }
    const request = order(2n * MOB, { idempotencyKey: "1" }, bob);
    await expect(account.build(request)).rejects.toMatchObject({ code: "ApprovalNeeded" });
    await service.approveLast();
    const { log } = await account.build(request);
    await service.paid((await account.submit(log.id)).id);
    const merge = order(15n * MOB, { isUnsigned: true }, accountKey.defaultSubaddress);
    await expect(account.build(merge)).resolves.toBeDefined();
  });

  test("counts if the feed lists it only once the key images are known", async () => {
    const account = await (await openExchange()).restricted({ dailyLimits: limit(MOB) });
    const request = order(
      5n * MOB,
      { ...NO_MEMO, spendSubaddress: 2n, changeSubaddress: CHANGE_SUBADDRESS },
      ann,
    );
    await expect(account.pay(request)).rejects.toMatchObject({ code: "LimitExceeded" });
  });
});

test("a key with any payout rule has a fee cap", async () => {
  const account = await (await openService()).restricted({ allowedAddresses: [printableAddress(customer)] });
  await expect(account.pay(order(1n, { fee: mob(10n * FEE + 1n) }))).rejects.toMatchObject({
    code: "LimitExceeded",
  });
  await expect(account.pay(order(1n, { fee: mob(10n * FEE) }))).resolves.toBeDefined();
});

test("a read key gets a transaction only after it has been submitted", async () => {
  const service = await openService();
  const { log } = await service.account.build(order(MOB));
  const reader = await service.engineOf(await service.newKey({ scopes: ["read"] }));
  await expect(reader.transaction(log.id)).rejects.toMatchObject({ code: "Forbidden" });
  await service.account.submit(log.id);
  await expect(reader.transaction(log.id)).resolves.toBeDefined();
});

test("a read key does not get a transaction that failed before it was submitted", async () => {
  const { account, engine, engineOf, newKey } = await openService();
  const { log } = await account.build(order(MOB));
  await account.pay(order(25n * MOB));
  await inStep(engine, network);
  await expect.poll(() => engine.reads.transactionLog(log.id)).toMatchObject({ status: "failed" });
  const builder = await engineOf(await newKey({ scopes: ["read", "build"] }));
  await expect(builder.transaction(log.id)).resolves.toBeDefined();
  const reader = await engineOf(await newKey({ scopes: ["read"] }));
  await expect(reader.transaction(log.id)).rejects.toMatchObject({ code: "Forbidden" });
});

describe("an approval", () => {
  const needed = { code: "ApprovalNeeded" };

  test("does not cover a higher fee or another redemption memo", async () => {
    const service = await openService();
    const account = await service.restricted({ approvalAbove: limit(MOB) });
    const burn = (byte: number, fee: bigint) =>
      order(
        2n * MOB,
        { fee: mob(fee), memo: { kind: "burn", redemptionMemo: new Uint8Array(64).fill(byte) } },
        burnAddress(),
      );
    await expect(account.pay(burn(1, FEE))).rejects.toMatchObject(needed);
    await service.approveLast();
    await expect(account.pay(burn(1, 2n * FEE))).rejects.toMatchObject(needed);
    await expect(account.pay(burn(2, FEE))).rejects.toMatchObject(needed);
    await expect(account.pay(burn(1, FEE))).resolves.toBeDefined();
  });

  test("of a gift covers a gift with a new address, but no other payee", async () => {
    const service = await openService();
    const account = await service.restricted({ approvalAbove: limit(MOB) });
    const gift = () => order(2n * MOB, { isGift: true }, AccountKey.random().defaultSubaddress);
    await expect(account.build(gift())).rejects.toMatchObject(needed);
    await service.approveLast();
    await expect(account.build(order(2n * MOB))).rejects.toMatchObject(needed);
    await expect(account.submit((await account.build(gift())).log.id)).resolves.toBeDefined();
  });
});

describe("a payment", () => {
  test("that was built elsewhere is logged and tracked, but not for a key with limits", async () => {
    const [signer, service] = [await openService(), await openService()];
    const { tx, outputs: payees } = await signer.account.build(order(MOB));
    const limited = await service.engineOf(await service.newKey({ dailyLimits: limit(9n * MOB) }));
    await expect(submitTransaction(limited, { tx: tx!, payees })).rejects.toMatchObject({
      code: "Forbidden",
    });
    const log = await submitTransaction(await service.engineOf("operator"), {
      tx: tx!,
      payees,
      comment: "cold",
    });
    expect(log).toMatchObject({ comment: "cold", submittedBlockIndex: 2n, outputs: [{ amount: mob(MOB) }] });
    await service.paid(log!.id);
    expect(await submitTransaction(service.engine, { tx: tx!, payees })).toMatchObject({ id: log!.id });
  });

  test("that claims a gift for an outside address needs an unrestricted key", async () => {
    const account = AccountKey.random();
    network.fund(account.defaultSubaddress, [5n * MOB]);
    await using giver = await openWallet({ account, network });
    const { code } = await giver.gifts.create(MOB);
    const service = await openService();
    const claim = async (apiKey: string) =>
      claimGift(await service.engineOf(apiKey), await service.accountOf(apiKey), code, customer);
    const proposals = network.proposed.length;
    const limited = await service.newKey({ dailyLimits: limit(9n * MOB) });
    await expect(claim(limited)).rejects.toMatchObject({ code: "Forbidden" });
    expect(network.proposed).toHaveLength(proposals);
    await claim("operator");
    expect(network.proposed).toHaveLength(proposals + 1);
  });

  test("cannot name inputs of another subaddress than spend_subaddress", async () => {
    const { engine, account } = await openService();
    const inputs = [(await Array.fromAsync(engine.reads.txos(account.id)))[0]!.id];
    await expect(account.pay(order(MOB, { inputs, spendSubaddress: 1n }))).rejects.toMatchObject({
      code: "InvalidArgument",
    });
  });

  test("reports lag instead of insufficient funds", async () => {
    Object.assign(network, { heights: network.networkState.bind(network) });
    const { account } = await openService();
    await expect(account.pay(order(40n * MOB))).rejects.toMatchObject({ code: "InsufficientFunds" });
    const state = await network.networkState();
    vi.spyOn(network, "networkState").mockResolvedValue({ ...state, blockCount: 9n });
    await expect(account.pay(order(40n * MOB))).rejects.toMatchObject({ code: "NotSynced", retryable: true });
  });
});

describe("a restricted key", () => {
  test("cannot redirect a payment that was allowed but never stored", async () => {
    const service = await openService();
    const account = await service.restricted({ allowedAddresses: [printableAddress(customer)] });
    vi.spyOn(service.account, "pay").mockImplementationOnce(async ({ authorize }) => {
      await authorize?.({ payees: [{ to: customer, amount: mob(MOB) }], fee: mob(FEE) });
      throw new SdkError("OutcomeUnknown", "the wallet was closed");
    });
    await expect(account.pay(order(MOB, { idempotencyKey: "1" }))).rejects.toMatchObject({
      code: "OutcomeUnknown",
    });
    const redirected = order(MOB, { idempotencyKey: "1" }, AccountKey.random().defaultSubaddress);
    await expect(account.pay(redirected)).rejects.toMatchObject({ code: "PayeeNotAllowed" });
  });

  test("does not get its limit back when the account is imported again", async () => {
    const service = await openService();
    const secret = await service.newKey({ dailyLimits: limit(5n * MOB) });
    await service.paid(
      (await (await service.accountOf(secret)).pay(order(4n * MOB, { idempotencyKey: "1" }))).id,
    );
    await service.engine.removeAccount(service.account.id);
    await service.engine.importAccount({ accountKey });
    const account = await service.accountOf(secret);
    await expect(account.pay(order(MOB, { idempotencyKey: "1" }))).rejects.toMatchObject({
      code: "IdempotencyKeyReused",
    });
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject({ code: "LimitExceeded" });
  });

  test("cannot use an approval again after a restore", async () => {
    const database = memoryDatabase();
    const original = await openService(database);
    const secret = await original.newKey({ approvalAbove: limit(MOB) });
    const pay = async (service: typeof original) => (await service.accountOf(secret)).pay(order(2n * MOB));
    await expect(pay(original)).rejects.toMatchObject({ code: "ApprovalNeeded" });
    await original.approveLast();
    const backup = await copyDatabase(database);
    await original.paid((await pay(original)).id);
    await original.close();
    await expect(pay(await openService(backup))).rejects.toMatchObject({ code: "ApprovalNeeded" });
  });

  test("cannot send change to an untracked subaddress, or supply key images", async () => {
    const account = await (await openService()).restricted({ dailyLimits: limit(5n * MOB) });
    await expect(account.pay(order(MOB, { changeSubaddress: 1n << 60n }))).rejects.toMatchObject({
      code: "Forbidden",
    });
    await expect(account.acceptKeyImages([])).rejects.toMatchObject({ code: "Forbidden" });
    await expect(account.pay(order(MOB, { changeSubaddress: 1n }))).resolves.toBeDefined();
  });

  test("cannot send change to an invoice's subaddress, which only its idempotency key recovers", async () => {
    const service = await openService();
    const account = await service.restricted({ dailyLimits: limit(5n * MOB) });
    const amount = { value: MOB, tokenId: 0n };
    const terms = { accountId: account.id, idempotencyKey: "secret", amount, expiresAt: 1, reference: "" };
    const { subaddressIndex } = await service.engine.invoices.create(terms, 0);
    await expect(account.pay(order(MOB, { changeSubaddress: subaddressIndex }))).rejects.toMatchObject({
      code: "Forbidden",
    });
  });

  test("cannot discard a view-only account's key images by a rescan", async () => {
    const service = await openService();
    const { id } = await service.engine.importAccount({
      viewAccountKey: AccountKey.random().viewAccountKey(),
    });
    const engine = await service.engineOf(await service.newKey({ dailyLimits: limit(MOB) }));
    await expect(engine.account(id).resync()).rejects.toMatchObject({ code: "Forbidden" });
  });

  test("cannot hide a payment under the id of a gift claim", async () => {
    const account = await (await openService()).restricted({ dailyLimits: limit(5n * MOB) });
    const hidden = order(MOB, { idempotencyKey: `claimGift ${"0".repeat(64)}` });
    await expect(account.pay(hidden)).rejects.toMatchObject({ code: "InvalidArgument" });
  });
});

describe("after a restore, a daily limit", () => {
  const exceeded = { code: "LimitExceeded" };

  /** Returns a backup, and a key whose limit of 5 MOB was mostly used after the backup was taken. */
  async function backupBeforePayment() {
    const database = memoryDatabase();
    const original = await openService(database);
    const secret = await original.newKey({ dailyLimits: limit(5n * MOB) });
    const backup = await copyDatabase(database);
    const before = await network.networkState();
    await original.paid((await (await original.accountOf(secret)).pay(order(4n * MOB))).id);
    await original.close();
    return { backup, secret, before };
  }

  test.each([
    ["a lagging node", 0n, false],
    ["a lagging node, and a restart", 0n, true],
    ["a node that overstates its height, and a restart", 1000n, true],
  ])("counts spending that becomes visible after %s", async (_, excess, restarts) => {
    const { backup, secret, before } = await backupBeforePayment();
    const wrong = vi.spyOn(network, "networkState");
    wrong.mockResolvedValue({ ...before, blockCount: before.blockCount + excess });
    const engine = await testEngine({ network, signerFor: createLocalBareSigner, database: backup });
    const guarded = await openGuarded({ engine, apiKey: "operator" });
    const pay = async (value: bigint) => {
      const admitted = await guarded.guard.admit({ caller: { apiKey: secret }, method: "", scope: "read" });
      return admitted.accounts[0]!.pay(order(value));
    };
    const close = () => guarded.close().then(() => engine.close());
    onTestFinished(close);
    await expect(pay(6n * MOB)).rejects.toThrow();
    wrong.mockRestore();
    await inStep(engine, network);
    if (!restarts) return expect(pay(4n * MOB)).rejects.toMatchObject(exceeded);
    await close();
    const account = await (await openService(backup)).accountOf(secret);
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
    await expect(account.pay(order(MOB / 2n))).resolves.toBeDefined();
  });

  test("cannot be checked while the ledger is far behind a height that was reported late", async () => {
    const { backup, secret } = await backupBeforePayment();
    const account = await (await openService(backup)).accountOf(secret);
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
    const state = await network.networkState();
    Object.assign(network, { heights: async () => state });
    vi.spyOn(network, "networkState").mockResolvedValue({ ...state, blockCount: state.blockCount + 50n });
    await expect(account.pay(order(1n))).rejects.toMatchObject({ code: "NotSynced", retryable: true });
  });

  test("cannot be checked while ledger sync is stalled", async () => {
    const { backup, secret } = await backupBeforePayment();
    let stall: object | undefined = { cause: "noQuorum" };
    const account = await (await openService(backup, () => stall)).accountOf(secret);
    await expect(account.pay(order(1n))).rejects.toMatchObject({ code: "NotSynced", retryable: true });
    stall = undefined;
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
    await expect(account.pay(order(1n))).resolves.toBeDefined();
  });

  test("counts spending from an address that is assigned again later", async () => {
    const database = memoryDatabase();
    const original = await openService(database);
    const secret = await original.newKey({ dailyLimits: limit(5n * MOB) });
    const backup = await copyDatabase(database);
    const { address, subaddressIndex: spendSubaddress } = await original.account.assignAddress();
    network.fund(address, [9n * MOB]);
    await original.paid(
      (await (await original.accountOf(secret)).pay(order(4n * MOB, { spendSubaddress }))).id,
    );
    await original.close();

    const restored = await openService(backup);
    const account = await restored.accountOf(secret);
    await account.pay(order(1n));
    await restored.account.assignAddress(undefined, spendSubaddress);
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
  });

  test.each(["before the backup", "after it, and the operator submits it again"])(
    "counts a transaction that was built %s",
    async (when) => {
      const database = memoryDatabase();
      const original = await openService(database);
      const secret = await original.newKey({ dailyLimits: limit(5n * MOB) });
      const early = await copyDatabase(database);
      const { tx, log, outputs: payees } = await original.account.build(order(4n * MOB));
      const backup = when === "before the backup" ? await copyDatabase(database) : early;
      await original.paid((await (await original.accountOf(secret)).submit(log.id)).id);
      await original.close();

      const restored = await openService(backup);
      await submitTransaction(restored.engine, { tx: tx!, payees });
      await expect((await restored.accountOf(secret)).pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
    },
  );

  test("that was set after the backup counts what was spent since", async () => {
    const database = memoryDatabase();
    const original = await openService(database);
    await original.paid((await original.account.pay(order(1n))).id);
    const backup = await copyDatabase(database);
    await original.paid((await original.account.pay(order(4n * MOB))).id);
    await original.close();

    const account = await (await openService(backup)).restricted({ dailyLimits: limit(5n * MOB) });
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
  });

  test("does not mistake a deposit in the block of a withdrawal for its change", async () => {
    const database = memoryDatabase();
    const original = await openService(database);
    const secret = await original.newKey({ dailyLimits: limit(5n * MOB) });
    const backup = await copyDatabase(database);
    const { tx } = await original.account.build(order(4n * MOB));
    await original.close();
    const elsewhere = ledgerOfStrangers(0);
    elsewhere.fund(accountKey.defaultSubaddress, [6n * MOB]);
    network.append([...tx!.prefix.outputs, elsewhere.newest], keyImagesOf(tx!.signature));

    const account = await (await openService(backup)).accountOf(secret);
    await expect(account.pay(order(4n * MOB))).rejects.toMatchObject(exceeded);
  });
});

test("a log is corrected after a restore even if the ledger is unreadable at first", async () => {
  const database = memoryDatabase();
  const original = await openService(database);
  const withdrawal = order(MOB, { idempotencyKey: "1" });
  const { log } = await original.account.build(withdrawal);
  const backup = await copyDatabase(database);
  await original.paid((await original.account.pay({ ...withdrawal, fee: mob(2n * FEE) })).id);
  await original.close();
  const block = vi
    .spyOn(LedgerLookups.prototype, "blockOutputs")
    .mockRejectedValueOnce(new Error("unreachable"));
  onTestFinished(() => block.mockRestore());
  await (await openService(backup)).paid(log.id);
  expect(block).toHaveBeenCalledTimes(2);
});

test("a log that is failed in a backup succeeds if a later retry paid it", async () => {
  const database = memoryDatabase();
  const original = await openService(database);
  const withdrawal = order(MOB, { idempotencyKey: "1" });
  const { log } = await original.account.build({ ...withdrawal, tombstoneBlock: 3n });
  network.append([]);
  await expect.poll(async () => (await original.engine.reads.transactionLog(log.id)).status).toBe("failed");
  const backup = await copyDatabase(database);
  await original.paid((await original.account.pay(withdrawal)).id);
  await original.close();

  const restored = await openService(backup);
  await restored.paid(log.id);
  expect(await restored.account.submit(log.id)).toMatchObject({ status: "succeeded" });
});

test("a retry is checked against the key's current settings", async () => {
  const service = await openService();
  const secret = await service.newKey({ allowedAddresses: [printableAddress(customer)] });
  const pay = async () => (await service.accountOf(secret)).pay(order(MOB, { idempotencyKey: "1" }));
  network.fates.push("rejected");
  await expect(pay()).rejects.toMatchObject({ code: "Rejected" });
  const key = service.guard.keys[0]!;
  await service.guard.changeKey(key, key.id, { ...key, allowedAddresses: [] });
  await expect(pay()).rejects.toMatchObject({ code: "PayeeNotAllowed" });
});

test.each<[string, Partial<ApiKeySettings> | undefined, string]>([
  ["is revoked", undefined, "Unauthorized"],
  ["gets a limit", { dailyLimits: limit(MOB) }, "LimitExceeded"],
])("a payment that waits for change is not signed if its key %s", async (_, change, code) => {
  network.fate = "forgotten";
  const service = await openService();
  const account = await service.restricted({});
  await service.account.pay(order(25n * MOB));
  const next = order(2n * MOB, { idempotencyKey: "2" });
  const waiting = Promise.allSettled([account.pay(next)]);
  await vi.waitFor(() => expect(service.account.build(next)).rejects.toThrow("is waiting for change"), {
    timeout: 60_000,
  });
  const key = service.guard.keys[0]!;
  if (change === undefined) await service.guard.revokeKey(key, key.id);
  else await service.guard.changeKey(key, key.id, { ...key, ...change });
  network.fate = "appended";
  await network.propose(network.proposed[0]!);
  expect(await waiting).toMatchObject([{ reason: { code } }]);
  expect(await Array.fromAsync(service.engine.reads.transactionLogs())).toHaveLength(1);
});

test.each(["here", "elsewhere"])(
  "a saved proposal is not failed if its key pays the same output %s",
  async (where) => {
    const [before, restored] = [await openService(), await openService()];
    const withdrawal = order(MOB, { idempotencyKey: "1" });
    const { tx, outputs: payees, log } = await before.account.build(withdrawal);
    network.fates.push("rejected");
    await expect(submitTransaction(restored.engine, { tx: tx!, payees })).rejects.toMatchObject({
      code: "Rejected",
    });
    await (where === "here" ? restored : before).account.pay({ ...withdrawal, fee: mob(2n * FEE) });
    const isOpen = ({ status }: { status: string }) => status === "signed" || status === "pending";
    await expect
      .poll(async () => (await Array.fromAsync(restored.engine.reads.transactionLogs())).filter(isOpen))
      .toEqual([]);
    expect((await restored.engine.reads.transactionLog(log.id)).status).toBe("succeeded");
    expect(await Array.fromAsync(restored.engine.reads.transactionLogs())).toMatchObject([
      { status: "succeeded" },
    ]);
    await expect(submitTransaction(restored.engine, { tx: tx!, payees })).rejects.toMatchObject({
      code: "TransactionSuperseded",
    });
  },
);

test("a log is not failed while a saved proposal with the same payee output can still land", async () => {
  const [before, restored] = [await openService(), await openService()];
  const withdrawal = order(MOB, { idempotencyKey: "1" });
  const { tx, outputs: payees, log } = await before.account.build(withdrawal);
  network.fate = "forgotten";
  await submitTransaction(restored.engine, { tx: tx!, payees });
  await restored.account.build({ ...withdrawal, tombstoneBlock: 3n });
  network.append([]);
  const own = { accountId: log.accountId, idempotencyKey: "1" };
  await expect
    .poll(() => restored.engine.reads.findPaymentLog(log.accountId, "1"))
    .toMatchObject({ status: "failed" });
  expect(await Array.fromAsync(restored.engine.reads.transactionLogs(own))).toMatchObject([
    { status: "pending" },
  ]);
  expect((await restored.engine.reads.transactionLog(log.id)).status).toBe("pending");
  expect(await submitTransaction(restored.engine, { tx: tx!, payees })).toMatchObject({ id: log.id });
  network.append(tx!.prefix.outputs, keyImagesOf(tx!.signature));
  await restored.paid(log.id);
  expect(await Array.fromAsync(restored.engine.reads.transactionLogs())).toMatchObject([
    { id: log.id, status: "succeeded" },
  ]);
});

test("submitting a transaction never sends a later build with the same idempotency key", async () => {
  const service = await openService();
  const build = async (fee: bigint) => {
    const { tx } = await service.account.build(order(MOB, { idempotencyKey: "1", fee: mob(fee) }));
    return { tx: tx!, payees: [] };
  };
  const costly = await build(5n * MOB);
  const cheap = await build(FEE);
  // Only the supplied transaction counts, whether the newest build is within the limit or not.
  const settings = { dailyLimits: limit(2n * MOB), maxFees: limit(9n * MOB) };
  const engine = await service.engineOf(await service.newKey(settings));
  await expect(submitTransaction(engine, costly)).rejects.toMatchObject({ code: "LimitExceeded" });
  await build(6n * MOB);
  network.fate = "forgotten";
  const log = await submitTransaction(engine, cheap);
  expect(log).toMatchObject({ status: "pending", fee: mob(FEE) });
  expect(await submitTransaction(engine, cheap)).toEqual(log);
  expect(new Set(network.proposed.map(({ prefix }) => prefix.fee))).toEqual(new Set([FEE]));
});

test("a cancellation needs approval for its fee, is audited, and returns the payment's amount to the limit", async () => {
  const { engine, guard, newKey, accountOf } = await openService();
  const account = await accountOf(await newKey({ dailyLimits: limit(MOB + 2n * FEE) }));
  network.fates.push("forgotten");
  await account.pay(order(MOB, { idempotencyKey: "a" }));
  const broke = await accountOf(await newKey({ dailyLimits: limit(FEE - 1n) }));
  await expect(broke.cancel("a")).rejects.toMatchObject({
    code: "LimitExceeded",
    data: { outcome: "unknown" },
  });
  const junior = await accountOf(await newKey({ approvalAbove: limit(0n) }));
  await expect(junior.cancel("a")).rejects.toMatchObject({ code: "ApprovalNeeded", retryable: true });
  expect(guard.log.approvals).toMatchObject([{ payout: { cancels: "a", payees: [], fee: mob(FEE) } }]);

  await account.cancel("a");
  await expect.poll(async () => (await engine.reads.findPaymentLog(account.id, "a"))?.status).toBe("failed");
  await expect(account.pay(order(MOB + 1n))).rejects.toMatchObject({
    code: "LimitExceeded",
    data: { spent: FEE },
  });
  await account.pay(order(MOB));
  const entries = await guard.log.read(0, 100);
  expect(entries.filter(({ value }) => value.action === "cancellation_requested")).toHaveLength(3);
});

describe("rejecting the approval of a rebuild", () => {
  const needed = { code: "ApprovalNeeded" };

  test.each([
    { name: "with an idempotency key", more: { idempotencyKey: "1" }, restarts: false },
    { name: "without an idempotency key, after a restart", more: {}, restarts: true },
  ])("stops a pending payment $name", async ({ more, restarts }) => {
    const database = memoryDatabase();
    let service = await openService(database);
    const account = await service.restricted({ approvalAbove: limit(MOB) });
    await expect(account.pay(order(2n * MOB, more))).rejects.toMatchObject(needed);
    await service.approveLast();
    network.fate = "forgotten";
    const { id, idempotencyKey } = await account.pay(order(2n * MOB, more));
    network.minimumFees = limit(2n * FEE);
    await expect.poll(() => service.guard.log.approvals).toHaveLength(2);
    if (restarts) {
      await service.close();
      service = await openService(database);
    }
    await service.refuseLast();
    const stopped = { status: "pending", isCancelRequested: true };
    expect(await service.engine.reads.transactionLog(id)).toMatchObject(stopped);

    await service.close();
    network.minimumFees = limit(FEE);
    network.fate = "appended";
    const reopened = await openService(database);
    await expect
      .poll(() => reopened.account.cancel(idempotencyKey, { isFinal: true }))
      .toMatchObject({
        isCancelled: true,
      });
  });

  test("prevents a failed payment from using its earlier approval", async () => {
    const { engine, restricted, approveLast, refuseLast } = await openService();
    const account = await restricted({ approvalAbove: limit(MOB) });
    const request = order(2n * MOB, { idempotencyKey: "1" });
    await expect(account.build(request)).rejects.toMatchObject(needed);
    await approveLast();
    const { log } = await account.build({ ...request, tombstoneBlock: 5n });
    for (let block = 0; block < 5; block++) network.fund(customer, [1n]);
    await expect.poll(async () => (await engine.reads.transactionLog(log.id)).status).toBe("failed");
    await expect(account.pay({ ...request, fee: mob(2n * FEE) })).rejects.toMatchObject(needed);
    await refuseLast();
    await expect(account.pay(request)).rejects.toMatchObject({ code: "ApprovalRefused" });
  });
});
