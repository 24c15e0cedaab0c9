import type { ActivityEntry } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import type { JournalPayment } from "./attribution.ts";
import { type HistorySources, historyOf } from "./history.ts";
import type { Contact } from "./session.ts";

const alice: Contact = {
  id: "a",
  name: "Alice",
  code: "",
  addressHash: "11".repeat(16),
  isVerified: false,
  note: "",
};
const aliceHash = new Uint8Array(16).fill(0x11);

const received = (blockIndex: bigint, contact?: string): ActivityEntry => ({
  ...{ kind: "received", blockIndex, time: undefined, tokenId: 0n, amount: 5n },
  counterparty: { addressHash: aliceHash, contact },
});
const sent = (blockIndex: bigint): ActivityEntry => ({
  ...{ kind: "sent", blockIndex, time: undefined, tokenId: 0n, amount: 5n, fee: 1n, recipients: 1 },
  counterparty: { addressHash: aliceHash, contact: undefined },
});
const paid = (id: string, blockIndex: bigint, amount = 5n): JournalPayment => ({
  ...{ id, purpose: "pay", tokenId: 0n, amount, fee: 1n, detail: "" },
  status: { state: "paid", blockIndex },
});

const history = (activity: readonly ActivityEntry[], sources: Partial<HistorySources> = {}) =>
  historyOf({
    activity,
    contacts: [alice],
    notes: new Map(),
    noteKeyOf: (id) => `account ${id}`,
    payments: [],
    offers: [],
    alertsFrom: 0n,
    recognized: [],
    reported: new Set(),
    ...sources,
  });

test("lists entries newest first, with ids that depend only on the ledger", () => {
  const { entries } = history([received(3n), sent(3n), sent(7n)]);
  expect(entries.map(({ id }) => id)).toEqual(["7.0.0", "3.0.1", "3.0.0"]);
});

test("names a sender only if the memo proves it, and a recipient always", () => {
  const { entries } = history([received(1n), received(2n, "a"), sent(3n)]);
  expect(entries.map(({ person }) => person?.name)).toEqual(["Alice", "Alice", undefined]);
});

test("matches the payments in one block by amount, not by order", () => {
  const { entries } = history([{ ...sent(3n), amount: 9n }, sent(3n)], {
    payments: [paid("small", 3n), paid("large", 3n, 9n)],
    notes: new Map([["large", "Rent"]]),
  });
  expect(entries).toMatchObject([
    { paymentId: "small", note: undefined },
    { paymentId: "large", note: "Rent" },
  ]);
});

test("reports an external payment in the same block as an own payment, or while one is pending", () => {
  const pending: JournalPayment = { ...paid("pending", 0n, 7n), status: { state: "underWay" } };
  const { madeElsewhere } = history([sent(3n), sent(3n), { ...sent(4n), amount: 7n }], {
    payments: [paid("own", 3n), pending],
  });
  expect(madeElsewhere.map(({ id }) => id)).toEqual(["3.0.1"]);
});

test("reports only the external payments from the first tracked block on", () => {
  expect(history([sent(3n), sent(4n)], { alertsFrom: 4n }).madeElsewhere).toMatchObject([{ blockIndex: 4n }]);
  expect(history([sent(3n)], { alertsFrom: undefined }).madeElsewhere).toEqual([]);
});

test("recognized payments stay recognized without the journal, and hide no payment that is found later", () => {
  const known = [sent(3n), sent(5n)];
  const { own, elsewhere } = history(known, { payments: [paid("own", 5n)] }).unrecognized;
  const recognized = [...own, ...elsewhere];
  expect(history(known, { recognized }).madeElsewhere).toEqual([]);
  const found = [sent(2n), received(3n), sent(3n), sent(3n), { ...sent(5n), amount: 9n }, sent(5n)];
  expect(history(found, { recognized }).madeElsewhere.map(({ id }) => id)).toEqual([
    "5.0.0",
    "3.0.2",
    "2.0.0",
  ]);
});

test("recognizes own payments without memos, which share one entry", () => {
  const entry = { ...sent(3n), amount: 12n, fee: 0n };
  const payments = [paid("a", 3n), paid("b", 3n)];
  expect(history([entry], { payments }).madeElsewhere).toEqual([]);
  expect(history([{ ...entry, amount: 13n }], { payments }).madeElsewhere).toHaveLength(1);
});

test.each([
  ["in full", 100n, 20n, 3n, 0],
  ["in part", 50n, 10n, 3n, 0],
  ["with a token payment in return", 100n, 1n, 3n, 1],
  ["for more than was offered", 900n, 20n, 3n, 1],
  ["while it was known to be open", 100n, 20n, 1n, 1],
  ["after it expired", 100n, 20n, 50n, 1],
])("checks the price of an offer that is taken %s", (_, outflow, income, block, alerts) => {
  const terms = {
    gives: { value: 100n, tokenId: 0n },
    wants: { value: 20n, tokenId: 1n },
    tombstoneBlock: 50n,
    partial: undefined,
  };
  const offers = [{ terms, bytes: undefined, fromBlock: 2n, untilBlock: 50n }];
  const activity = [
    { ...sent(block), amount: outflow, fee: 0n },
    { ...received(block), tokenId: 1n, amount: income },
  ];
  expect(history(activity, { offers }).madeElsewhere).toHaveLength(alerts);
});

test("uses the user's name for an unverified sender, and prefers an entry's note to its payment's", () => {
  const notes = new Map([
    [`address ${alice.addressHash}`, "Perhaps Alice"],
    ["rent", "Rent"],
    ["4.0.0", "Changed later"],
  ]);
  const { entries } = history([received(3n), sent(4n)], { notes, payments: [paid("rent", 4n)] });
  expect(entries).toMatchObject([{ note: "Changed later" }, { person: undefined, name: "Perhaps Alice" }]);
});
