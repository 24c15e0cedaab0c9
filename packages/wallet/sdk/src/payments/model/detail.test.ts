import { expect, test } from "vitest";
import { decodeDetail, encodeDetail } from "./detail.ts";

const MAX_U64 = 2n ** 64n - 1n;

test.each([
  [[7n], ""],
  [[4n, MAX_U64, 0n], "4 18446744073709551615 0"],
])("the amounts %s are stored as %j", (amounts, detail) => {
  expect(encodeDetail({ amounts })).toBe(detail);
  const terms = { purpose: "pay", amount: 7n, recipients: amounts.map(() => "payee"), detail } as const;
  expect(decodeDetail(terms)).toEqual({ amounts, received: undefined });
});

test("a swap stores the value that it receives, and then the token", () => {
  const received = { value: MAX_U64, tokenId: 1n };
  const detail = "18446744073709551615 1";
  expect(encodeDetail({ received })).toBe(detail);
  expect(decodeDetail({ purpose: "swap", amount: 7n, recipients: [], detail })).toEqual({
    amounts: [],
    received,
  });
});

test.each(["For Tom", "4 6"])("the gift note %j is not parsed", (detail) => {
  const fields = decodeDetail({ purpose: "fundGift", amount: 7n, recipients: [], detail });
  expect(fields).toEqual({ amounts: [], received: undefined });
});
