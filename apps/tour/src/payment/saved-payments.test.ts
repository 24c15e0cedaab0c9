import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Progress } from "./progress.ts";
import { loadPayments, savePayments } from "./saved-payments.ts";

const output = {
  blockIndex: "4",
  publicKey: "aa",
  targetKey: "bb",
  maskedAmount: "17",
  fogHint: "cc",
  signatureCount: 3,
  isComplete: true,
};
const pending = {
  times: { report: 0, ledger: 10, validators: 20 },
  transaction: { fee: 400_000_000n, keyImages: ["dd"] },
  submitted: { publicKey: "aa", receipt: "receipt" },
};
const finished: Required<Omit<Progress, "funding" | "faucetError" | "problem" | "failure">> = {
  ...pending,
  times: { ...pending.times, block: 30, ingest: null, view: null },
  enclaves: { report: "01", ledger: "02", validators: "03", view: "04" },
  report: { bytes: 1, ingressKey: "ee", isCached: true },
  ringBytes: 2,
  proposalBytes: 3,
  queryBytes: 4,
  output,
  received: 12_500_000_000_000n,
  isPaid: true,
};
const findOutput = async () => output;

let stored: string;
beforeEach(() => {
  stored = "";
  vi.stubGlobal("sessionStorage", {
    getItem: () => stored,
    setItem: (_: string, text: string) => (stored = text),
  });
});
afterEach(() => vi.unstubAllGlobals());

test("restores every fact of the submitted payments, and no failure", async () => {
  savePayments("net", [finished, { ...pending, failure: "Failed to fetch" }, { times: { report: 0 } }]);
  expect(await loadPayments("net", findOutput)).toEqual([finished, pending]);
});

test("restores no payment of another network or of a discarded block", async () => {
  savePayments("net", [finished]);
  expect(await loadPayments("fresh", findOutput)).toEqual([]);
  expect(await loadPayments("net", async () => undefined)).toEqual([]);
});

test.each(["", "null", '{"identity":"net","payments":[{}]}'])(
  "starts empty if the record is %j",
  async (text) => {
    stored = text;
    expect(await loadPayments("net", findOutput)).toEqual([]);
  },
);

test("works if the browser blocks storage", async () => {
  vi.stubGlobal("sessionStorage", undefined);
  savePayments("net", [finished]);
  expect(await loadPayments("net", findOutput)).toEqual([]);
});
