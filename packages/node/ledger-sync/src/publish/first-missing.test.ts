import * as fc from "fast-check";
import { expect, test } from "vitest";
import { firstMissing } from "./first-missing.ts";

test("finds the end of an archive with few requests", async () => {
  const cases = fc
    .tuple(fc.nat(10_000_000), fc.nat(10_000_000))
    .map((pair) => pair.toSorted((a, b) => a - b));
  await fc.assert(
    fc.property(cases, async ([published = 0, count = 0]) => {
      let questions = 0;
      const next = await firstMissing(BigInt(count), async (index) => {
        questions += 1;
        return index < BigInt(published);
      });
      expect(next).toBe(BigInt(published));
      expect(questions).toBeLessThanOrEqual(2 * Math.log2(count - published + 1) + 2);
    }),
  );
});
