import { bytesToHex } from "@mobilecoin-ts/crypto";
import { describe, expect, inject, test } from "vitest";
import { LOOK_UP_CODES, ObliviousMap, outsideMemory } from "./index.ts";
import { items, range, seeded } from "./testing/fixtures.ts";

const word = (value: number): Uint8Array => items([value]);

/** Applies random operations to an oblivious map and a `Map`, and checks that every result matches. */
function compare(
  map: ObliviousMap,
  operations: number,
  keys: number,
  random: (length: number) => Uint8Array,
): void {
  const model = new Map<number, number>();
  const missing = word(0xffff_ffff);
  let choices = new DataView(random(2 ** 16).buffer.slice(0));
  let at = 0;
  const next = (below: number): number => {
    if (at + 4 > choices.byteLength) {
      choices = new DataView(random(2 ** 16).slice().buffer);
      at = 0;
    }
    at += 4;
    return choices.getUint32(at - 4) % below;
  };
  for (let i = 0; i < operations; i++) {
    const key = 1 + next(keys);
    const kind = next(8);
    if (kind < 2) {
      map.set(word(key), word(i));
      model.set(key, i);
    } else if (kind === 2) {
      map.delete(word(key));
      model.delete(key);
    } else {
      const { codes, values } = map.lookUp(word(key), missing);
      const value = new DataView(values.buffer).getUint32(0, true);
      const expected = model.get(key);
      if (codes[0] !== (expected === undefined ? 1 : 0) || value !== (expected ?? 0xffff_ffff)) {
        expect.unreachable(`operation ${i}: key ${key} returned ${codes[0]}, ${value}; expected ${expected}`);
      }
    }
  }
  expect(map.size).toBe(model.size);
}

describe("an oblivious map", () => {
  test("matches a Map over a long sequence of operations", () => {
    const operations = inject("isFullSize") ? 1_000_000 : 50_000;
    const random = seeded(1);
    compare(new ObliviousMap({ capacity: 40, keySize: 8, valueSize: 8, random }), operations, 50, random);
  });

  test("matches a Map when the position map is recursive", () => {
    const random = seeded(2);
    compare(
      new ObliviousMap({ capacity: 300_000, keySize: 8, valueSize: 8, random }),
      30_000,
      20_000,
      random,
    );
  });

  test("holds its configured capacity, and throws when it is full", () => {
    for (const valueSize of [8, 120, 240]) {
      const map = new ObliviousMap({ capacity: 3000, keySize: 16, valueSize, random: seeded(valueSize) });
      const key = (i: number) => Uint8Array.of(...word(i + 1), ...word(i));
      const value = new Uint8Array(valueSize);
      for (let i = 0; i < 3000; i++) map.set(key(i), value.fill(i));
      expect(() => {
        for (let i = 3000; i < 9000; i++) map.set(key(i), value);
      }).toThrow(expect.objectContaining({ code: "Full" }));
      // A rejected entry does not displace an existing one.
      for (let i = 0; i < 3000; i += 7) {
        const { codes, values } = map.lookUp(key(i), value);
        expect([codes[0], values[valueSize - 1]]).toEqual([LOOK_UP_CODES.found, i & 255]);
      }
    }
  });

  test("counts the uses of a key, and always grows by one entry", () => {
    const map = new ObliviousMap({ capacity: 1000, keySize: 32, valueSize: 8, random: seeded(4) });
    const key = (i: number) => new Uint8Array(32).fill(i);
    const counts = [1, 2, 1, 1, 2, 3].map((i) => bytesToHex(map.count(key(i))));
    expect(counts).toEqual([0, 0, 1, 2, 1, 0].map((count) => bytesToHex(word(count))));
    expect(map.size).toBe(6);
  });

  test("reports an all-zero key as invalid", () => {
    const map = new ObliviousMap({ capacity: 10, keySize: 8, valueSize: 8 });
    expect(map.lookUp(new Uint8Array(8), word(5)).codes[0]).toBe(LOOK_UP_CODES.invalidKey);
    expect(() => map.set(new Uint8Array(8), word(1))).toThrow(expect.objectContaining({ code: "Argument" }));
    expect(() => map.lookUp(new Uint8Array(9), word(1))).toThrow(
      expect.objectContaining({ code: "Argument" }),
    );
  });
});

describe("loading a map", () => {
  const create = (capacity: number) =>
    new ObliviousMap({ capacity, keySize: 8, valueSize: 24, random: seeded(6) });
  const load = (map: ObliviousMap, keys: readonly number[], values = keys) =>
    map.load(items(keys), items(values, 24));
  const expectValues = (map: ObliviousMap, keys: readonly number[], values: readonly number[]) =>
    expect(bytesToHex(map.lookUp(items(keys), items([0], 24)).values)).toBe(bytesToHex(items(values, 24)));

  test("gives the same entries as setting them, for any capacity and load", () => {
    for (const capacity of [...range(1, 140), 205, 819, 1000]) {
      for (const count of new Set([0, 1, capacity >> 5, capacity >> 1, capacity])) {
        const map = create(capacity);
        load(map, range(1, count));
        expectValues(map, range(1, count + 1), [...range(1, count), 0]);
        expect(map.size).toBe(count);
      }
    }
  });

  test.each([10, 500])("keeps the last value of a repeated key, in batches of %i", (count) => {
    const map = create(1000);
    load(map, [1, 2, 1], [7, 8, 9]);
    load(map, range(2, count), range(100, count));
    map.finishLoading();
    load(map, [3, 900], [5, 6]);
    expectValues(map, [1, 2, 3, 4, 900], [9, 100, 5, 102, 6]);
    expect(map.size).toBe(count + 2);
  });

  test("copies queued entries", () => {
    const map = create(1000);
    const values = items([5], 24);
    map.load(items([1]), values);
    values.fill(0);
    expectValues(map, [1], [5]);
  });

  test("keeps the entries that fit if there are too many", () => {
    const map = create(400);
    expect(() => load(map, range(1, 700))).toThrow(expect.objectContaining({ code: "Full" }));
    expectValues(map, range(1, 501), [...range(1, 500), 0]);
  });

  test("adds nothing from a batch with an invalid key or length", () => {
    const map = create(10);
    expect(() => load(map, [1, 0])).toThrow(expect.objectContaining({ code: "Argument" }));
    expect(() => load(map, [1, 2], [1])).toThrow(expect.objectContaining({ code: "Argument" }));
    expect(map.size).toBe(0);
  });
});

describe("a large map of Fog view records", () => {
  // Memory is committed only when it is used, so these maps are cheap.
  test.each([
    ["addresses above 2^31", { capacity: 2 ** 22 + 2 ** 21 }],
    ["values beyond one WebAssembly memory", { capacity: 12_000_000 }],
    [
      "external storage and addresses above 2^31",
      { capacity: 2 ** 23, outside: outsideMemory(), insideBytes: 2 ** 32 },
    ],
  ])("works with %s", (_name, options) => {
    const map = new ObliviousMap({ ...options, keySize: 16, valueSize: 240 });
    const [keys, values] = [items(range(1, 200), 16), items(range(1, 200), 240)];
    map.load(keys, values);
    expect(bytesToHex(map.lookUp(keys, new Uint8Array(240)).values)).toBe(bytesToHex(values));
  });

  test.each([60_000_000, 2 ** 32 + 5])("is rejected with a capacity of %i", (capacity) => {
    expect(() => new ObliviousMap({ capacity, keySize: 16, valueSize: 240 })).toThrow(
      expect.objectContaining({ code: "Memory" }),
    );
  });
});

describe("a map with external storage", () => {
  const options = { capacity: 500, keySize: 8, valueSize: 8, insideBytes: 4096 };

  test("matches a Map", () => {
    const random = seeded(5);
    compare(new ObliviousMap({ ...options, outside: outsideMemory(), random }), 3000, 300, random);
  });

  test.each(["changed", "replayed", "exchanged"])("fails permanently if stored data is %s", (fault) => {
    const storage = outsideMemory();
    const old = new Map<number, Uint8Array>();
    const map = new ObliviousMap({
      ...options,
      outside: {
        ...storage,
        write(place, ciphertext) {
          if (!old.has(place)) old.set(place, ciphertext.slice());
          storage.write(place, ciphertext);
        },
      },
    });
    for (let i = 1; i < 200; i++) map.set(word(i), word(i));
    const places = [...old.keys()];
    for (const [i, place] of places.entries()) {
      if (fault === "changed") storage.read(place)[3]! ^= 1;
      if (fault === "replayed") storage.write(place, old.get(place)!);
      if (fault === "exchanged") storage.write(place, storage.read(places[i ^ 1] ?? 0).slice());
    }
    const look = () => {
      for (let i = 1; i < 200; i++) map.lookUp(word(i), word(0));
    };
    expect(look).toThrow(expect.objectContaining({ code: "Damaged" }));
    expect(look).toThrow(expect.objectContaining({ code: "Damaged" }));
  });
});
