import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LruMap } from "./lru-map.ts";
import { PackedLruMap } from "./packed-lru-map.ts";

/** Returns a key whose hash is shared with other keys, so that chains form. */
const keyOf = (id: number) => Uint8Array.of(id % 3, 0, 0, 0xff, id);

test("behaves like LruMap", async () => {
  const step = fc.tuple(fc.constantFrom("get", "set", "set", "delete"), fc.nat(12), fc.nat(255));
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 8 }), fc.array(step, { size: "large" }), (limit, steps) => {
      const map = new PackedLruMap({ limit, keyLength: 5, valueLength: 1 });
      const model = new LruMap<number>(limit);
      for (const [action, id, value] of steps) {
        if (action === "get") expect(map.get(keyOf(id))?.[0]).toBe(model.get(`${id}`));
        else if (action === "delete") expect(map.delete(keyOf(id))).toBe(model.take(`${id}`) !== undefined);
        else {
          map.set(keyOf(id), Uint8Array.of(value));
          model.set(`${id}`, value);
        }
        expect(map.size).toBe(model.size);
      }
    }),
    { numRuns: 30 },
  );
});

test("grows over several pages, and then evicts the oldest entries", () => {
  const map = new PackedLruMap({ limit: 3000, keyLength: 4, valueLength: 4 });
  const keys = Array.from({ length: 5000 }, (_, i) => new Uint8Array(Uint32Array.of(i * 7919).buffer));
  for (const key of keys) map.set(key, key);
  expect(keys.map((key) => map.get(key)?.join())).toEqual(
    keys.map((key, i) => (i < 2000 ? undefined : key.join())),
  );
});

test("does not find or store a key of the wrong length", () => {
  const map = new PackedLruMap({ limit: 2, keyLength: 5, valueLength: 1 });
  map.set(keyOf(1), Uint8Array.of(1));
  expect(map.get(keyOf(1).subarray(0, 4))).toBeUndefined();
  expect(() => map.set(new Uint8Array(4), Uint8Array.of(1))).toThrow(RangeError);
});
