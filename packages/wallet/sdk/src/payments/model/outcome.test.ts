import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { packError, unpackError } from "../../worker/packed-error.ts";
import { readOutcome } from "./outcome.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };
const unreached = new SdkError("NodeUnavailable", "down", { data: { taken: "no" }, retryable: true });

const outcomeOf = (call: Promise<unknown>) => call.then(() => undefined, readOutcome);

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
});

test("a payment that reached no node is unpaid until its transaction leaves the wallet", async () => {
  await using wallet = await walletOf(shop, ledger);
  vi.spyOn(ledger, "propose").mockRejectedValue(unreached);
  expect(await outcomeOf(wallet.pay(invoice, key))).toEqual({ outcome: "unpaid", idempotencyKey: "order-1" });
  expect((await wallet.payment("order-1"))?.outcome).toBe("unpaid");
  await wallet.transaction("order-1");
  expect(await outcomeOf(wallet.submit("order-1"))).toEqual({
    outcome: "unknown",
    idempotencyKey: "order-1",
  });
});

test("every later error of a rejected payment is unknown, until its transaction expires", async () => {
  await using wallet = await walletOf(shop, ledger);
  ledger.fate = "rejected";
  const { outcome, idempotencyKey = "" } =
    (await outcomeOf(wallet.pay(invoice, { tombstoneBlock: 3n }))) ?? {};
  expect([outcome, idempotencyKey]).toEqual(["unknown", expect.stringMatching(/^generated-/)]);
  const retry = (payee = invoice) => outcomeOf(wallet.pay(payee, { idempotencyKey, maxFee: 1n }));
  expect(await retry()).toEqual({ outcome: "unknown", idempotencyKey });
  expect(await retry({ ...invoice, amount: -1n })).toEqual({ outcome: "unknown", idempotencyKey });
  expect(await retry({ ...invoice, amount: 2n })).toEqual({ outcome: "unknown", idempotencyKey });
  ledger.fund(invoice.to, [1n]);
  expect(await retry()).toEqual({ outcome: "unpaid", idempotencyKey });
});

test("the error of a request is not paid because its key has paid other terms", async () => {
  const store = memoryStore();
  await using wallet = await walletOf(shop, ledger, store);
  await using other = await walletOf(shop, ledger, store);
  const authorize = async () => {
    await (await other.pay(invoice, key)).confirmed(QUICKLY);
    throw new Error("over the limit");
  };
  const expected = { outcome: "unknown", idempotencyKey: "order-1" };
  const larger = { ...invoice, amount: 2n * MOB };
  expect(await outcomeOf(wallet.pay(larger, { ...key, authorize }))).toEqual(expected);
  expect(await outcomeOf(wallet.pay({ to: "ann", amount: MOB }, key))).toEqual(expected);
  await expect(wallet.pay(larger, key)).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
});

test("a concurrent call with other terms does not make the retry of a paid key look unpaid", async () => {
  await using wallet = await walletOf(shop, ledger);
  await (await wallet.pay(invoice, key)).confirmed(QUICKLY);
  const mistaken = outcomeOf(wallet.pay({ ...invoice, amount: 2n }, key));
  expect((await wallet.pay(invoice, key)).outcome).toBe("paid");
  expect((await mistaken)?.outcome).toBe("unknown");
});

test.each(["nothing", "the paid terms", "other terms"])(
  "a key that another device has paid is never unpaid, if this store has prepared %s",
  async (prepared) => {
    await using wallet = await walletOf(shop, ledger);
    await using other = await walletOf(shop, ledger);
    const larger = { ...invoice, amount: 2n * MOB };
    if (prepared !== "nothing") await wallet.prepare(prepared === "other terms" ? larger : invoice, key);
    await (await other.pay(invoice, key)).confirmed(QUICKLY);
    await expect(wallet.pay(larger, key)).rejects.toMatchObject({
      code: "IdempotencyKeyReused",
      data: { outcome: "unknown" },
    });
    if (prepared === "other terms")
      expect((await outcomeOf(wallet.pay({ ...larger, to: "ann" }, key)))?.outcome).toBe("unknown");
  },
);

test("a callback's error and a signal's reason are thrown unchanged, and have an outcome in another thread too", async () => {
  await using wallet = await walletOf(shop, ledger);
  const denied = new Error("over the limit");
  await expect(wallet.pay(invoice, { ...key, authorize: () => Promise.reject(denied) })).rejects.toBe(denied);
  const copy = unpackError(packError(denied, String), String);
  expect(readOutcome(copy)).toEqual({ outcome: "unpaid", idempotencyKey: "order-1" });
  ledger.fate = "rejected";
  await outcomeOf(wallet.pay(invoice, key));
  const retry = wallet.pay(invoice, { ...key, authorize: () => Promise.reject(denied) });
  expect(await outcomeOf(retry)).toEqual({ outcome: "unknown", idempotencyKey: "order-1" });

  const signal = AbortSignal.abort(new SdkError("OutcomeUnknown", "stopped"));
  await expect(wallet.pay(invoice, { ...key, signal })).rejects.toBe(signal.reason);
  expect(readOutcome(signal.reason)).toEqual({ outcome: "unknown", idempotencyKey: "order-1" });
  // The same reason now belongs to two payments.
  expect(await outcomeOf(wallet.pay(invoice, { signal }))).toEqual({ outcome: "unknown" });
});

test("invalid arguments of any spending call are unpaid", async () => {
  await using wallet = await walletOf(shop, ledger);
  const calls = [
    () => wallet.pay(invoice, { idempotencyKey: "" }),
    () => wallet.pay({ to: "ann", amount: MOB }),
    () => wallet.prepareUnsigned(invoice, { tombstoneDistance: 0n }),
    () => wallet.gifts.create(0n),
    () => wallet.gifts.claim("ann"),
    () => wallet.swaps.accept(new Uint8Array(3)),
  ];
  for (const call of calls) expect((await outcomeOf(call()))?.outcome).toBe("unpaid");
});
