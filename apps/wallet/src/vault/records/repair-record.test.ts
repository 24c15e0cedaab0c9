import { formatJson, readJson } from "@mobilecoin-ts/documents";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { memoryVault } from "../../session/testing/memory-vault.ts";
import { openTab } from "../testing/open-tab.ts";
import { type GiftRecord, giftRecordsShape, openGiftRecords } from "./gift-records.ts";

const KIND = "gifts test";

const createGift = (id: number, remindAt: Date | undefined): GiftRecord => ({
  id: String(id),
  value: 2n ** 64n - 1n,
  tokenId: 1n,
  note: '"remind_at": -1',
  remindAt,
  createdAt: new Date(id),
  code: `code ${id}`,
});
const intact = createGift(1, new Date(0));
const repaired = [intact, createGift(2, undefined)];
/** A record that was saved without being parsed, with a reminder in the year 27. */
const DAMAGED = formatJson(giftRecordsShape.write([intact, createGift(2, new Date("0027-12-25T09:00"))]));

async function createVault(gifts?: string) {
  const vault = await openTab(memoryStore());
  await vault.create("password");
  await vault.write(KIND, gifts);
  return vault;
}

test("opens a damaged record, and stores it without the invalid reminder", async () => {
  const vault = await createVault(DAMAGED);
  expect((await openGiftRecords(vault, "test")).value.value).toEqual(repaired);
  expect(readJson(String(await vault.read(KIND)), giftRecordsShape)).toEqual(repaired);
});

test("opens a damaged record if the repair cannot be saved", async () => {
  const vault = { ...memoryVault(), update: () => Promise.reject(new Error("the storage is full")) };
  await vault.write(KIND, DAMAGED);
  expect((await openGiftRecords(vault, "test")).value.value).toEqual(repaired);
});

test("restores a damaged backup in a new browser", async () => {
  const vault = await openTab(memoryStore());
  await vault.restore(await (await createVault(DAMAGED)).backup(), "password");
  expect((await openGiftRecords(vault, "test")).value.value).toEqual(repaired);
});

const other = createGift(3, undefined);
const HEALTHY = formatJson(giftRecordsShape.write([other]));

test.each([
  ["a damaged backup into a healthy vault", HEALTHY, DAMAGED],
  ["a healthy backup into a damaged vault", DAMAGED, HEALTHY],
])("merges %s", async (_, mine, theirs) => {
  const vault = await createVault(mine);
  await vault.restore(await (await createVault(theirs)).backup(), "password");
  expect(readJson(String(await vault.read(KIND)), giftRecordsShape)).toEqual([...repaired, other]);
});

test.each(["{}", "[1]", "[", '[{"remind_at": -1}]'])(
  "leaves the unreadable record %s in place",
  async (json) => {
    const vault = await createVault(json);
    await expect(openGiftRecords(vault, "test")).rejects.toMatchObject({ name: "DocumentError" });
    expect(await vault.read(KIND)).toBe(json);
  },
);

test.each([undefined, "[]"])("does not write when it opens a missing or healthy record", async (json) => {
  const vault = { ...memoryVault(), update: vi.fn(async () => undefined) };
  await vault.write(KIND, json);
  await openGiftRecords(vault, "test");
  expect(vault.update).not.toHaveBeenCalled();
});
