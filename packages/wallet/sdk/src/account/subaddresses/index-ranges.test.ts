import * as fc from "fast-check";
import { expect, test } from "vitest";
import { IndexRanges } from "./index-ranges.ts";

const range = fc
  .tuple(fc.bigInt({ min: 0n, max: 40n }), fc.bigInt({ min: 0n, max: 8n }))
  .map(([from, length]) => ({ from, to: from + length }));

test("reports the newly added integers, like a set", async () => {
  await fc.assert(
    fc.property(fc.array(range, { maxLength: 12 }), (ranges) => {
      const ours = new IndexRanges();
      const known = new Set<bigint>();
      for (const one of ranges) {
        const members = [...integersOf(one)];
        const fresh = members.filter((index) => !known.has(index));
        expect(ours.add(one).flatMap((part) => [...integersOf(part)])).toEqual(fresh);
        for (const index of members) known.add(index);
      }
    }),
  );
});

function* integersOf({ from, to }: { readonly from: bigint; readonly to: bigint }) {
  for (let index = from; index < to; index++) yield index;
}
