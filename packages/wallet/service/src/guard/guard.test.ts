import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { beforeEach, describe, expect, test } from "vitest";
import type { ServiceAccount } from "../model/engine.ts";
import { printableAddress } from "../model/shapes.ts";
import { ScriptedEngine } from "../testing/scripted-engine.ts";
import type { ApiKeySettings, Scope } from "./api-key.ts";
import { Guard } from "./guard.ts";

const HOUR_MS = 3_600_000;
const MOB = 1_000_000_000_000n;
const OPERATOR_KEY = "the one key of old";

const addressOf = (seed: number): PublicAddress =>
  AccountKey.fromRootEntropy(new Uint8Array(32).fill(seed)).defaultSubaddress;
const alice = addressOf(3);
const bob = addressOf(5);

const clock = { time: 0, now: () => clock.time, sleep: async () => {} };
let store = memoryStore();
let scripted: ScriptedEngine;
let guard: Guard;

const open = async () => {
  guard = await Guard.open({ engine: scripted.engine, apiKey: OPERATOR_KEY, clock });
};

beforeEach(async () => {
  // Start at noon, so that an hour later is still the same day.
  clock.time = Date.UTC(2026, 0, 5, 12);
  store = memoryStore();
  scripted = new ScriptedEngine(store);
  await open();
});

const settings = (some: Partial<ApiKeySettings>): ApiKeySettings => ({
  ...{ name: "payouts", scopes: ["read", "submit"], callsPerMinute: undefined },
  ...{ dailyLimits: undefined, approvalAbove: undefined, allowedAddresses: undefined },
  ...some,
});

const operator = () => guard.identify({ caller: { apiKey: OPERATOR_KEY }, method: "test", scope: "manage" });

async function keyWith(some: Partial<ApiKeySettings>): Promise<string> {
  return (await guard.createKey(await operator(), settings(some))).secret;
}

async function accountFor(apiKey: string, scope: Scope = "submit"): Promise<ServiceAccount> {
  return (await guard.admit({ caller: { apiKey }, method: "build_and_submit_transaction", scope })).account(
    "a1",
  );
}

const order = (value: bigint, idempotencyKey?: string, to = alice) => ({
  payees: [{ to, amount: { value, tokenId: 0n } }],
  ...(idempotencyKey === undefined ? {} : { idempotencyKey }),
});

describe("API keys", () => {
  const call = (apiKey: string | undefined, scope: Scope) =>
    guard.admit({ caller: { apiKey }, method: "m", scope });

  test("can do what their scopes allow until they are revoked", async () => {
    const secret = await keyWith({ scopes: ["read"] });
    await expect(call(secret, "read")).resolves.toBeDefined();
    await expect(call(secret, "submit")).rejects.toMatchObject({ code: "Forbidden" });
    await expect(call(undefined, "read")).rejects.toMatchObject({ code: "Unauthorized" });
    await expect(call(`${secret}x`, "read")).rejects.toMatchObject({ code: "Unauthorized" });
    await expect(call(OPERATOR_KEY, "export")).resolves.toBeDefined();
    await open();
    await expect(call(secret, "read")).resolves.toBeDefined();
    await guard.revokeKey(await operator(), guard.keys[0]!.id);
    await expect(call(secret, "read")).rejects.toMatchObject({ code: "Unauthorized" });
  });

  test.for([undefined, ""])("are required if the startup key is %j", async (apiKey) => {
    const opening = Guard.open({ engine: new ScriptedEngine().engine, apiKey, clock });
    await expect(opening).rejects.toMatchObject({ code: "ApiKeyRequired" });
  });

  test("are optional with noApiKey until one exists, after which one with the manage scope must remain", async () => {
    const standalone = await Guard.open({ engine: new ScriptedEngine().engine, noApiKey: true, clock });
    const anybody = await standalone.identify({
      caller: { apiKey: undefined },
      method: "m",
      scope: "manage",
    });
    await expect(standalone.createKey(anybody, settings({}))).rejects.toMatchObject({
      code: "InvalidArgument",
    });
    const { key } = await standalone.createKey(anybody, settings({ scopes: ["manage"] }));
    const stranger = standalone.identify({ caller: { apiKey: undefined }, method: "m", scope: "read" });
    await expect(stranger).rejects.toMatchObject({ code: "Unauthorized" });
    await expect(standalone.revokeKey(key, key.id)).rejects.toMatchObject({ code: "InvalidArgument" });
  });

  test.each<[string, Partial<ApiKeySettings> | undefined, string]>([
    ["revoked", undefined, "Unauthorized"],
    ["without the scope", { scopes: ["read", "build"] }, "Forbidden"],
    ["with a limit", { dailyLimits: new Map() }, "LimitExceeded"],
    ["with allowed addresses", { allowedAddresses: [] }, "PayeeNotAllowed"],
    ["with a threshold", { approvalAbove: new Map() }, "ApprovalNeeded"],
  ])("cannot finish an admitted call once they are %s", async (_, change, code) => {
    await keyWith({});
    const account = await accountFor(await keyWith({}));
    const { log } = await account.build(order(MOB));
    const { id } = guard.keys[1]!;
    if (change === undefined) await guard.revokeKey(await operator(), id);
    else await guard.changeKey(await operator(), id, settings(change));
    await expect(account.pay(order(MOB))).rejects.toMatchObject({ code });
    await expect(account.submit(log.id)).rejects.toMatchObject({ code });
    expect(scripted.logs).toMatchObject([{ status: "signed" }]);
  });

  test("are needed to finish a call that was admitted before the first one was created", async () => {
    guard = await Guard.open({ engine: scripted.engine, noApiKey: true, clock });
    const account = await accountFor("none");
    await account.pay(order(MOB));
    await keyWith({ scopes: ["manage"] });
    await expect(account.pay(order(MOB))).rejects.toMatchObject({ code: "Unauthorized" });
  });

  test("have separate rate limits for new cancellations and for their repeats", async () => {
    const apiKey = await keyWith({ callsPerMinute: 2 });
    const cancel = (pollId: string) =>
      guard.admit({ caller: { apiKey }, method: "cancel_transaction", scope: "submit", pollId });
    const limited = { code: "RateLimited" };
    for (let i = 0; i < 2; i++) await call(apiKey, "read");
    for (let i = 0; i < 3; i++) await cancel("a");
    await expect(cancel("a")).rejects.toMatchObject(limited);
    await cancel("b");
    await expect(cancel("c")).rejects.toMatchObject(limited);
    clock.time += 30_000;
    await cancel("a");
    // A request that was rejected is still new.
    await expect(cancel("c")).resolves.toBeDefined();
  });

  test("are rate limited per minute", async () => {
    const secret = await keyWith({ callsPerMinute: 2 });
    await call(secret, "read");
    await call(secret, "read");
    await expect(call(secret, "read")).rejects.toMatchObject({
      code: "RateLimited",
      data: { retryAfterSeconds: 30 },
    });
    clock.time += 30_000;
    await expect(call(secret, "read")).resolves.toBeDefined();
  });
});

describe("payouts", () => {
  test("stay within the daily limit, even concurrently or across a restart", async () => {
    const secret = await keyWith({ dailyLimits: new Map([[0n, 10n * MOB]]) });
    const account = await accountFor(secret);
    const outcomes = await Promise.allSettled([account.pay(order(6n * MOB)), account.pay(order(6n * MOB))]);
    expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
    expect(scripted.logs).toHaveLength(1);
    await open();
    const later = await accountFor(secret);
    await expect(later.build(order(5n * MOB))).rejects.toMatchObject({ code: "LimitExceeded" });
    await expect(later.pay(order(4n * MOB))).resolves.toBeDefined();
    const otherToken = { payees: [{ to: alice, amount: { value: 1n, tokenId: 1n } }] };
    await expect(later.pay(otherToken)).rejects.toMatchObject({ code: "LimitExceeded" });
    clock.time += 24 * HOUR_MS;
    await expect(later.pay(order(10n * MOB))).resolves.toBeDefined();
  });

  test("count once per idempotency key, whether built, submitted or repeated days later", async () => {
    const secret = await keyWith({ dailyLimits: new Map([[0n, 10n * MOB]]) });
    const account = await accountFor(secret);
    const { log } = await account.build(order(10n * MOB, "order 1"));
    await account.submit(log.id);
    await account.pay(order(10n * MOB, "order 1"));
    clock.time += 72 * HOUR_MS;
    await account.pay(order(10n * MOB, "order 1"));
    await account.pay(order(10n * MOB, "order 2"));
    expect(scripted.logs).toHaveLength(2);
  });

  test("do not count if nothing was built or while their log is failed", async () => {
    const secret = await keyWith({ dailyLimits: new Map([[0n, 10n * MOB]]) });
    const account = await accountFor(secret);
    scripted.failure = new Error("no node answers");
    await expect(account.pay(order(10n * MOB, "order 1"))).rejects.toThrow("no node answers");
    const { id } = await account.pay(order(10n * MOB, "order 2"));
    await expect(account.pay(order(1n))).rejects.toMatchObject({ code: "LimitExceeded" });
    scripted.setStatus(id, "failed");
    await expect(account.pay(order(5n * MOB, "order 3"))).resolves.toBeDefined();
    scripted.setStatus(id, "succeeded");
    await expect(account.pay(order(1n))).rejects.toMatchObject({ code: "LimitExceeded" });
  });

  test("that another key built count against the key that submits them", async () => {
    const { log } = await (await accountFor(OPERATOR_KEY)).build(order(11n * MOB));
    const account = await accountFor(await keyWith({ dailyLimits: new Map([[0n, 10n * MOB]]) }));
    await expect(account.submit(log.id)).rejects.toMatchObject({ code: "LimitExceeded" });
  });

  test("go only to allowed addresses, and the spend key cannot be exported to bypass that", async () => {
    const account = await accountFor(await keyWith({ allowedAddresses: [printableAddress(alice)] }));
    await expect(account.pay(order(1n, undefined, bob))).rejects.toMatchObject({ code: "PayeeNotAllowed" });
    await expect(account.pay(order(1n))).resolves.toBeDefined();
    expect(account.secrets().accountKey).toBeUndefined();
  });
});

describe("large payouts", () => {
  const approvalAbove = new Map([[0n, MOB]]);
  const approver = async () => {
    const secret = await keyWith({ scopes: ["approve"] });
    return guard.identify({ caller: { apiKey: secret }, method: "approvals", scope: "approve" });
  };

  test("wait for another key's approval, which is valid for one payment", async () => {
    const secret = await keyWith({ approvalAbove });
    const account = await accountFor(secret);
    await expect(account.pay(order(MOB))).resolves.toBeDefined();
    await expect(account.pay(order(2n * MOB))).rejects.toMatchObject({
      code: "ApprovalNeeded",
      retryable: true,
    });
    await expect(account.pay(order(2n * MOB))).rejects.toMatchObject({ code: "ApprovalNeeded" });
    const [approval, ...others] = guard.log.approvals;
    expect(others).toEqual([]);
    const payer = await guard.identify({ caller: { apiKey: secret }, method: "approvals", scope: "submit" });
    await expect(guard.decide(payer, approval!.id, true)).rejects.toMatchObject({ code: "Forbidden" });
    await guard.decide(await approver(), approval!.id, true);
    await open();
    const later = await accountFor(secret);
    const twice = await Promise.allSettled([later.pay(order(2n * MOB)), later.pay(order(2n * MOB))]);
    expect(twice.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
  });

  test("can be retried if they were approved but could not be built", async () => {
    const account = await accountFor(await keyWith({ approvalAbove }));
    await expect(account.pay(order(2n * MOB, "big"))).rejects.toMatchObject({ code: "ApprovalNeeded" });
    await guard.decide(await approver(), guard.log.approvals[0]!.id, true);
    scripted.failure = new Error("no node answers");
    await expect(account.pay(order(2n * MOB, "big"))).rejects.toThrow("no node answers");
    await expect(account.pay(order(2n * MOB, "big"))).resolves.toBeDefined();
  });

  test("fail if another key rejects them or the approval expires", async () => {
    const account = await accountFor(await keyWith({ approvalAbove }));
    await expect(account.pay(order(2n * MOB, "a"))).rejects.toMatchObject({ code: "ApprovalNeeded" });
    await guard.decide(await approver(), guard.log.approvals[0]!.id, false);
    await expect(account.pay(order(2n * MOB, "a"))).rejects.toMatchObject({ code: "ApprovalRefused" });
    await expect(account.pay(order(2n * MOB, "b"))).rejects.toMatchObject({ code: "ApprovalNeeded" });
    clock.time += 24 * HOUR_MS;
    const [, late] = guard.log.approvals;
    expect(late!.status).toBe("expired");
    await expect(guard.decide(await approver(), late!.id, true)).rejects.toMatchObject({
      code: "InvalidArgument",
    });
  });
});

test("the audit log records who did what, and contains no secret key", async () => {
  const secret = await keyWith({ allowedAddresses: [printableAddress(alice)] });
  const account = await accountFor(secret);
  await account.pay(order(1n, "order 1"));
  await account.pay(order(1n, "order 2", bob)).catch(() => {});
  const entries = await guard.log.read(0, 100);
  expect(entries.map(({ value }) => value.action)).toEqual([
    "key_created",
    "called",
    "payout_allowed",
    "payout_refused",
  ]);
  expect(entries[3]!.value).toMatchObject({ by: guard.keys[0]!.id, refusal: "PayeeNotAllowed" });
  const stored = JSON.stringify(entries, (_, value) => (typeof value === "bigint" ? String(value) : value));
  expect(stored).not.toContain(secret.slice(-20));
});
