import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { bytesToHex, concat, u64le, utf8 } from "./bytes.ts";
import { createDigestTemplate, d, digest32, digestTemplate } from "./digestible.ts";
import type { Digestible } from "./schema-types.ts";
import { Transcript } from "./transcript.ts";

function hex<T>(context: string, schema: Digestible<T>, value: T): string {
  return bytesToHex(digest32(context, schema, value));
}

describe("example digests from 01 section 5.3", () => {
  test("built-in types", () => {
    expect(hex("test", d.u64, 0n)).toBe("03f063980e019550fa56b4d86e19336b1e0e57d98582a74767331d6be1fb3d1c");
    const none = "23d56dc3e2eba2a6e4b71e17e2b813080ca618c2f754d82d7a134b8c9fe95506";
    expect(hex("test", d.option(d.u64), undefined)).toBe(none);
    expect(hex("test", d.list(d.u32), [])).toBe(none);
    expect(hex("test", d.bytes, utf8("Moose"))).toBe(
      "4a0258a590358eb4d9bcb0e399b2990c3e9dd77887a075725fc9a9b6ee991115",
    );
    expect(hex("test", d.str, "Moose")).toBe(
      "f91be12e4d9959eb6211da807260f4d996f0c383b5b0b5bdf9a40e60d57c05e7",
    );
    expect(hex("test", d.list(d.u32), [1, 2, 3])).toBe(
      "39bce9d7a1c1efde2f1b601d3fcc3f2fc535323a3e9437116d8f7f7813322c12",
    );
  });

  test("derived types", () => {
    const example = d.struct<{ a: number; b: number; c: number }>("ExampleStruct", [
      ["a", d.u16],
      ["b", d.u16],
      ["c", d.u16],
    ]);
    expect(hex("foo1", example, { a: 0, b: 1, c: 2 })).toBe(
      "133509c69c22902ba24e3220833da7110d8be44604917824a0768356e09a0a6e",
    );

    type TestEnum = { kind: "Option1" } | { kind: "Option4"; a: bigint; b: bigint };
    const testEnum = d.variant<TestEnum>("TestEnum", (value) => (value.kind === "Option1" ? 0 : 3), [
      ["Option1"],
      ["Option2"],
      ["Option3"],
      [
        "Option4",
        d.from(
          (value: TestEnum) => value as Extract<TestEnum, { kind: "Option4" }>,
          d.struct<{ a: bigint; b: bigint }>("", [
            ["a", d.u64],
            ["b", d.u64],
          ]),
        ),
      ],
    ]);
    expect(hex("var1", testEnum, { kind: "Option1" })).toBe(
      "ad66bc8d8e25af34c6f2947a083b6ad2533aba49de5bf991e95cd2e3b377205d",
    );
    expect(hex("var4", testEnum, { kind: "Option4", a: 123n, b: 456n })).toBe(
      "cfad5038be5b688e7356004994a08544ad9fa398c6b10cf70c74a1efd30c1cab",
    );

    const retained = d.struct<{ s: string; b: Uint8Array }>("TestStruct", [
      ["s", d.str, { neverOmit: true }],
      ["b", d.bytes, { neverOmit: true }],
    ]);
    expect(hex("obj", retained, { s: "", b: new Uint8Array(0) })).toBe(
      "287a09606f47f3b19dec55558211d647f54f61a984570ca053a71730d0b5509f",
    );
  });
});

describe("omission", () => {
  interface Old {
    id: bigint;
  }
  interface New extends Old {
    note: string;
    data: Uint8Array;
    items: readonly bigint[];
    extra: bigint | undefined;
    nested: readonly bigint[] | undefined;
  }
  const older = d.struct<Old>("Record", [["id", d.u64]]);
  const newer = d.struct<New>("Record", [
    ["id", d.u64],
    ["note", d.str],
    ["data", d.bytes],
    ["items", d.list(d.u64)],
    ["extra", d.option(d.u64)],
    ["nested", d.option(d.list(d.u64))],
  ]);
  const empty: New = {
    id: 5n,
    note: "",
    data: new Uint8Array(0),
    items: [],
    extra: undefined,
    nested: undefined,
  };

  test("adding empty fields to a struct does not change its digest", () => {
    expect(hex("r", newer, empty)).toBe(hex("r", older, { id: 5n }));
    // An option forwards the mode, so an empty list inside it is omitted too.
    expect(hex("r", newer, { ...empty, nested: [] })).toBe(hex("r", older, { id: 5n }));
  });

  test("integers are never empty", () => {
    expect(hex("r", newer, { ...empty, extra: 0n })).not.toBe(hex("r", newer, empty));
  });

  test("omitWhen omits only the specified value", () => {
    const schema = d.struct<{ id: bigint; version: number }>("Record", [
      ["id", d.u64],
      ["version", d.u32, { omitWhen: 1 }],
    ]);
    expect(hex("r", schema, { id: 5n, version: 1 })).toBe(hex("r", older, { id: 5n }));
    expect(hex("r", schema, { id: 5n, version: 0 })).not.toBe(hex("r", older, { id: 5n }));
  });

  test("a field cannot have both neverOmit and omitWhen", () => {
    expect(() => d.struct<{ a: number }>("X", [["a", d.u32, { neverOmit: true, omitWhen: 1 }]])).toThrow(
      TypeError,
    );
  });

  test("a tuple struct and a newtype number their fields", () => {
    const digests = [
      hex("t", d.tupleStruct<[bigint]>("T", [d.u64]), [1n]),
      hex("t", d.newtype("T", d.u64), 1n),
    ];
    expect(new Set(digests).size).toBe(1);
    const name = d.newtype("ResponderId", d.str, { neverOmit: true });
    expect(hex("t", name, "")).not.toBe(hex("t", d.newtype("ResponderId", d.str), ""));
  });
});

test("a value longer than the absorb buffer hashes the same as its individual messages", () => {
  const value = { start: 1n, long: new Uint8Array(25_000).fill(7), end: "e" };
  const schema = d.struct<typeof value>("Long", [
    ["start", d.u64],
    ["long", d.bytes],
    ["end", d.str],
  ]);
  const transcript = new Transcript("digestible");
  for (const [label, message] of [
    ["r", "agg"],
    ["name", "Long"],
    ["start", "prim"],
    ["uint", u64le(1n)],
    ["long", "prim"],
    ["bytes", value.long],
    ["end", "prim"],
    ["str", "e"],
    ["r", "agg-end"],
    ["name", "Long"],
  ] as const) {
    transcript.append(label, message);
  }
  expect(hex("r", schema, value)).toBe(bytesToHex(transcript.challenge("digest32", 32)));
});

test("accepts names of up to ten thousand bytes, and the next digest is still correct", () => {
  const expected = hex("r", d.u64, 1n);
  const nested = (length: number) => {
    const name = "n".repeat(length);
    return d.newtype(name, d.newtype(name, d.u64));
  };
  expect(() => hex("r", nested(11_000), 1n)).toThrow(TypeError);
  expect(hex("r", d.u64, 1n)).toBe(expected);
  const transcript = new Transcript("digestible");
  const name = "n".repeat(6_000);
  for (const [label, message] of [
    ["r", "agg"],
    ["name", name],
    ["0", "agg"],
    ["name", name],
    ["0", "prim"],
    ["uint", u64le(1n)],
    ["0", "agg-end"],
    ["name", name],
    ["r", "agg-end"],
    ["name", name],
  ] as const) {
    transcript.append(label, message);
  }
  expect(hex("r", nested(6_000), 1n)).toBe(bytesToHex(transcript.challenge("digest32", 32)));
});

test("bytesOf produces the same digest as bytes at any length", async () => {
  const structOf = (data: Digestible<Uint8Array>) =>
    d.struct<{ id: bigint; data: Uint8Array; key: Uint8Array }>("S", [
      ["id", d.u64],
      ["data", data],
      ["key", d.ristretto],
    ]);
  const [usual, any] = [structOf(d.bytesOf(32)), structOf(d.bytes)];
  const bytes = fc
    .oneof(fc.constantFrom(0, 31, 32, 33, 11_000), fc.nat(70))
    .map((length) => new Uint8Array(length).fill(length));
  await fc.assert(
    fc.property(fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }), bytes, bytes, (id, data, key) => {
      expect(hex("r", usual, { id, data, key })).toBe(hex("r", any, { id, data, key }));
    }),
  );
});

test("a schema may compute another digest while reading a value", () => {
  const inner = (value: bigint) => digest32("inner", d.u64, value);
  const schema = d.pair(d.u64, d.from(inner, d.bytes));
  const plain = d.pair(d.u64, d.bytes);
  expect(hex("r", schema, [1n, 2n])).toBe(hex("r", plain, [1n, inner(2n)]));
});

test("custom schemas not built with `d` can be nested", () => {
  const own: Digestible<string> = {
    full: (transcript, context, value) => d.str.full(transcript, context, `own ${value}`),
    mayOmit: (transcript, context, value) => d.str.mayOmit(transcript, context, value && `own ${value}`),
  };
  const [outer, same] = [own, d.str].map((schema) =>
    d.struct<{ a: string; b: bigint }>("S", [
      ["a", schema],
      ["b", d.u64],
    ]),
  );
  expect(hex("r", outer!, { a: "x", b: 1n })).toBe(hex("r", same!, { a: "own x", b: 1n }));
  expect(hex("r", outer!, { a: "", b: 1n })).toBe(hex("r", same!, { a: "", b: 1n }));
});

describe("types", () => {
  test("the width of an integer matters", () => {
    const digests = [hex("t", d.u16, 1), hex("t", d.u32, 1), hex("t", d.u64, 1n), hex("t", d.i64, 1n)];
    expect(new Set(digests).size).toBe(digests.length);
  });

  test("rejects values that are out of range for their type", () => {
    const rejected = (run: () => unknown) =>
      expect(run).toThrow(expect.objectContaining({ code: "IntegerOutOfRange" }));
    rejected(() => digest32("t", d.u16, 65536));
    rejected(() => digest32("t", d.u32, -1));
    rejected(() => digest32("t", d.u64, 2n ** 64n));
    rejected(() => digest32("t", d.i8, 128));
    rejected(() => digest32("t", d.i32, 2 ** 31));
    rejected(() => digest32("t", d.i64, 2n ** 63n));
    rejected(() =>
      digest32(
        "t",
        d.variant<number>("V", (which) => which, [["A"]]),
        1,
      ),
    );
  });

  test("different values have different digests", async () => {
    const schema = d.list(d.pair(d.str, d.option(d.i16)));
    const values = fc.array(
      fc.tuple(fc.string(), fc.option(fc.integer({ min: -32768, max: 32767 }), { nil: undefined })),
    );
    await fc.assert(
      fc.property(values, values, (a, b) => {
        expect(hex("t", schema, a) === hex("t", schema, b)).toBe(JSON.stringify(a) === JSON.stringify(b));
      }),
    );
  });

  test("a transparent enum hashes as its payload", () => {
    const schema = d.transparent<bigint | string>((value) =>
      typeof value === "string" ? d.from((v) => String(v), d.str) : d.from((v) => BigInt(v), d.u64),
    );
    expect(hex("t", schema, 3n)).toBe(hex("t", d.u64, 3n));
    expect(hex("t", schema, "3")).toBe(hex("t", d.str, "3"));
  });
});

test("a struct written in halves hashes the same as the whole struct", () => {
  type Both = { a: number; b: string };
  const value = { a: 7, b: "Moose" };
  const halves = new Transcript("digestible");
  for (const half of d.structInHalves<Both>("Both", [["a", d.u16]], [["b", d.str]]))
    half.full(halves, "test", value);
  expect(bytesToHex(halves.challenge("digest32", 32))).toBe(
    hex(
      "test",
      d.struct<Both>("Both", [
        ["a", d.u16],
        ["b", d.str],
      ]),
      value,
    ),
  );
});

describe("a packed list", () => {
  interface Entry {
    readonly id: bigint;
    readonly hash: Uint8Array;
  }
  const entry = d.struct<Entry>("Entry", [
    ["id", d.u64],
    ["hash", d.bytesOf(32)],
  ]);
  const inStruct = <T>(list: Digestible<T>) => d.struct<{ readonly list: T }>("Outer", [["list", list]]);

  test.each([0, 1, 2, 1000])("of %i records hashes like a list, alone and as a field", (length) => {
    const list = Array.from({ length }, (_, i) => ({
      id: 2n ** 64n - 1n - BigInt(i),
      hash: Uint8Array.from({ length: 32 }, (__, j) => i + j),
    }));
    // The records start at an unaligned offset.
    const records = concat(new Uint8Array(1), ...list.flatMap(({ id, hash }) => [u64le(id), hash])).subarray(
      1,
    );
    expect(hex("test", d.packedList(entry), records)).toBe(hex("test", d.list(entry), list));
    expect(hex("test", inStruct(d.packedList(entry)), { list: records })).toBe(
      hex("test", inStruct(d.list(entry)), { list }),
    );
  });

  test("rejects a partial record, and fields that are not a fixed number of words", () => {
    expect(() => hex("test", d.packedList(entry), new Uint8Array(41))).toThrow(RangeError);
    for (const element of [d.bytes, d.bytesOf(3)]) {
      expect(() => hex("test", d.packedList(element), new Uint8Array(12))).toThrow(TypeError);
    }
  });
});

describe("a digest template", () => {
  test("has the value's digest at every alignment with a block", () => {
    for (let length = 0; length < 340; length++) {
      const value = Uint8Array.from({ length }, (_, i) => i);
      expect(digestTemplate(createDigestTemplate("test", d.bytes, value))).toEqual(
        digest32("test", d.bytes, value),
      );
    }
  });

  test.each([10_470, 30_000])("is refused for %i bytes, without disturbing the next hash", (length) => {
    const before = hex("test", d.u64, 0n);
    expect(() => createDigestTemplate("test", d.bytes, new Uint8Array(length))).toThrow("too long");
    expect(() => createDigestTemplate("test", d.list(d.u64), Array(length).fill(1n))).toThrow("too long");
    expect(hex("test", d.u64, 0n)).toBe(before);
  });
});
