import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import type { Store } from "../../store/store.ts";
import { createAttempt } from "../../testing/attempts.ts";
import { Journal } from "../journal/journal.ts";
import { withCheckLock } from "./check-lock.ts";

const account = AccountKey.random();
const terms = { purpose: "merge", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;
const IDS = ["a", "b", "c", "d"];

let store: Store;

beforeEach(() => {
  store = memoryStore();
});
afterEach(() => vi.restoreAllMocks());

/** Returns one process's parts. A hasty one does not pause while it waits for the lock. */
function open({ isHasty = false } = {}) {
  const records = new SealedStore({ store, secret: new Uint8Array(32) });
  const hasty = { ...systemClock, sleep: async () => {} };
  return { records, journal: new Journal(account, records), clock: isHasty ? hasty : systemClock };
}

/** Stores a payment unless the journal has another, and returns whether it did. `checked` runs between both steps. */
function payOnce(id: string, parts = open(), checked?: () => Promise<void>, signal?: AbortSignal) {
  return withCheckLock(parts, id, signal, async (revision) => {
    if ((await parts.journal.count()) > 0) return false;
    await checked?.();
    const event = { type: "adopted", attempt: createAttempt("01"), isSent: true } as const;
    await parts.journal.apply({ id, terms }, event, revision);
    return true;
  });
}

/** Starts a call that is suspended after its first check, until `resume` is called. */
async function suspend(id: string) {
  const reached = Promise.withResolvers<void>();
  const resumed = Promise.withResolvers<void>();
  const result = payOnce(id, open(), () => {
    reached.resolve();
    return resumed.promise;
  });
  await reached.promise;
  return { result, resume: resumed.resolve };
}

test("of many processes that check at once, one stores its payment", async () => {
  const results = await Promise.all(IDS.map((id) => payOnce(id)));
  expect(results.filter(Boolean)).toHaveLength(1);
});

test("a suspended call loses the lock, and checks again before it stores anything", async () => {
  const suspended = await suspend("a");
  expect(await payOnce("b", open({ isHasty: true }))).toBe(true);
  suspended.resume();
  expect(await suspended.result).toBe(false);
  expect(await open().journal.find("a")).toBeUndefined();
});

test("a call that has lost the lock neither releases it nor loses its payment", async () => {
  const suspended = await suspend("a");
  const failure = new Error("the check has failed");
  const taker = payOnce("b", open({ isHasty: true }), async () => {
    suspended.resume();
    await expect(payOnce("c", open(), undefined, AbortSignal.timeout(100))).rejects.toThrow();
    expect(await open().journal.count()).toBe(0);
    throw failure;
  });
  await expect(taker).rejects.toBe(failure);
  expect(await suspended.result).toBe(true);
});

test("taking the lock keeps a key's stop", async () => {
  const { journal } = open();
  await suspend("a");
  await journal.apply(
    { id: "a", terms: { ...terms, amount: 0n } },
    { type: "cancelRequested", isFinal: true },
  );
  await payOnce("b", open({ isHasty: true }));
  expect(await journal.findStopped("a")).toMatchObject({ cancelRequest: "barred" });
});

test("a lock that could not be released only delays the next call", async () => {
  const parts = open();
  const result = await withCheckLock(parts, "a", undefined, async () => {
    vi.spyOn(parts.records, "update").mockRejectedValue(new Error("the store is unavailable"));
    return "stored";
  });
  expect([result, await payOnce("b", open({ isHasty: true }))]).toEqual(["stored", true]);
});
