import { concat, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { type Document, UNREADABLE } from "@mobilecoin-ts/documents";
import { encode } from "cborg";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ConsensusError } from "../error.ts";
import { decodeCbor, encodeCbor, MAX_CBOR_LENGTH } from "./cbor.ts";

const decodeHex = (hex: string) => decodeCbor(hexToBytes(hex));

const document: fc.Arbitrary<Document> = fc.letrec<{ any: Document }>((tie) => ({
  any: fc.oneof(
    { depthSize: "small" },
    fc.constantFrom<Document>(null, true, false),
    fc.integer(),
    fc.bigInt({ min: 2n ** 53n, max: 2n ** 64n - 1n }),
    fc.string({ unit: "binary" }),
    fc.uint8Array(),
    fc.array(tie("any")),
    fc.dictionary(fc.string(), tie("any")).map((entries) => new Map(Object.entries(entries))),
  ),
})).any;

describe("CBOR", () => {
  it("round-trips documents", async () => {
    await fc.assert(
      fc.property(document, (any) => {
        expect(decodeCbor(encodeCbor(any))).toEqual(any);
      }),
    );
  });

  it("matches the output of an independent library", async () => {
    // Without a custom sorter, the library orders keys by length.
    const options = { mapSorter: () => 0 };
    await fc.assert(
      fc.property(document, (any) => {
        expect(encodeCbor(any)).toEqual(new Uint8Array(encode(any, options)));
      }),
    );
  });

  it("rejects values that have no encoding", () => {
    expect(() => encodeCbor([UNREADABLE])).toThrow(expect.objectContaining({ code: "InvalidField" }));
  });

  // Examples from RFC 8949, appendix A.
  it.each<[string, Document]>([
    ["00", 0],
    ["17", 23],
    ["1818", 24],
    ["1903e8", 1000],
    ["1b000000e8d4a51000", 1_000_000_000_000],
    ["1bffffffffffffffff", 2n ** 64n - 1n],
    ["20", -1],
    ["3bffffffffffffffff", -(2n ** 64n)],
    ["f4", false],
    ["f6", null],
    ["40", new Uint8Array()],
    ["4401020304", Uint8Array.of(1, 2, 3, 4)],
    ["62c3bc", "ü"],
    ["83010203", [1, 2, 3]],
    [
      "a26161016162820203",
      new Map<string, Document>([
        ["a", 1],
        ["b", [2, 3]],
      ]),
    ],
  ])("encodes and decodes %s", (hex, value) => {
    expect(encodeCbor(value)).toEqual(hexToBytes(hex));
    expect(decodeHex(hex)).toEqual(value);
  });

  it.each<[string, string, Document]>([
    ["a chunked byte string", "5f42010243030405ff", Uint8Array.of(1, 2, 3, 4, 5)],
    ["a chunked text string", "7f657374726561646d696e67ff", "streaming"],
    ["an indefinite-length array", "9f018202039f0405ffff", [1, [2, 3], [4, 5]]],
    [
      "an indefinite-length map",
      "bf61610161629f0203ffff",
      new Map<string, Document>([
        ["a", 1],
        ["b", [2, 3]],
      ]),
    ],
    ["tags", "c1c1d820d9d9f71a514b67b0", 0x514b67b0],
    ["non-minimal heads", "1b0000000000000001", 1],
    ["floats", "f93c00", UNREADABLE],
    ["long floats", "fb3ff199999999999a", UNREADABLE],
    ["undefined", "f7", UNREADABLE],
    ["non-string keys, which are skipped", "a301020304616105", new Map([["a", 5]])],
    ["keys encoded as byte strings", "a2416105" + "41ff06", new Map([["a", 5]])],
  ])("reads %s", (_, hex, value) => {
    expect(decodeHex(hex)).toEqual(value);
  });

  it.each([
    ["nothing", ""],
    ["a truncated argument", "1903"],
    ["a truncated string", "4401"],
    ["a truncated array", "8301"],
    ["an array too large for memory", "9bffffffffffffffff"],
    ["a map key without a value", "a16161"],
    ["an unterminated array", "9f01"],
    ["a stray break code", "ff"],
    ["a break code inside a definite-length array", "82ff01"],
    ["a reserved argument", "1c"],
    ["a reserved simple value", "f8ff"],
    ["a string that is not valid UTF-8", "61ff"],
    ["chunks of the wrong type", "5f6161ff"],
    ["nested chunks", "5f5f4101ffff"],
    ["a duplicate key", "a2616101616102"],
    ["a key repeated as text and as bytes", "a2616101416102"],
    ["a tag without a value", "c0"],
    ["trailing bytes", "0000"],
  ])("refuses %s", (_, hex) => {
    expect(() => decodeHex(hex)).toThrow(expect.objectContaining({ code: "Malformed" }));
  });

  it("accepts 127 levels of nesting and rejects 128", () => {
    const nested = (depth: number) => Uint8Array.from([...new Array<number>(depth).fill(0x81), 0]);
    expect(() => decodeCbor(nested(127))).not.toThrow();
    expect(() => decodeCbor(nested(128))).toThrow(expect.objectContaining({ code: "LimitExceeded" }));
    expect(() => decodeCbor(nested(100_000))).toThrow(expect.objectContaining({ code: "LimitExceeded" }));
    // Tags do not count toward the nesting depth.
    expect(decodeCbor(Uint8Array.from([...new Array<number>(100_000).fill(0xc1), 5]))).toBe(5);
  });

  it("rejects documents that are too long", () => {
    expect(() => decodeCbor(new Uint8Array(MAX_CBOR_LENGTH + 1))).toThrow(
      expect.objectContaining({ code: "LimitExceeded" }),
    );
    expect(() => decodeCbor(new Uint8Array(2), 1)).toThrow(
      expect.objectContaining({ code: "LimitExceeded" }),
    );
  });

  it("returns byte strings that do not alias the input", () => {
    const input = concat(Uint8Array.of(0x43), utf8("abc"));
    const value = decodeCbor(input);
    input.fill(0);
    expect(value).toEqual(utf8("abc"));
  });

  it("throws only ConsensusError for arbitrary input", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 64 }), (bytes) => {
        try {
          decodeCbor(bytes);
        } catch (error) {
          expect(error).toBeInstanceOf(ConsensusError);
        }
      }),
      { numRuns: 1000 },
    );
  });
});

describe("the number of values in a document", () => {
  /** Returns an indefinite-length array or string of about 1 MiB that repeats one value. */
  function repeat(start: number, hex: string): Uint8Array {
    const value = hexToBytes(hex);
    const length = value.length * Math.floor(2 ** 20 / value.length);
    return concat(Uint8Array.of(start), Buffer.alloc(length, value), Uint8Array.of(0xff));
  }

  it.each([
    ["empty maps", 0x9f, "a0"],
    ["empty arrays with long heads", 0x9f, "9800"],
    ["nested arrays behind tags and numbers", 0x9f, "c082184180"],
    ["byte strings", 0x9f, "4100"],
    ["the chunks of a text", 0x7f, "6161"],
  ])("is limited for %s", (_name, start, hex) => {
    expect(() => decodeCbor(repeat(start, hex))).toThrow(/more than \d+ containers and strings/);
  });

  it("excludes the contents of strings and numbers", () => {
    expect(decodeCbor(repeat(0x9f, `59012c${"a0".repeat(300)}`))).toHaveLength(3460);
    expect(decodeCbor(repeat(0x9f, "1aa0a0a0a0"))).toHaveLength(209_715);
  });

  it("allows the largest message to consist of the shortest transaction hashes", () => {
    const hash = encodeCbor(new Map([["TxHash", Array(32).fill(0)]]));
    const count = Math.floor((MAX_CBOR_LENGTH - 2) / hash.length);
    const bytes = concat(Uint8Array.of(0x9f), Buffer.alloc(count * hash.length, hash), Uint8Array.of(0xff));
    expect(decodeCbor(bytes)).toHaveLength(count);
  });
});
