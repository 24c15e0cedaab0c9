import { AccountKey } from "@mobilecoin-ts/account";
import { blake2b256, bytesToHex, u32le } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import { beforeAll, beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import { ledgerOfStrangers, MOB, readSigned, walletOf } from "../../testing/people.ts";
import type { PreparedPayment } from "../model/prepared-payment.ts";
import { newAttempt } from "./attempt.ts";
import { Journal } from "./journal.ts";
import { signedCodec } from "./record-fields.ts";
import { newRecord, transition } from "./state.ts";

const account = AccountKey.random();
const terms = { purpose: "claimGift", tokenId: 0n, amount: 0n, recipients: [], detail: "" } as const;

let built: PreparedPayment;
let records: SealedStore;

const createRecords = () => new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
const open = () => new Journal(account, records);
const hash = (n: number) => blake2b256("", u32le(n));
const hex = (n: number) => bytesToHex(hash(n));
const draft = (n: number) => ({
  terms,
  attempt: newAttempt({ ...built, txHash: hash(n) }, []),
  generation: 0,
});
const prepare = (id: string, n: number) => open().apply({ id, terms }, { type: "prepared", ...draft(n) });
const findId = async (n: number) => (await open().findByKey(hash(n)))?.record.id;

function confirm(id: string, n: number) {
  const verdict = { failures: new Map(), paid: { blockIndex: 1n, outputs: [], attemptId: hex(n) } };
  return open().apply(id, { type: "observed", terms, verdict, canRebuild: false });
}

/** Makes every write fail after the next `count` writes. */
function failAfter(count: number) {
  const update = records.update.bind(records);
  let remaining = count;
  return vi
    .spyOn(records, "update")
    .mockImplementation((...args) => (remaining-- > 0 ? update(...args) : Promise.reject(new Error("full"))));
}

async function countReads(kind: string, task: () => Promise<unknown>): Promise<number> {
  using get = vi.spyOn(records, "get");
  await task();
  return get.mock.calls.filter(([read]) => read === kind).length;
}

interface Version2 {
  readonly version: number;
  readonly id: string;
  readonly terms: { readonly purpose: string };
  readonly paidIn: bigint | undefined;
  readonly state: string;
  readonly attempts: readonly { readonly signed: PreparedPayment }[];
}

/** The record as release 0.3 wrote it. */
const version2 = message<Version2>("PaymentRecord", {
  version: f.uint32(1),
  id: f.string(2),
  terms: f.message(3, message("PaymentTerms", { purpose: f.string(1) })),
  paidIn: f.uint64(7, { optional: true }),
  state: f.string(11),
  attempts: f.repeated(13, message("PaymentAttempt", { signed: f.message(1, signedCodec) })),
});

function storeVersion2(id: string, n: number, state: string) {
  const attempts = [{ signed: { ...built, txHash: hash(n) } }];
  const paidIn = state === "paid" ? 1n : undefined;
  return records.update("payment", id, () =>
    version2.encode({ version: 2, id, terms, paidIn, state, attempts }),
  );
}

beforeAll(async () => {
  const ledger = ledgerOfStrangers(15);
  ledger.fund(account.defaultSubaddress, [MOB]);
  await using wallet = await walletOf(account, ledger);
  const payment = await readSigned(
    wallet,
    await wallet.prepare({ to: account.defaultSubaddress, amount: 1n }),
  );
  // The journal does not examine rings, and they take most of the time to decode.
  built = { ...payment, tx: { ...payment.tx, prefix: { ...payment.tx.prefix, inputs: [] } } };
});

beforeEach(() => {
  records = createRecords();
});

test("lists and lookups read no transactions, and the key index keeps up with the list", async () => {
  for (let n = 0; n < 8; n++) await confirm((await prepare(String(n), n)).id, n);
  await prepare("open", 8);
  expect(await countReads("payment", () => findId(3))).toBe(1);
  const journal = open();
  await journal.refresh(() => false);
  const read = () =>
    Promise.all([journal.list(0, 100), journal.findByKey(hash(3)), journal.findSummary("3")]);
  expect(await countReads("payment-transaction", read)).toBe(0);
});

test("a crash at any write leaves either no payment, or one that is complete and can be found", async () => {
  for (let writes = 0; writes <= 4; writes++) {
    records = createRecords();
    using _crash = failAfter(writes);
    const [{ status }] = await Promise.allSettled([prepare("a", 0)]);
    expect(status).toBe(writes === 4 ? "fulfilled" : "rejected");
    expect(await records.all("payment")).toHaveLength(writes === 4 ? 1 : 0);
    expect(await findId(0)).toBe(writes === 4 ? "a" : undefined);
  }
});

test("the transactions of a lost race and of a final discard are deleted", async () => {
  await Promise.all([prepare("a", 0), prepare("a", 1)]);
  expect(await records.all("payment-transaction")).toHaveLength(1);
  expect([await findId(0), await findId(1)].sort()).toEqual(["a", undefined]);
  await open().apply("a", { type: "discarded" });
  expect(await records.all("payment-transaction")).toEqual([]);
});

test("a payment that is discarded while it is being read is void, and not missing", async () => {
  await prepare("a", 0);
  const stale = await records.get("payment", "a");
  await open().apply("a", { type: "discarded" });
  vi.spyOn(records, "get").mockResolvedValueOnce(stale);
  expect((await open().find("a"))?.state.kind).toBe("void");
});

test("a lost transaction changes no outcome, and does not leave an open payment that can become void", async () => {
  await confirm((await prepare("a", 0)).id, 0);
  await prepare("b", 1);
  for (const id of [`${hex(0)} a`, `${hex(1)} b`])
    await records.update("payment-transaction", id, () => undefined);
  expect((await open().find("a"))?.state.kind).toBe("paid");
  await expect(open().apply("b", { type: "discarded" })).rejects.toMatchObject({ code: "UnknownPayment" });
});

test("an open payment of release 0.3 keeps its kind and transaction, in a format that the release rejects", async () => {
  const id = `claimGift ${hex(9)}`;
  await storeVersion2(id, 0, "pending");
  await open().apply(id, { type: "rebuilt", sender: "A", ...draft(1) });
  await confirm(id, 1);
  expect(version2.decode((await records.get("payment", id))!)).toMatchObject({ version: 3, attempts: [] });
  expect(await open().findByKey(hash(0))).toMatchObject({ record: { id, keyImage: hash(9) } });
  expect(await open().exportTransaction(id, hex(0))).toEqual({ ...built, txHash: hash(0) });
});

test("a store of release 0.3 is indexed once, and indexing resumes after a failure", async () => {
  for (let n = 10; n < 80; n++) await storeVersion2(String(n), n, "paid");
  await open().refresh(() => false);
  const failure = failAfter(1);
  expect(await findId(79)).toBe("79");
  failure.mockRestore();
  expect(await countReads("payment", () => findId(0))).toBe(70 - 64);
  expect(await countReads("payment", () => findId(0))).toBe(0);
  await records.update("payment-keys", "", () => undefined);
  expect(await findId(10)).toBe("10");
});

test("a payment forgets its discarded attempts before those that left the wallet", () => {
  let record = transition(newRecord({ id: "a", terms }, 0n), { type: "started", sender: "A", ...draft(0) });
  const verdict = { failures: new Map([[hex(0), "expired" as const]]) };
  record = transition(record, { type: "observed", terms, verdict, canRebuild: false });
  for (let n = 1; n <= 70; n++)
    record = transition(record, { type: "prepared", outdatedId: hex(n - 1), ...draft(n) });
  expect(record.allAttempts.map(({ id }) => id)).toEqual(
    [0, ...Array.from({ length: 64 }, (_, i) => i + 7)].map(hex),
  );
});

test("listing changed keys after a refresh reads nothing, and misses no change", async () => {
  await prepare("a", 1);
  const journal = open();
  const { position } = await journal.listChanged(undefined);
  await confirm("a", 1);
  await journal.refresh(() => false);
  await open().announce("b");
  const first = Promise.withResolvers<Awaited<ReturnType<Journal["listChanged"]>>>();
  expect(await countReads("payment-index", () => journal.listChanged(position).then(first.resolve))).toBe(0);
  const { ids, position: next } = await first.promise;
  expect(ids).toEqual(["a"]);
  expect((await journal.listChanged(next)).ids).toEqual(["b"]);
});
