import { expect, onTestFinished, test, vi } from "vitest";
import { openDisclosures, withDisclosure } from "./disclosures.ts";
import type { Disclosure } from "./session.ts";

const noted = (action: Disclosure["action"], hour: number, who = "fog.example"): Disclosure => ({
  ...{ action, who, times: 1 },
  at: new Date(Date.UTC(2026, 0, 1, hour)),
});
const add = (all: readonly Disclosure[], one: Disclosure) => withDisclosure(all, one);

test("logs syncs once per day and server, and payments individually", () => {
  const all = [
    noted("sync", 1),
    noted("sync", 2),
    noted("pay", 3),
    noted("pay", 4),
    noted("sync", 5, "other"),
    noted("sync", 26),
  ].reduce(add, []);
  expect(all.map(({ action, who, times }) => `${action} ${who} ${times}`)).toEqual([
    "sync fog.example 1",
    "sync other 1",
    "pay fog.example 1",
    "pay fog.example 1",
    "sync fog.example 2",
  ]);
});

async function openLog() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const stored = new Map<string, unknown>();
  const update = vi.fn(async (kind: string, change: (current: unknown) => unknown) => {
    stored.set(kind, change(stored.get(kind)));
    return stored.get(kind);
  });
  const isBusy = vi.fn(async () => false);
  const open = () => openDisclosures({ read: async (kind) => stored.get(kind), update }, isBusy);
  return { log: await open(), stored, update, isBusy, readStored: async () => (await open()).all.value };
}

test("shows every sync immediately, but stores the count only every 15 minutes", async () => {
  const { log, update, readStored } = await openLog();
  for (let times = 1; times <= 20; times++) {
    log.note("sync", "fog.example");
    expect(log.all.value).toMatchObject([{ times }]);
    await vi.advanceTimersByTimeAsync(60_000);
  }
  expect(update).toHaveBeenCalledTimes(2);
  log.note("pay", "recipient");
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await readStored()).toMatchObject([{ action: "pay" }, { times: 20 }]);
});

test("postpones a write during a payment, and retries one that fails", async () => {
  const { log, update, isBusy, readStored } = await openLog();
  isBusy.mockResolvedValue(true);
  log.note("sync", "fog.example");
  await vi.advanceTimersByTimeAsync(5_000);
  expect(update).not.toHaveBeenCalled();
  isBusy.mockResolvedValue(false);
  update.mockRejectedValueOnce(new Error("the storage is full"));
  await vi.runAllTimersAsync();
  expect([log.all.value, await readStored()]).toMatchObject([[{ times: 1 }], [{ times: 1 }]]);
});

test("shows the offers that release 0.11 logged separately, adds none to them, and clears both records", async () => {
  const { log, stored, readStored } = await openLog();
  log.note("pay", "fog.example");
  await vi.advanceTimersByTimeAsync(1_000);
  const released = JSON.stringify([{ at: Date.now(), action: "createOffer", who: "earlier", times: 1 }]);
  stored.set("offer-disclosures", released);
  await log.refresh("offer-disclosures");
  await vi.advanceTimersByTimeAsync(1_000);
  log.note("createOffer", "later");
  await vi.advanceTimersByTimeAsync(1_000);

  for (const all of [log.all.value, await readStored()])
    expect(all.map(({ who }) => who)).toEqual(["later", "earlier", "fog.example"]);
  expect(stored.get("offer-disclosures")).toBe(released);
  await log.clear();
  expect(await readStored()).toEqual([]);
});
