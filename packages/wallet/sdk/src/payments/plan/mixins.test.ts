import { systemRandom } from "@mobilecoin-ts/curve";
import fc from "fast-check";
import { expect, test } from "vitest";
import { chooseMixins } from "./mixins.ts";

test("selects ten distinct mixins per input from the whole ledger, excluding real inputs and other rings", () => {
  fc.assert(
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
