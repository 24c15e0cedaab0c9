import * as fc from "fast-check";
import { expect, test } from "vitest";
import { difference, groupByMembership, hasValue, intersection, union, valueSet } from "./value-set.ts";

const compare = (a: number, b: number): number => a - b;
const set = fc.array(fc.nat(20), { maxLength: 25 }).map((values) => valueSet(values, compare));

test("the set operations match their definitions", async () => {
  await fc.assert(
    fc.property(set, set, fc.nat(20), (a, other, value) => {
      for (const b of [other, a, [...a]]) {
        expect(hasValue(b, value, compare)).toBe(b.includes(value));
        expect(union(a, b, compare)).toEqual(valueSet([...a, ...b], compare));
        expect(intersection(a, b, compare)).toEqual(a.filter((one) => b.includes(one)));
        expect(difference(a, b, compare)).toEqual(a.filter((one) => !b.includes(one)));
      }
    }),
  );
});

test("values are grouped by the sets that contain them", async () => {
  await fc.assert(
    fc.property(set, fc.array(set, { maxLength: 4 }), (values, sets) => {
      const expected = Map.groupBy(values, (value) => sets.map((one) => one.includes(value)).join());
      expect(new Set(groupByMembership(values, sets, compare))).toEqual(new Set(expected.values()));
    }),
  );
});
