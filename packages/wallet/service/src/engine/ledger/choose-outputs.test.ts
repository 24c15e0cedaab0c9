import { expect, test } from "vitest";
import { chooseOutputs } from "./choose-outputs.ts";

test.each([1001, 10_000_000, 2 ** 40 + 1])(
  "every draw below %i selects the output with that index",
  (count) => {
    const draws = [
      0,
      count - 1,
      ...Array.from({ length: Math.floor(Math.log2(count - 2)) + 1 }, (_, bit) => 2 ** bit),
    ];
    const unread = [...draws];
    const chosen = chooseOutputs(draws.length, BigInt(count), [], (limit) => {
      expect(limit).toBe(count);
      return unread.shift()!;
    });
    expect(chosen).toEqual(draws.map(BigInt));
  },
);

test("an excluded or repeated output is drawn again, instead of moving to a neighbor", () => {
  const draws = [5, 7, 7, 90];
  expect(chooseOutputs(2, 100n, [5n], () => draws.shift()!)).toEqual([7n, 90n]);
});

test("the default source reaches every part of the ledger", () => {
  const chosen = chooseOutputs(4000, 10_000_000n, []);
  expect(new Set(chosen.map((index) => index / 100_000n)).size).toBe(100);
  expect(new Set(chosen.map((index) => index % 128n)).size).toBe(128);
});
