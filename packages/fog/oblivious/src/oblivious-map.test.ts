import { aesGcm, bytesToHex } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { LOOK_UP_CODES, ObliviousMap, outsideMemory } from "./index.ts";

/** A deterministic byte source based on AES in counter mode. */
function seeded(seed: number): (length: number) => Uint8Array {
  const key = new Uint8Array(32).fill(seed);
  let calls = 0;
  return (length) => {
    const nonce = new Uint8Array(12);
    new DataView(nonce.buffer).setUint32(0, calls++);
    return aesGcm.encrypt(key, nonce, new Uint8Array(0), new Uint8Array(length)).subarray(0, length);
  };
}

const word = (value: number): Uint8Array => {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setUint32(0, value, true);
  return bytes;
};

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
  test("matches a Map over a million operations", () => {
    const random = seeded(1);
    compare(new ObliviousMap({ capacity: 40, keySize: 8, valueSize: 8, random }), 1_000_000, 50, random);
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
    const told = [1, 2, 1, 1, 2, 3].map((i) => bytesToHex(map.count(key(i))));
    expect(told).toEqual([0, 0, 1, 2, 1, 0].map((count) => bytesToHex(word(count))));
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
