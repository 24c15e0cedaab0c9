import type { DescMessage } from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import type { FuzzRandom } from "../../fuzz/random.ts";
import type { Caller } from "./callers.ts";

const MIB = 2 ** 20;
/** The room for the enclosing messages, so that a flood of 4 MiB is within a limit of 4 MiB. */
const HEADROOM = 256;
/** The sizes of a flood: the size limits of responses, and some below and above them. */
const SIZES = [MIB / 8, MIB, 4 * MIB, 4 * MIB, 9 * MIB, 32 * MIB, 64 * MIB];
/** A field number that no message uses, and whose tag has one byte. */
const UNKNOWN = 15;

/** Empty maps, arrays and byte strings, and the start of a byte string that consists of empty chunks. */
const CBOR_FLOODS = [
  { start: 0x9f, value: 0xa0 },
  { start: 0x9f, value: 0x80 },
  { start: 0x9f, value: 0x40 },
  { start: 0x5f, value: 0x40 },
];

/**
 * Returns a response that consists of many cheap fields, at a random depth. Some responses are padded to 4 MiB with one long
 * field, so that they have about as many fields as the limits allow.
 */
export function buildFlood(random: FuzzRandom, { schema, carrier }: Caller): Uint8Array {
  const isPadded = random.once(3);
  const size = isPadded ? random.pick([MIB / 4, MIB / 2, 0.6 * MIB, MIB]) : random.pick(SIZES) - HEADROOM;
  const length = 4 * Math.floor(size / 4);
  const padding = new Uint8Array(isPadded ? 4 * MIB - HEADROOM - length : 0);
  const message =
    schema === "cbor"
      ? floodCbor(random, length, padding)
      : Buffer.concat([floodMessage(random, schema, length), delimit(UNKNOWN, padding)]);
  return carrier === undefined ? message : delimit(carrier, message);
}

function floodCbor(random: FuzzRandom, length: number, padding: Uint8Array): Uint8Array {
  const { start, value } = random.pick(CBOR_FLOODS);
  const head = Buffer.of(start, 0x5a, 0, 0, 0, 0);
  head.writeUInt32BE(padding.length, 2);
  return Buffer.concat([head, padding, Buffer.alloc(length, value), Buffer.of(0xff)]);
}

function floodMessage(random: FuzzRandom, schema: DescMessage, length: number): Uint8Array {
  const nested = schema.fields.filter(({ message }) => message !== undefined);
  const lists = schema.fields.filter(({ fieldKind }) => fieldKind === "list" || fieldKind === "map");
  if (nested.length > 0 && (lists.length === 0 || random.once(2))) {
    const { number, message } = random.pick(nested);
    const contents = floodMessage(random, message!, length);
    // The runtime's decoder ignores the wire type of a known field.
    return delimit(number, contents, random.once(8) ? WireType.Varint : WireType.LengthDelimited);
  }
  const tag = (number: number, wireType: WireType) => (number << 3) | wireType;
  const listed = lists.length === 0 ? UNKNOWN : random.pick(lists).number;
  const repeated = random.pick([
    [tag(listed, WireType.LengthDelimited), 0],
    [tag(listed, WireType.LengthDelimited), 0],
    [tag(listed, WireType.LengthDelimited), 2, tag(UNKNOWN, WireType.Varint), 0],
    [tag(UNKNOWN, WireType.LengthDelimited), 0],
    [tag(UNKNOWN, WireType.StartGroup), tag(UNKNOWN, WireType.EndGroup)],
  ]);
  return Buffer.alloc(length, Buffer.from(repeated));
}

function delimit(number: number, contents: Uint8Array, wireType = WireType.LengthDelimited): Uint8Array {
  return Buffer.concat([new BinaryWriter().tag(number, wireType).uint32(contents.length).finish(), contents]);
}
