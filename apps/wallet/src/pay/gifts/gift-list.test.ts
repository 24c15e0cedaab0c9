import { createIdempotencyKey } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { memoryVault } from "../../session/testing/memory-vault.ts";
import { MemoryWallet } from "../../session/testing/memory-wallet.ts";
import { openGiftRecords } from "../../vault/records/gift-records.ts";
import { GiftList } from "./gift-list.ts";

const MOB = 10n ** 12n;
const DAY_MS = 24 * 60 * 60 * 1000;

const account = new MemoryWallet([3n * MOB, 3n * MOB, 3n * MOB]);
let wallet: Awaited<ReturnType<MemoryWallet["open"]>>;

beforeAll(async () => {
  wallet = await account.open();
});
afterAll(() => account[Symbol.asyncDispose]());

const openList = async (vault = memoryVault(), gifts = wallet.gifts, now = new Date()) =>
  new GiftList({ ...wallet, gifts }, await openGiftRecords(vault, "test"), () => now);

/** Returns a vault with a gift that release 0.2 was still creating, and whose reminder is due. */
async function vaultWithUnconfirmedGift(id: string) {
  const vault = memoryVault();
  const record = { id, value: Number(MOB), token_id: 0, note: "For Tom", remind_at: 1, made_at: Date.now() };
  await vault.write("gifts test", JSON.stringify([record]));
  return vault;
}

const newGift = { value: MOB, tokenId: 0n, note: "For Ann\u202e", remindAt: undefined };

test("finds the gift that a payment funded, and lists it as canceled after a cancellation", async () => {
  const list = await openList();
  const { id } = await list.funding({ ...newGift, remindAt: new Date(0) }, MOB).send();
  const number = await list.numberOf((await wallet.payment(id))!);
  const [gift] = list.gifts.value!;
  expect(gift).toMatchObject({ number, value: MOB, note: "For Ann", state: "claimable" });
  await (await wallet.gifts.cancel(gift!.code)).confirmed();
  await list.refresh();
  expect(list.gifts.value?.[0]?.state).toBe("cancelled");
  expect(list.mayNeedAttention).toBe(false);
});

test("marks a reminder as due if the gift is unclaimed at the reminder time", async () => {
  const vault = memoryVault();
  const list = await openList(vault);
  await list.funding({ ...newGift, remindAt: new Date(Date.now() + DAY_MS) }, MOB).send();
  await list.refresh();
  expect(list.gifts.value?.[0]).toMatchObject({ isDue: false });
  const later = await openList(vault, wallet.gifts, new Date(Date.now() + 2 * DAY_MS));
  expect([list.mayNeedAttention, later.mayNeedAttention]).toEqual([false, true]);
  await later.refresh();
  const [gift] = later.gifts.value!;
  expect(gift?.isDue).toBe(true);
  await later.dismissReminder(gift!.code);
  expect(later.gifts.value?.[0]).toMatchObject({ isDue: false, remindAt: undefined });
});

test("reports a gift that never reached the journal, and does not fund it", async () => {
  const { length } = await wallet.gifts.list();
  const list = await openList(await vaultWithUnconfirmedGift("lost"));
  await list.refresh();
  expect(list.interrupted.value).toMatchObject([{ id: "lost", note: "For Tom" }]);
  expect([list.gifts.value?.length, await wallet.payment("lost")]).toEqual([length, undefined]);
  await list.dismiss("lost");
  expect(list.interrupted.value).toEqual([]);
});

test("updates the gifts and finds a funded one without the network", async () => {
  const list = await openList(await vaultWithUnconfirmedGift("interrupted"));
  await list.refresh();
  const { id } = await list.funding({ ...newGift, value: MOB / 5n, remindAt: new Date(0) }, MOB).send();
  using requests = vi.spyOn(account.ledger, "networkState");
  await list.update();
  expect(list.gifts.value?.[0]).toMatchObject({ fundingId: id, isDue: true });
  expect(list.interrupted.value).toMatchObject([{ id: "interrupted" }]);
  expect(await list.numberOf((await wallet.payment(id))!)).toBe(list.gifts.value?.[0]?.number);
  expect(requests).not.toHaveBeenCalled();
});

test("keeps the reminder of a gift that was pending at the upgrade", async () => {
  const { code } = await wallet.gifts.create(MOB, { note: "For Tom", idempotencyKey: "pending" });
  const { length } = await wallet.gifts.list();
  const list = await openList(await vaultWithUnconfirmedGift("pending"));
  await list.refresh();
  expect(list.interrupted.value).toEqual([]);
  expect(list.gifts.value).toHaveLength(length);
  expect(list.gifts.value?.[0]).toMatchObject({ code, isDue: true });
});

test("does not report a gift that another tab is still creating", async () => {
  const vault = memoryVault();
  const building = Promise.withResolvers<never>();
  const create = vi.fn(() => building.promise);
  const sending = (await openList(vault, { ...wallet.gifts, create })).funding(newGift, MOB).send();
  await expect.poll(() => create.mock.calls.length).toBe(1);
  const otherTab = await openList(vault);
  await otherTab.refresh();
  expect(otherTab.interrupted.value).toEqual([]);
  building.reject(new Error("offline"));
  await expect(sending).rejects.toThrow("offline");
  await otherTab.refresh();
  expect(otherTab.mayNeedAttention).toBe(false);
});

test("links a funding payment only to its own gift, not to an older one of the same amount", async () => {
  await wallet.gifts.create(MOB / 10n);
  const list = await openList();
  const { id } = await list.funding({ ...newGift, value: MOB / 10n }, MOB).send();
  await list.numberOf((await wallet.payment(id))!);
  expect(list.gifts.value?.slice(0, 2).map(({ fundingId }) => fundingId)).toEqual([id, undefined]);
});

test.each([MOB, 1000n * MOB])(
  "lists the gifts next to an unfunded one of %i with a reminder in the year 27",
  async (value) => {
    await wallet.gifts.create(MOB / 10n, { idempotencyKey: createIdempotencyKey() });
    const vault = memoryVault();
    const remindAt = new Date("0027-12-25T09:00").getTime();
    const record = {
      id: `year-27-${value}`,
      value: Number(value),
      token_id: 0,
      note: "",
      remind_at: remindAt,
      made_at: 1,
    };
    await vault.write("gifts test", JSON.stringify([record]));
    const list = await openList(vault);
    await list.refresh();
    expect(list.failure.value).toBeUndefined();
    expect(list.gifts.value?.[0]).toMatchObject({ value: MOB / 10n, state: "claimable" });
    expect(list.interrupted.value).toMatchObject([{ value }]);
  },
);
