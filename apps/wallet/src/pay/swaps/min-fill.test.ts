import { expect, test } from "vitest";
import { estimateLimits } from "../../spend/limits.ts";
import { readAmount } from "../amount/read-amount.ts";
import { checkMinFill } from "./min-fill.ts";

const token = { id: 2n, symbol: "T2", decimals: 0 };
const limits = estimateLimits("offer", { value: 80n, tokenId: token.id }, 4n);

test.each([
  ["", "Enter a minimum amount, or turn off partial swaps"],
  [" ", "Enter a minimum amount, or turn off partial swaps"],
  ["4", expect.stringContaining("Enter more than 4")],
  ["5", undefined],
  ["10", undefined],
  ["11", "Enter no more than the amount you give"],
])("checks a minimum of '%s' for an offer of 10", (typed, error) => {
  const funds = { token, limits, balance: undefined, areHidden: false };
  expect(checkMinFill(readAmount(typed, token, "en"), 10n, funds)).toEqual(error);
});
