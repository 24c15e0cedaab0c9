import { AccountKey } from "@mobilecoin-ts/account";
import { f, message } from "@mobilecoin-ts/wire";
import { beforeEach, expect, test, vi } from "vitest";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { Journal } from "./journal.ts";
import { JournalStore } from "./journal-store.ts";
import { addCreation, completeIndex, EMPTY_RECENCY, locateRecent } from "./recency-index.ts";
import { newRecord, type PaymentState } from "./state.ts";

const account = AccountKey.random();
const terms = { purpose: "claimGift", tokenId: 0n, amount: 0n, recipients: [], detail: "" } as const;
const RECENCY = { createdAfter: 1000n, paidAfter: 100n };
const UNDECIDED = { kind: "undecided" } as const;
const VOID = { kind: "void", reason: "expired" } as const;
const paidIn = (blockIndex: bigint) => ({ kind: "paid", blockIndex, outputs: [] }) as const;

/** The head of the journal index as release 0.10 declares it. */
const raw = message("Entry", {
  id: f.string(1),
  revision: f.uint32(2),
  since: f.uint64(3),
  isListed: f.bool(4),
});
const releasedHead = message("PaymentIndex", {
  pages: f.uint32(1),
  recent: f.repeated(2, raw),
  open: f.repeated(3, raw),
  changed: f.repeated(4, raw),
  changeCount: f.uint32(5),
});

const stored = new Map<string, Uint8Array>();
let paymentReads = 0;
let beforePaymentRead: ((id: string) => Promise<void>) | undefined;

const records: WalletRecords = {
  async get(kind, id) {
    if (kind === "payment") {
      paymentReads++;
      await beforePaymentRead?.(id);
    }
    return stored.get(`${kind}/${id}`);
  },
  async update(kind, id, change) {
    const next = change(stored.get(`${kind}/${id}`));
    if (next === undefined) stored.delete(`${kind}/${id}`);
    else stored.set(`${kind}/${id}`, next);
    return next;
  },
  replace: () => Promise.reject(new Error("not used")),
  async *each(kind) {
    for (const [name, bytes] of stored) if (name.startsWith(`${kind}/`)) yield bytes;
  },
};

/** The store as release 0.10 writes it. */
const release10: WalletRecords = {
  ...records,
  update: (kind, id, change) =>
    records.update(kind, id, (bytes) => {
      const next = change(bytes);
      return kind === "payment-index" && next ? releasedHead.encode(releasedHead.decode(next)) : next;
    }),
};

async function write(id: string, state: PaymentState, createdAt = 1n, target = records): Promise<void> {
  await new JournalStore(account, target, () => 5000n, new Map()).update(id, (current) => {
    const record = current ?? newRecord({ id, terms }, createdAt);
    return { ...record, state, revision: record.revision + 1 };
  });
}

async function writeOld(count: number, target = records): Promise<void> {
  for (let i = 0; i < count; i++) await write(`old-${stored.size}`, paidIn(50n), 2n, target);
}

async function list(recency = RECENCY, ids: readonly string[] = []): Promise<string[]> {
  paymentReads = 0;
  return (await new Journal(account, records).listRecent(recency, ids)).map(({ id }) => id);
}

/** Stores a payment on each side of every condition, and returns the ids of those that match. */
async function writeMixture(target: WalletRecords): Promise<string[]> {
  await write("undecided", UNDECIDED, 3n, target);
  await write("decided", UNDECIDED, 1n, target);
  await write("decided", VOID, 1n, target);
  await write("unsynced", paidIn(101n), 4n, target);
  await write("synced", paidIn(100n), 1n, target);
  await write("not-new", paidIn(50n), 1000n, target);
  await writeOld(64, target);
  await write("new", paidIn(50n), 1001n, target);
  await writeOld(64, target);
  await write("pending", { kind: "pending", sender: undefined }, 5n, target);
  return ["undecided", "unsynced", "pending", "new"];
}

/** One page and the other three payments of the mixture. The open one is read again with its transactions. */
const MIXTURE_READS = 64 + 4;

beforeEach(() => {
  stored.clear();
  beforePaymentRead = undefined;
  vi.restoreAllMocks();
});

test("reads only the undecided payments, the unsynced ones and the pages with new ones", async () => {
  const expected = await writeMixture(records);
  expect([await list(), paymentReads]).toEqual([expected, MIXTURE_READS]);
  expect(await list(RECENCY, ["new", "synced", "missing"])).toEqual(["synced", ...expected]);
  expect(await list({ createdAfter: 999n, paidAfter: 101n })).toEqual([
    "undecided",
    "pending",
    "not-new",
    "new",
  ]);
});

test("an empty journal needs no write, and payments of equal age are sorted by id", async () => {
  expect([await list(), stored.size]).toEqual([[], 0]);
  for (const id of ["b", "c", "a"]) await write(id, UNDECIDED);
  expect(await list()).toEqual(["a", "b", "c"]);
});

test.each(["release 0.10", "a lost index"])("scans a store from %s once", async (origin) => {
  const expected = await writeMixture(release10);
  if (origin === "a lost index") stored.delete("payment-index/");
  expect(await list()).toEqual(expected);
  expect(await list()).toEqual(expected);
  expect(paymentReads).toBeLessThanOrEqual(MIXTURE_READS);
});

test("finds the changes that release 0.10 makes after the index was built", async () => {
  const expected = await writeMixture(records);
  await list();
  await write("decided", UNDECIDED, 1n, release10);
  await writeOld(1);
  expect(await list()).toEqual(["decided", ...expected]);
});

test.each([
  { release: "this release", target: records },
  { release: "release 0.10", target: release10 },
])("keeps the changes that $release makes during a scan", async ({ target }) => {
  const expected = await writeMixture(release10);
  beforePaymentRead = async (id) => {
    if (id !== "new") return;
    beforePaymentRead = undefined;
    await write("decided", UNDECIDED, 1n, target);
    await write("late", paidIn(102n), 2n, target);
    await write("newest", VOID, 2000n, target);
  };
  await list();
  expect(await list()).toEqual(["decided", "late", ...expected, "newest"]);
});

/** Starts a scan that fails at its first payment. */
async function interruptScan(): Promise<void> {
  beforePaymentRead = () => Promise.reject(new Error("stopped"));
  await expect(new Journal(account, records).listRecent(RECENCY, [])).rejects.toThrow("stopped");
  beforePaymentRead = undefined;
}

test("does not trust an index whose scan was interrupted", async () => {
  const expected = await writeMixture(release10);
  await interruptScan();
  expect(await list()).toEqual(expected);
  expect([await list(), paymentReads]).toEqual([expected, MIXTURE_READS]);
});

test("a read-only store has the same result", async () => {
  const expected = await writeMixture(release10);
  vi.spyOn(records, "update").mockRejectedValue(new Error("read-only"));
  expect(await list()).toEqual(expected);
});

test("indexes a payment that is listed while it is open, and one whose process stopped before closing it", async () => {
  await write("listed", { kind: "pending", sender: undefined }, 1001n);
  await new Journal(account, records).count();
  await write("listed", VOID);
  await write("crashed", { kind: "pending", sender: undefined });
  const head = stored.get("payment-index/")!;
  await write("crashed", UNDECIDED);
  stored.set("payment-index/", head);
  expect(await list()).toEqual(["crashed", "listed"]);
  await new Journal(account, records).refresh(() => false);
  expect(await list()).toEqual(["crashed", "listed"]);
});

test.each([
  { origin: "this release", target: records },
  { origin: "release 0.10", target: release10 },
])("scans only if more payments of $origin are unsynced than the index holds", async ({ target }) => {
  for (let i = 0n; i < 20n; i++) await write(`paid-${i}`, paidIn(120n - i), 20n - i, target);
  await list();
  expect([(await list({ ...RECENCY, paidAfter: 104n })).length, paymentReads]).toEqual([16, 16]);
  expect([(await list({ ...RECENCY, paidAfter: 103n })).length, paymentReads]).toEqual([17, 20]);
  expect([(await list({ ...RECENCY, paidAfter: 119n })).length, paymentReads]).toEqual([1, 1]);
});

test("the index cannot locate payments on more pages than it holds", () => {
  let index = EMPTY_RECENCY;
  for (let page = 0; page <= 16; page++) {
    for (const createdAt of [BigInt(1000 + page), 1n]) index = addCreation(index, page, createdAt);
  }
  for (const built of [index, completeIndex(index, EMPTY_RECENCY), completeIndex(EMPTY_RECENCY, index)]) {
    expect(built.created.entries).toHaveLength(16);
    expect(locateRecent(built, RECENCY)?.pages).toHaveLength(16);
    expect(locateRecent(built, { ...RECENCY, createdAfter: 999n })).toBeUndefined();
  }
});

test("payments without keys leave less than a page to the next lookup by key", async () => {
  await writeOld(130);
  paymentReads = 0;
  await new Journal(account, records).findByKey(new Uint8Array(32));
  expect(paymentReads).toBe(2);
});

test("a page has one entry, and a decided payment leaves the index", async () => {
  const index = addCreation(addCreation(EMPTY_RECENCY, 0, 1001n), 0, 1002n);
  expect(locateRecent(index, RECENCY)?.pages).toEqual([0]);
  await write("decided", UNDECIDED);
  await write("decided", VOID);
  expect([await list(), paymentReads]).toEqual([[], 0]);
});

test("omits an old payment that ended before it left the open set", async () => {
  await write("ended", { kind: "pending", sender: undefined });
  const head = stored.get("payment-index/")!;
  await write("ended", VOID);
  stored.set("payment-index/", head);
  expect(await list()).toEqual([]);
});

test("a scan does not complete an index that was dropped and started again", async () => {
  const expected = await writeMixture(release10);
  beforePaymentRead = async (id) => {
    if (id !== "new") return;
    beforePaymentRead = undefined;
    await write("decided", UNDECIDED, 1n, release10);
    await interruptScan();
  };
  await list();
  expect(await list()).toEqual(["decided", ...expected]);
});
