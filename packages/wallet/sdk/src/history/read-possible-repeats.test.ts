import { AccountKey, shortAddressHash } from "@mobilecoin-ts/account";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Journal } from "../payments/journal/journal.ts";
import { JournalStore } from "../payments/journal/journal-store.ts";
import { newRecord, type PaymentRecord } from "../payments/journal/state.ts";
import { Payment, type PaymentOwner } from "../payments/payment.ts";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import { type RepeatSources, readPossibleRepeats } from "./read-possible-repeats.ts";

const NOW = 1_800_000_000_000;
const OLD = BigInt(NOW - 600_000);
const account = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;
const other = AccountKey.random().defaultSubaddress;
const terms = { purpose: "pay", tokenId: 0n, amount: 5n, recipients: [to], detail: "" } as const;
const paidIn = (blockIndex: bigint) => ({ kind: "paid", blockIndex, outputs: [] }) as const;
const naming = (address: typeof to) => [{ addressHash: shortAddressHash(address), contact: undefined }];
const entry = (paymentId: string | undefined, age: number) => ({
  kind: "sent" as const,
  amount: { value: 5n, tokenId: 0n },
  counterparties: naming(to),
  payeeCount: 1,
  blockIndex: BigInt(age),
  paymentId,
  time: BigInt(NOW / 1000 - age),
});

let records: SealedStore;

beforeEach(() => {
  records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
  vi.spyOn(Date, "now").mockReturnValue(NOW);
});
afterEach(() => vi.restoreAllMocks());

async function write(id: string, fields: Partial<PaymentRecord> = {}): Promise<void> {
  const record = { ...newRecord({ id, terms }, OLD), state: paidIn(10n), revision: 1, ...fields };
  await new JournalStore(account, records, () => BigInt(NOW), new Map()).update(id, () => record);
}

async function find(overrides: Partial<RepeatSources> = {}, idempotencyKey?: string, signal?: AbortSignal) {
  const sources: RepeatSources = {
    journal: new Journal(account, records),
    syncedBlock: 10n,
    // Only a payment's methods use its owner.
    toPayment: (record) => new Payment(record, {} as PaymentOwner),
    hasSyncedLock: async (id) => id.endsWith("elsewhere"),
    readHistory: async () => ({ entries: [] }),
    ...overrides,
  };
  const found = await readPossibleRepeats(sources, { to, value: 5n, tokenId: 0n, idempotencyKey }, signal);
  const blocks = found.entries.length > 0 ? found.entries.map(({ blockIndex }) => blockIndex) : undefined;
  return { ids: found.payments.map(({ id }) => id), blocks, failure: found.historyFailure };
}

test("finds the undecided, unsynced and new payments to the recipient", async () => {
  const state = { kind: "undecided" } as const;
  await write("old");
  await write("new", { createdAt: OLD + 1n, terms: { ...terms, recipients: [other, to] } });
  await write("another amount", { createdAt: OLD + 1n, terms: { ...terms, amount: 6n } });
  await write("undecided", { state });
  await write("unsynced", { state: paidIn(11n) });
  await write("another recipient", { state, terms: { ...terms, recipients: [other] } });
  await write("cancellation", { state, cancels: "order" });

  expect(await find()).toEqual({ ids: ["undecided", "unsynced", "new"], failure: undefined });
  expect((await find({}, "unused")).ids).toEqual(["undecided", "unsynced", "new"]);
  expect((await find({}, "undecided")).ids).toEqual(["unsynced", "new"]);
  for (const key of ["old", "paid elsewhere"]) expect((await find({}, key)).ids).toEqual([]);
});

test("finds an old payment that was just confirmed, and stops at the first page without a recent entry", async () => {
  await write("delayed");
  await write("old");
  const pages = [[entry(undefined, 1)], [entry("delayed", 599), entry("old", 600)], [entry(undefined, 601)]];
  const readHistory = vi.fn<RepeatSources["readHistory"]>(async ({ before = "0" }) => ({
    entries: pages[Number(before)] ?? [],
    cursor: String(Number(before) + 1),
  }));
  expect((await find({ readHistory })).ids).toEqual(["delayed"]);
  expect(readHistory).toHaveBeenCalledTimes(3);
});

test("finds the recent equal payments that only the history shows", async () => {
  await write("own");
  const entries = [
    entry(undefined, 1),
    entry("own", 2),
    entry("adopted", 3),
    { ...entry(undefined, 4), kind: "received" as const },
    { ...entry(undefined, 5), amount: { value: 6n, tokenId: 0n } },
    { ...entry(undefined, 6), amount: { value: 5n, tokenId: 1n } },
    { ...entry(undefined, 7), counterparties: naming(other) },
    { ...entry(undefined, 8), payeeCount: 2 },
    entry(undefined, 600),
  ];
  const readHistory = async () => ({ entries });
  expect(await find({ readHistory })).toEqual({ ids: ["own"], blocks: [3n, 1n] });
  expect(await find({ readHistory }, "paid elsewhere")).toEqual({ ids: [] });
});

test("reports an unreadable history only if the wallet has a payment to the recipient", async () => {
  const readHistory = () => Promise.reject(new Error("damaged"));
  for (let i = 0; i < 65; i++) await write(`other-${i}`, { terms: { ...terms, recipients: [other] } });
  expect(await find({ readHistory })).toEqual({ ids: [], failure: undefined });
  await write("old");
  expect(await find({ readHistory })).toEqual({ ids: [], failure: "damaged" });
  await write("undecided", { state: { kind: "undecided" } });
  expect(await find({ readHistory })).toEqual({ ids: ["undecided"], failure: "damaged" });
  await expect(find({ readHistory }, undefined, AbortSignal.abort(new Error("stop")))).rejects.toThrow(
    "stop",
  );
});
