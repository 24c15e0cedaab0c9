import { AccountKey } from "@mobilecoin-ts/account";
import { wallClock } from "@mobilecoin-ts/runtime";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { INTERNALS } from "../../internals-key.ts";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { Journal } from "../journal/journal.ts";
import { createIdempotencyKey } from "../model/random-key.ts";

const MOB = 10n ** 12n;
const to = AccountKey.random().defaultSubaddress;

afterEach(() => vi.restoreAllMocks());

async function setUp() {
  const account = AccountKey.random();
  const ledger = new MemoryLedger();
  ledger.fund(to, Array<bigint>(40).fill(1n));
  ledger.fund(account.defaultSubaddress, Array<bigint>(3).fill(5n * MOB));
  const open = async () => {
    const opened = await openWallet({ account, network: ledger });
    onTestFinished(() => opened.close());
    return opened;
  };
  const wallet = await open();
  /** Confirms a payment without a network, and returns its id. */
  const fail = async (amount: bigint, options = {}) => {
    const review = await wallet.review({ to, amount }, options);
    using _outage = vi.spyOn(ledger, "networkState").mockRejectedValue(new SdkError("NodeUnavailable", ""));
    await expect(review.confirm()).rejects.toMatchObject({ code: "NodeUnavailable" });
    return review.id;
  };
  return { ledger, wallet, open, fail, list: async () => (await wallet.history()).unfinished };
}

test("calls stay in their order if the clock steps back", async () => {
  const { fail, list } = await setUp();
  const first = await fail(MOB);
  vi.spyOn(wallClock, "now").mockReturnValue(Date.now() - 3_600_000);
  const second = await fail(2n * MOB);
  expect(await list()).toEqual([second, first]);
});

test("an unreadable payment stays listed, and blocks neither the history nor another call", async () => {
  const { fail, list } = await setUp();
  const damaged = await fail(MOB);
  const { findSummary } = Journal.prototype;
  vi.spyOn(Journal.prototype, "findSummary").mockImplementation(async function (this: Journal, id) {
    if (id === damaged) throw new Error("the record is damaged");
    return findSummary.call(this, id);
  });
  const next = await fail(2n * MOB);
  expect(await list()).toEqual([next, damaged]);
});

test("a stop ends a call only if the wallet created its key", async () => {
  const { wallet, fail, list } = await setUp();
  const ids = [await fail(MOB), await fail(2n * MOB, { idempotencyKey: "order-1" })];
  for (const id of ids) await wallet[INTERNALS].stop(id);
  expect(await list()).toEqual(["order-1"]);
});

test.each([false, true])(
  "a sent call stays listed, and after it expires unless it was stopped (%s)",
  async (stops) => {
    const { ledger, wallet, list } = await setUp();
    const review = await wallet.review({ to, amount: MOB });
    ledger.fate = "rejected";
    await expect(review.confirm()).rejects.toMatchObject({ code: "Rejected" });
    if (stops) await wallet[INTERNALS].stop(review.id);
    expect(await list()).toEqual([review.id]);
    for (let i = 0; i < 60; i++) ledger.fund(to, [1n]);
    await wallet.sync();
    expect((await wallet.payment(review.id))?.outcome).toBe("unpaid");
    expect(await list()).toEqual(stops ? [] : [review.id]);
  },
);

test("a paid call is not listed, even if its entry is not on the first page", async () => {
  const { ledger, wallet } = await setUp();
  await (await wallet.review({ to, amount: MOB })).confirm();
  ledger.fund(wallet.address, [MOB]);
  await wallet.sync();
  expect((await wallet.history({ limit: 1 })).unfinished).toEqual([]);
});

test.each(["paid", "cancelled"])(
  "a call ends once a sync shows that another device has %s its key",
  async (what) => {
    const { wallet, open, fail, list } = await setUp();
    const options = { idempotencyKey: createIdempotencyKey() };
    const id = await fail(MOB, options);
    const device = await open();
    await device.prepare({ to, amount: MOB }, options);
    await device.transaction(id);
    if (what === "paid") await (await device.submit(id)).confirmed();
    else await device.cancel(id);
    expect(await list()).toEqual([id]);
    await wallet.sync();
    expect(await list()).toEqual([]);
  },
);
