import { u64le } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { chooseMixins, randomBelow } from "./mixins.ts";

test("selects ten distinct mixins per input from the whole ledger, excluding real inputs and other rings", async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.bigInt(0n, 60n), { minLength: 1, maxLength: 4 }), (real) => {
      const others = [61n, 62n, 63n];
      const rings = chooseMixins(real, 64n, systemRandom, others);
      const all = [...real, ...rings.flat(), ...others];
      expect(rings.map((ring) => ring.length)).toEqual(real.map(() => 10));
      expect(new Set(all).size).toBe(all.length);
      expect(all.every((index) => index >= 0n && index < 64n)).toBe(true);
    }),
  );
});

test("can select the first and the last output as mixins", () => {
  const seen = new Set<bigint>();
  for (let round = 0; round < 40; round++)
    for (const index of chooseMixins([5n], 12n, systemRandom)[0]!) seen.add(index);
  expect(seen.has(0n) && seen.has(11n)).toBe(true);
});

/** Returns a source whose first draw is `first`, followed by 1, 2, 3 and so on. */
function startWith(first: bigint): RandomBytes {
  let draws = 0n;
  return () => u64le(draws++ === 0n ? first : draws - 1n).reverse();
}

describe.each<[string, (limit: bigint, random: RandomBytes) => bigint]>([
  ["randomBelow", randomBelow],
  ["chooseMixins", (limit, random) => chooseMixins([17n], limit, random)[0]![0]!],
])("%s", (_, draw) => {
  test.each([1001n, 10_000_000n, 2n ** 40n + 1n])(
    "uses every random bit and the whole range below %i",
    (limit) => {
      const words = [0n, limit - 1n, limit, ...Array.from({ length: 64 }, (_, bit) => 1n << BigInt(bit))];
      expect(words.map((word) => draw(limit, startWith(word)))).toEqual(words.map((word) => word % limit));
    },
  );

  test("discards exactly the draws that would favor low values", () => {
    const usable = 2n ** 64n - (2n ** 64n % 1001n);
    expect([usable - 1n, usable].map((word) => draw(1001n, startWith(word)))).toEqual([1000n, 1n]);
  });
});
