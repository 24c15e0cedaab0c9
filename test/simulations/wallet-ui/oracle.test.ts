import { expect, test } from "vitest";
import { type Evidence, findViolations } from "./oracle.ts";
import type { Coin } from "./read-ledger.ts";
import type { FinalView, Intent, Statement, WalkEvent } from "./record.ts";

const MOB = 10n ** 12n;
const tab = { device: "laptop", tab: "laptop" } as const;
const intent: Intent = { device: "laptop", account: "alice", kind: "pay", amount: "1", to: "bob" };
const start: WalkEvent = { ...tab, type: "start", intent };
const confirm: WalkEvent = { ...tab, type: "confirm", intent };
const shows = (status: string): WalkEvent => ({ ...tab, type: "status", id: "id", status, amount: "1" });
const coin = (account: Coin["account"], value: bigint, createdIn: number, spentIn?: number): Coin => ({
  ...{ account, value, createdIn, spentIn },
  ...{ token: "MOB", isGift: false },
});

const funding = { blockIndex: 1, category: "received", token: "MOB", amount: "+10" };
const sent = { blockIndex: 2, category: "sent", token: "MOB", amount: "-1" };
const view: FinalView = { ...intent, balances: { MOB: "8.9996" }, activity: [sent, funding], outbox: [] };
const row = (amount: string, fee = "0") => ({ token: "MOB", amount, fee });
const statement: Statement = { ...intent, rows: [row("-1", "0.0004"), row("10")] };
const paid: Evidence = {
  statements: [statement, { ...statement, device: "spare" }],
  events: [start, confirm, shows("pending"), shows("confirmed")],
  coins: [coin("alice", 10n * MOB, 1, 2), coin("alice", 9n * MOB - 400_000_000n, 2), coin("bob", MOB, 2)],
  views: [view],
};
const unpaid: Evidence = {
  statements: [],
  events: [start, confirm, shows("notSent")],
  coins: [coin("alice", 10n * MOB, 1)],
  views: [{ ...view, balances: { MOB: "10" }, activity: [funding], outbox: ["id"] }],
};
const after = (evidence: Evidence, ...events: WalkEvent[]) => ({
  ...evidence,
  events: [...evidence.events, ...events],
});

test("accepts screens that agree with the ledger", () => {
  const sentAgain = after({ ...paid, events: unpaid.events }, { ...tab, type: "sendNow", id: "id" });
  expect([paid, unpaid, sentAgain].flatMap(findViolations)).toEqual([]);
});

test.each<[string, Evidence]>([
  ["was paid 2 times", { ...paid, coins: [...paid.coins, coin("bob", MOB, 3)] }],
  ["shown as confirmed", after(unpaid, shows("confirmed"))],
  ["shown as failed", after(paid, shows("failed"))],
  ["shown as canceled", after(paid, shows("canceled"))],
  ["shown as not sent", { ...paid, events: unpaid.events }],
  ["without the user's confirmation", { ...paid, events: [start] }],
  ["stored without", { ...unpaid, events: [start, shows("notSent")] }],
  ["no user started it", { ...unpaid, events: [shows("pending")] }],
  ["still lists it", { ...paid, views: [{ ...view, outbox: ["id"] }] }],
  ["vanished", { ...unpaid, views: [] }],
  ["never had", after(paid, { ...tab, type: "balance", account: "alice", token: "MOB", amount: "9" })],
  ["balance is", { ...paid, views: [{ ...view, balances: { MOB: "10" } }] }],
  ["adds up to", { ...paid, views: [{ ...view, activity: [sent, sent, funding] }] }],
  ['no "sent" row', { ...paid, views: [{ ...view, activity: [{ ...sent, category: "swapped" }, funding] }] }],
  ["on laptop adds up to", { ...paid, statements: [{ ...statement, rows: [row("-1"), row("10")] }] }],
  [
    "but another device has",
    { ...paid, statements: [statement, { ...statement, rows: [...statement.rows, row("3"), row("-3")] }] },
  ],
  ["alarm appeared without", after(paid, { ...tab, type: "alarm", account: "alice" })],
  ["no theft alarm", { ...paid, views: [{ ...view, device: "phone" }] }],
])("reports the violation: %s", (text, evidence) => {
  expect(findViolations(evidence)).toEqual([expect.stringContaining(text)]);
});

test("accepts a higher fee only if the user reviewed it", () => {
  const costly: Evidence = {
    ...paid,
    statements: [],
    coins: paid.coins.with(1, coin("alice", 9n * MOB - 800_000_000n, 2)),
    views: [{ ...view, balances: { MOB: "8.9992" } }],
  };
  expect(findViolations(costly)).toEqual([expect.stringContaining("adds up to")]);
  expect(findViolations(after(costly, { ...tab, type: "confirm", intent, fee: "0.0008" }))).toEqual([]);
});

test("accepts a payment to oneself only as one row for the fee", () => {
  const toSelf = { ...intent, to: "alice" } as const;
  const listing = (...rows: FinalView["activity"]): Evidence => ({
    events: [
      { ...start, intent: toSelf },
      { ...confirm, intent: toSelf },
    ],
    coins: paid.coins.with(2, coin("alice", MOB, 2)),
    views: [{ ...view, balances: { MOB: "9.9996" }, activity: [...rows, funding] }],
    statements: [],
  });
  expect(findViolations(listing({ ...sent, category: "selfTransfer", amount: "-0.0004" }))).toEqual([]);
  expect(findViolations(listing(sent, { ...sent, category: "received", amount: "+1" }))).toEqual([
    expect.stringContaining('is not one "selfTransfer" row'),
  ]);
});
