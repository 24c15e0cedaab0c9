import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SortedValues } from "./sorted-values.ts";

test("returns the largest values after any additions and removals", async () => {
  const values = fc.array(fc.bigInt({ min: 0n, max: 50n }), { minLength: 1, maxLength: 1500 });
  await fc.assert(
    fc.property(values, fc.nat({ max: 20 }), fc.nat({ max: 3 }), (added, count, retained) => {
      const sorted = new SortedValues();
      for (const value of added) sorted.add(value);
      const left = added.filter((_, i) => i % 4 <= retained);
      for (const [i, value] of added.entries()) if (i % 4 > retained) sorted.remove(value);
      left.sort((a, b) => Number(b - a));
      expect(sorted.largest(count)).toEqual(left.slice(0, count));
    }),
    { numRuns: 50 },
  );
});
