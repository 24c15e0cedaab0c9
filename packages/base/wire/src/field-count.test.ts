import { type DescMessage, fromBinary } from "@bufbuild/protobuf";
import { BinaryWriter } from "@bufbuild/protobuf/wire";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkFieldCount } from "./field-count.ts";
import { BlocksResponseSchema, LastBlockInfoResponseSchema } from "./gen/consensus_common_pb.ts";
import { Ed25519SignerSetSchema, MintConfigTxSchema } from "./gen/external_pb.ts";
import { GetOutputsRequestSchema } from "./gen/fog_ledger_pb.ts";
import { GetBlocksDataRequestSchema } from "./gen/mobilecoind_api_pb.ts";

function isWithin(schema: DescMessage, bytes: Uint8Array, baseFields: number): boolean {
  try {
    checkFieldCount(schema, bytes, { maxBytes: Infinity, baseFields, bytesPerField: Infinity });
    return true;
  } catch (error) {
    expect(error).toMatchObject({ name: "WireError", code: "Limit" });
    return false;
  }
}

/** Returns the lowest limit that a message passes. */
function countFields(schema: DescMessage, bytes: Uint8Array): number {
  let count = 0;
  while (!isWithin(schema, bytes, count)) count++;
  return count;
}

const hex = (text: string) => hexToBytes(text.replaceAll(" ", ""));

test.each<[string, DescMessage, string, number]>([
  ["an empty message", BlocksResponseSchema, "", 0],
  ["nested messages", MintConfigTxSchema, "0a08 1200 1204 1202 1001", 5],
  ["a byte string, whatever it contains", MintConfigTxSchema, "0a06 1a04 1200 1200", 2],
  [
    "unknown fields of each wire type",
    BlocksResponseSchema,
    "78ff01 790000000000000000 7a020a00 7d00000000",
    4,
  ],
  ["unknown fields in a nested message", BlocksResponseSchema, "0a04 7800 7800", 3],
  ["groups, whose fields are all unknown", BlocksResponseSchema, "7b 0801 73 0a020a00 74 7c 0a020a00", 8],
  ["packed varints", GetBlocksDataRequestSchema, "0a05 01 ff01 ff01", 4],
  ["packed fixed-size numbers", GetOutputsRequestSchema, `0a10 ${"ff".repeat(16)}`, 3],
  ["unpacked numbers", GetBlocksDataRequestSchema, "08ff01 08ff01", 2],
  ["map entries", LastBlockInfoResponseSchema, "1a06 0801 1002 7800", 4],
  ["padded tags and lengths", BlocksResponseSchema, "8a8000 828000 1001", 2],
])("counts %s", (_name, schema, bytes, count) => {
  expect(countFields(schema, hex(bytes))).toBe(count);
});

describe("each remaining byte counts as a field", () => {
  const rest = `7a64 ${"00".repeat(100)}`;

  test.each<[string, DescMessage, string]>([
    ["a message with the wrong wire type", BlocksResponseSchema, "0800"],
    ["a number with the wrong wire type", LastBlockInfoResponseSchema, "0a00"],
    ["a map key with the wrong wire type", LastBlockInfoResponseSchema, "1a02 0a00"],
    ["a length that overruns its message", BlocksResponseSchema, "0a02 0a02 0a00"],
    ["a number that overruns its message", BlocksResponseSchema, "0a02 1080 00"],
    ["a packed number that overruns its field", GetBlocksDataRequestSchema, "0a01 80 00"],
    ["a group that outlasts its message", BlocksResponseSchema, "0a01 7b"],
    ["the end of a group that has no start", BlocksResponseSchema, "7c 7b"],
    ["field number 0", BlocksResponseSchema, "0000"],
    ["a tag above 32 bits", BlocksResponseSchema, "f880808010 00"],
    ["an invalid wire type", BlocksResponseSchema, "7e 00000000"],
    ["a varint of 11 bytes", BlocksResponseSchema, `78 ${"80".repeat(10)}00`],
  ])("after %s", (_name, schema, start) => {
    expect(countFields(schema, hex(start + rest))).toBeGreaterThan(100);
  });

  test("below the depth at which decoders fail", () => {
    const nest = (depth: number): Uint8Array =>
      depth === 0
        ? hex(rest)
        : new BinaryWriter()
            .uint32(0x1a)
            .bytes(nest(depth - 1))
            .finish();
    expect(countFields(Ed25519SignerSetSchema, nest(100))).toBe(101);
    expect(countFields(Ed25519SignerSetSchema, nest(102))).toBeGreaterThan(200);
  });

  test("but a malformed message that is within the limit is left to the decoder", () => {
    expect(isWithin(BlocksResponseSchema, hex(`${rest} 0a05`), 10)).toBe(true);
  });
});

test("the runtime's decoder never creates more list items and messages than were counted", async () => {
  const countObjects = (value: unknown): number => {
    if (typeof value !== "object" || value === null || value instanceof Uint8Array) return 0;
    return Object.values(value).reduce<number>(
      (sum, member) => sum + countObjects(member),
      Array.isArray(value) ? 0 : 1,
    );
  };
  const byte = fc.constantFrom(
    0,
    0,
    0,
    2,
    2,
    4,
    6,
    0x08,
    0x0a,
    0x10,
    0x12,
    0x18,
    0x1a,
    0x1a,
    0x1b,
    0x7a,
    0x7b,
    0x7c,
  );
  await fc.assert(
    fc.property(fc.array(byte, { maxLength: 16 }), (values) => {
      const bytes = Uint8Array.from(values);
      let objects = 0;
      try {
        objects = countObjects(fromBinary(Ed25519SignerSetSchema, bytes)) - 1;
      } catch {
        // Most of these messages are malformed.
      }
      return objects === 0 || !isWithin(Ed25519SignerSetSchema, bytes, objects - 1);
    }),
    { numRuns: 5_000 },
  );
});

test("a longer message may have more fields, up to the limit's size", () => {
  const check = (fields: number, padding: number) => () => {
    const writer = new BinaryWriter().raw(hex("0a00".repeat(fields - 1)));
    const bytes = writer.uint32(0x7a).bytes(new Uint8Array(padding)).finish();
    checkFieldCount(BlocksResponseSchema, bytes, { maxBytes: 1000, baseFields: 10, bytesPerField: 100 });
  };
  expect(check(15, 500)).not.toThrow();
  expect(check(16, 500)).toThrow("BlocksResponse: has more than 15 fields, which is the limit for 533 bytes");
  expect(check(20, 5000)).not.toThrow();
  expect(check(21, 5000)).toThrow("more than 20 fields");
});
