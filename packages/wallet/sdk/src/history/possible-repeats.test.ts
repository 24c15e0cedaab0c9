import { expect, test } from "vitest";
import { listPossibleRepeats } from "./possible-repeats.ts";

const NOW = 1_800_000_000_000;
const ago = (seconds: number) => new Date(NOW - seconds * 1000);
const confirmed = (seconds: number, paymentId = "earlier") => ({
  history: [{ paymentId, time: BigInt(NOW / 1000 - seconds) }],
});

const PAID = {
  id: "earlier",
  outcome: "paid",
  status: { state: "paid", blockIndex: 7n },
  amount: 3n,
  tokenId: 0n,
  createdAt: ago(599),
} as const;
const OLD = { createdAt: ago(600) };
const PENDING = { outcome: "unknown", status: { state: "underWay" } } as const;
const CONTEXT = { order: { id: "new", value: 3n, tokenId: 0n }, history: [], syncedBlock: 7n, now: NOW };

test.for([
  ["an equal recent payment", {}, {}],
  ["an old payment that was just confirmed", OLD, confirmed(599)],
  ["any payment with an unknown outcome", { ...PENDING, ...OLD, amount: 4n, tokenId: 1n }, {}],
  ["an unknown outcome before the amount is entered", PENDING, { order: undefined }],
  ["any payment that the balance does not show", { ...OLD, amount: 4n }, { syncedBlock: 6n }],
] as const)("lists %s", ([, change, context]) => {
  const payment = { ...PAID, ...change };
  expect(listPossibleRepeats([payment], { ...CONTEXT, ...context })).toEqual([payment]);
});

test.for([
  ["another amount", { amount: 4n }, {}],
  ["another token", { tokenId: 1n }, {}],
  ["a payment from ten minutes ago", OLD, confirmed(600)],
  ["an old payment if another one was just confirmed", OLD, confirmed(1, "other")],
  ["an old payment in a block without a time", OLD, { history: [{ paymentId: "earlier", time: undefined }] }],
  ["an old payment before the first sync", OLD, { syncedBlock: undefined }],
  ["a failed payment", { outcome: "unpaid", status: { state: "void", reason: "discarded" } }, {}],
  ["the payment under review", { ...PENDING, id: "new" }, {}],
  ["a confirmed payment before the amount is entered", {}, { order: undefined }],
] as const)("omits %s", ([, change, context]) => {
  expect(listPossibleRepeats([{ ...PAID, ...change }], { ...CONTEXT, ...context })).toEqual([]);
});
