import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { der } from "../simulation/der-writer.ts";
import { DER_TAG, DerReader, dottedOid, readDerSequence, smallInteger, wholeBits } from "./der.ts";

const rejected = expect.objectContaining({ code: "Der" });
const one = (bytes: Uint8Array) => new DerReader(bytes, "test").next();

describe("DER", () => {
  test("parses the writer's output", async () => {
    await fc.assert(
      fc.property(fc.nat(0xffff_ffff), fc.uint8Array({ maxLength: 300 }), (number, octets) => {
        const members = readDerSequence(der.sequence(der.integer(number), der.octets(octets)), "test");
        expect(smallInteger(members.next(DER_TAG.integer), "test")).toBe(number);
        expect(members.next(DER_TAG.octetString).content).toEqual(octets);
        members.end();
      }),
    );
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 2 }), fc.nat(39), fc.array(fc.nat(1 << 30)), (a, b, rest) => {
        const dotted = [a, b, ...rest].join(".");
        expect(dottedOid(one(der.oid(dotted)), "test")).toBe(dotted);
      }),
    );
  });

  test.each<[string, number[]]>([
    ["nothing", []],
    ["a tag without a length", [0x30]],
    ["an indefinite length", [0x30, 0x80, 0, 0]],
    ["a non-minimal length", [0x30, 0x81, 1, 0]],
    ["a length with a leading zero", [0x30, 0x82, 0, 0x80, ...new Uint8Array(128)]],
    ["a length of five octets", [0x30, 0x85, 1, 0, 0, 0, 0]],
    ["a length beyond the end", [0x30, 2, 0]],
    ["trailing bytes", [0x30, 0, 0]],
    ["the wrong tag", [0x31, 0]],
    ["a long tag", [0x3f, 0x81, 0]],
  ])("rejects %s", (_name, bytes) => {
    expect(() => readDerSequence(Uint8Array.from(bytes), "test")).toThrow(rejected);
  });

  test("accepts only minimal integers and whole octets", () => {
    for (const content of [[], [0, 1], [0x80], [0xff], [1, 0, 0, 0, 0]]) {
      expect(() => smallInteger(one(Uint8Array.of(2, content.length, ...content)), "test")).toThrow(rejected);
    }
    expect(smallInteger(one(Uint8Array.of(2, 2, 0, 0x80)), "test")).toBe(128);
    expect(() => wholeBits(one(Uint8Array.of(3, 2, 1, 2)), "test")).toThrow(rejected);
    expect(() => dottedOid(one(Uint8Array.of(6, 1, 0x80)), "test")).toThrow(rejected);
  });
});

test("an element is rejected if it is truncated or has a multi-octet tag or an indefinite length", () => {
  for (const bytes of [
    [4, 2, 0],
    [4, 0x81],
    [0x1f, 0],
    [4, 0x80, ...new Uint8Array(128)],
  ]) {
    expect(() => one(Uint8Array.from(bytes))).toThrow(rejected);
  }
});

test.each([
  [128, [0x81, 0x80]],
  [256, [0x82, 1, 0]],
  [2 ** 24, [0x84, 1, 0, 0, 0]],
])("an element may have %i bytes", (length, encoded) => {
  const bytes = new Uint8Array(length + 6);
  bytes.set([4, ...encoded]);
  expect(one(bytes).content.length).toBe(length);
});

test("an object identifier is complete and has arcs of at most 32 bits", () => {
  for (const dotted of ["1.2.4294967295", "2.999.16384"])
    expect(dottedOid(one(der.oid(dotted)), "test")).toBe(dotted);
  for (const bytes of [der.oid("1.2.4294967296"), Uint8Array.of(6, 3, 42, 1, 0x80), Uint8Array.of(6, 0)]) {
    expect(() => dottedOid(one(bytes), "test")).toThrow(rejected);
  }
});
