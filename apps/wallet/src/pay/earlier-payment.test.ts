import type { ActivityEntry } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { describeEarlierPayment, earlierPaymentOf } from "./earlier-payment.ts";

const paid: ActivityEntry = {
  ...{ kind: "sent", blockIndex: 1n, time: undefined, tokenId: 0n, amount: 3n, fee: 1n, recipients: 1 },
  counterparty: { addressHash: new Uint8Array(16).fill(0xbb), contact: undefined },
  paymentRequestId: 1001n,
};

test("a request counts as paid only if both its id and its recipient match", () => {
  const earlier = (id: bigint | undefined, byte: string) =>
    earlierPaymentOf({ asked: { id }, addressHash: byte.repeat(16) }, [paid]);
  expect(earlier(1001n, "bb")).toBe(paid);
  expect([earlier(1001n, "cc"), earlier(1002n, "bb"), earlier(undefined, "bb")]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test("the advice has a date only if the payment's block has a timestamp", () => {
  const token = { symbol: "MOB", decimals: 0 };
  expect(describeEarlierPayment(paid, token)).toMatch(/^You sent 3\sMOB\. /);
  expect(describeEarlierPayment({ ...paid, time: 1_800_000_000n }, token)).toMatch(/ on .*2027\. /);
});
