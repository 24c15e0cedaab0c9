/** Checks the calls that continue an earlier one: retries, and the submission of a prepared payment. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { DEVNET_TEST_PHRASE } from "@mobilecoin-ts/devnet/access";
import { openWallet, readOutcome } from "@mobilecoin-ts/sdk";
import { expect, onTestFinished, test } from "vitest";
import { runWords } from "../../../apps/cli/src/program.ts";
import { MOB, World } from "./world.ts";

const HOUR = 3_600_000;
const ALLOW = { allowRepeat: true };
const REPEATED = { code: "RepeatedPayment" };

async function setUp() {
  const world = await World.create();
  const wallet = await openWallet({ account: DEVNET_TEST_PHRASE, network: world.ledger });
  onTestFinished(() => wallet.close());
  const order = { to: String(world.shop.address), amount: 3n * MOB };
  const payElsewhere = () => world.onOtherDevice((other) => other.pay(order));
  /** Returns the key of a call that fails before it has a transaction. */
  const fail = async (call: () => Promise<unknown>) => {
    using _outage = world.failBuilding();
    const { idempotencyKey = "" } = readOutcome(await call().catch((error: unknown) => error));
    expect(idempotencyKey).not.toBe("");
    return { idempotencyKey };
  };
  return { world, wallet, order, payElsewhere, fail };
}

test("a retry with a generated key is rejected if another device has paid since the first attempt", async () => {
  const { world, wallet, order, payElsewhere, fail } = await setUp();
  const keys = [
    await fail(() => wallet.pay(order)),
    await fail(async () => (await wallet.review(order)).confirm()),
  ];
  await payElsewhere();
  world.advance(HOUR);
  for (const key of keys) await expect(wallet.pay(order, key)).rejects.toMatchObject(REPEATED);
  expect(await world.readReceived()).toBe(3n * MOB);
});

test("a retry with a generated key keeps the approval of its review", async () => {
  const { world, wallet, order, payElsewhere, fail } = await setUp();
  await payElsewhere();
  const key = await fail(async () => (await wallet.review(order)).confirm({ allowRepeat: true }));
  await wallet.pay(order, key);
  expect(await world.readReceived()).toBe(6n * MOB);
});

test("`send --yes` rejects the retry of its own key if another device has paid since", async () => {
  const { world, order, payElsewhere } = await setUp();
  const dataDir = mkdtempSync(join(tmpdir(), "repeats-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const err = new PassThrough({ encoding: "utf8" });
  const context = { terminal: { out: err, err }, running: { dataDir, ledger: world.ledger } };
  const send = (...words: readonly string[]) =>
    runWords(["send", "--from", "devnet-0", "--to", order.to, "--amount", "3", "--yes", ...words], context);
  {
    using _outage = world.failBuilding();
    await expect(send()).rejects.toThrow();
  }
  const [key = ""] = /random_[0-9a-f]{32}/.exec(String(err.read())) ?? [];
  await payElsewhere();
  world.advance(HOUR);
  await expect(send("--idempotency-key", key)).rejects.toThrow("may repeat another one");
  expect(String(err.read())).not.toContain("additional payment");
  expect(await world.readReceived()).toBe(3n * MOB);
});

test("equal orders with their own keys can be retried at once with `allowRepeat`, which approves no new order", async () => {
  const { world, wallet, order, fail } = await setUp();
  const review = (idempotencyKey: string) => wallet.review(order, { idempotencyKey });
  for (const key of ["a", "b", "c", "e"]) await fail(async () => (await review(key)).confirm());
  world.advance(HOUR);
  const [a, b, c, e] = await Promise.all([review("a"), review("b"), review("c"), review("e")]);
  await Promise.all([a.confirm(ALLOW), b.confirm(ALLOW)]);
  await expect(c.confirm()).rejects.toMatchObject(REPEATED);
  await wallet.pay(order, { idempotencyKey: "d" });
  await expect(e.confirm(ALLOW)).rejects.toMatchObject(REPEATED);
  expect(await world.readReceived()).toBe(9n * MOB);
});

test("of two retries with their own keys for one request, only the first pays", async () => {
  const { world, wallet, fail } = await setUp();
  const to = world.shop.paymentRequest({ amount: MOB }).code;
  const review = (idempotencyKey: string) => wallet.review({ to }, { idempotencyKey });
  for (const key of ["a", "b"]) await fail(async () => (await review(key)).confirm());
  world.advance(HOUR);
  const [a, b] = await Promise.all([review("a"), review("b")]);
  await a.confirm();
  await expect(b.confirm(ALLOW)).rejects.toMatchObject(REPEATED);
});

test("the retry of a payment without a key replaces an open retry with an own key", async () => {
  const { world, wallet, order, fail } = await setUp();
  const own = await fail(async () => (await wallet.review(order, { idempotencyKey: "own" })).confirm());
  const generated = await fail(() => wallet.pay(order));
  world.advance(HOUR);
  const review = await wallet.review(order, own);
  await wallet.pay(order, generated);
  await expect(review.confirm(ALLOW)).rejects.toMatchObject(REPEATED);
});

test("`prepare` and `submit` without a key reject a repeat, and a prepared payment is not one", async () => {
  const { world, wallet, order } = await setUp();
  const [first, second] = [await wallet.prepare(order), await wallet.prepare(order)];
  await (await wallet.submit(first)).confirmed();
  await expect(wallet.submit(second)).rejects.toMatchObject(REPEATED);
  await expect(wallet.prepare(order)).rejects.toMatchObject(REPEATED);
  await wallet.submit(await wallet.prepare(order, { idempotencyKey: "own" }));
  expect(await world.readReceived()).toBe(6n * MOB);
});

test("a payment that awaits its signature is a repeat until it is discarded", async () => {
  const { wallet, order } = await setUp();
  const first = await wallet.prepareUnsigned(order);
  await expect(wallet.prepareUnsigned(order)).rejects.toMatchObject(REPEATED);
  await wallet.discard(first);
  expect((await wallet.prepareUnsigned(order)).status.state).toBe("unsigned");
});

test("a sweep without a key may follow a sweep of another amount that had one", async () => {
  const { world, wallet, order } = await setUp();
  await (await wallet.sweep(order.to, { idempotencyKey: "own" })).confirmed();
  world.ledger.fund(wallet.address, [7n * MOB]);
  expect((await wallet.sweep(order.to)).amount).toBeGreaterThan(6n * MOB);
});
