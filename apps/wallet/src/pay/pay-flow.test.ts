import { expect, test } from "vitest";
import { BURN, type Payee } from "../recipients/payee.ts";
import { PayFlow } from "./pay-flow.ts";

const alice: Payee = { ...BURN, isBurn: false, code: "alice", address: "alice" };
const request: Payee = { ...alice, code: "request", asked: { id: 7n, amount: 1n, tokenId: 0n, note: "" } };

test("finds the draft for the same address in any form, until it is discarded", () => {
  const flow = new PayFlow();
  flow.begin(alice);
  flow.change({ typed: "5", note: "Tea" });
  expect(flow.findDraft({ ...alice, code: "mob:///b58/alice" })).toMatchObject({ typed: "5", note: "Tea" });
  expect([flow.findDraft(BURN), flow.findDraft(request)]).toEqual([undefined, undefined]);
  flow.discardDraft();
  expect(flow.findDraft(alice)).toBeUndefined();
});

test("finds a request's draft only for that request", () => {
  const flow = new PayFlow();
  flow.begin(request, "1");
  const payees = [request, alice, { ...request, code: "another request" }];
  expect(payees.map((payee) => flow.findDraft(payee)?.typed)).toEqual(["1", undefined, undefined]);
});
