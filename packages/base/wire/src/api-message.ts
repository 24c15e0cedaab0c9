import { type DescField, type DescMessage, type MessageShape, ScalarType } from "@bufbuild/protobuf";
import { type ReflectMessage, reflect, type ScalarValue, scalarZeroValue } from "@bufbuild/protobuf/reflect";
import { WireType } from "@bufbuild/protobuf/wire";
import {
  expectWireType,
  LedgerReader,
  readBool,
  readBytesView,
  readEnd,
  readString,
  readTag,
  skipField,
} from "./codec/reading.ts";
import { locate, WireError } from "./error.ts";

/** The maximum message nesting depth that the reference servers accept. */
const MAX_DEPTH = 100;

/** The nesting depth allowed for an unknown field: a group and its contents. */
const UNKNOWN_DEPTH = 2;

/**
 * Decodes a generated message the way the reference servers do (rust-protobuf 2), which is stricter than the runtime's
 * `fromBinary`. It rejects a known field with the wrong wire type and a length that overruns its message. If a singular
 * message field appears twice, the last one wins. Byte strings are views of `bytes`, and unknown fields are dropped.
 *
 * @throws WireError `Malformed`, `WireType`, `Content`, `Limit`
 */
export function decodeApiMessage<Schema extends DescMessage>(
  schema: Schema,
  bytes: Uint8Array,
): MessageShape<Schema> {
  // Use a plain Uint8Array view. If the input is a Node.js Buffer, its byte strings would otherwise be Buffers too.
  const reader = new LedgerReader(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength), true);
  try {
    return readFields(schema, reader, bytes.length, 0).message as MessageShape<Schema>;
  } catch (cause) {
    throw locate(cause, schema.name);
  }
}

function readFields(schema: DescMessage, reader: LedgerReader, end: number, depth: number): ReflectMessage {
  if (depth > MAX_DEPTH)
    throw new WireError("Limit", `message nesting exceeds the maximum depth of ${MAX_DEPTH}`);
  const message = reflect(schema, undefined, false);
  while (reader.pos < end) {
    const [tag, wireType] = readTag(reader);
    const field = message.findNumber(tag);
    if (field === undefined) {
      skipField(reader, tag, wireType, UNKNOWN_DEPTH);
      continue;
    }
    try {
      readField(message, field, reader, wireType, depth);
    } catch (cause) {
      throw locate(cause, field.localName);
    }
  }
  if (reader.pos !== end) throw new WireError("Malformed", "a field extends past the end of its message");
  return message;
}

function readField(
  message: ReflectMessage,
  field: DescField,
  reader: LedgerReader,
  wireType: WireType,
  depth: number,
): void {
  switch (field.fieldKind) {
    case "scalar":
      message.set(field, readScalar(reader, wireType, field.scalar));
      return;
    case "enum":
      message.set(field, readScalar(reader, wireType, ScalarType.INT32));
      return;
    case "message":
      message.set(field, readMessage(field.message, reader, wireType, depth));
      return;
    case "map":
      readMapEntry(message, field, reader, wireType, depth);
      return;
    case "list": {
      const list = message.get(field);
      if (field.listKind === "message") {
        list.add(readMessage(field.message, reader, wireType, depth));
        return;
      }
      const scalar = field.listKind === "enum" ? ScalarType.INT32 : field.scalar;
      if (wireType !== WireType.LengthDelimited || wireTypeOf(scalar) === wireType) {
        list.add(readScalar(reader, wireType, scalar));
        return;
      }
      const end = readEnd(reader);
      while (reader.pos < end) list.add(readScalar(reader, wireTypeOf(scalar), scalar));
      if (reader.pos !== end)
        throw new WireError("Malformed", "a packed field ends in the middle of a value");
    }
  }
}

function readMessage(
  schema: DescMessage,
  reader: LedgerReader,
  wireType: WireType,
  depth: number,
): ReflectMessage {
  expectWireType(wireType, WireType.LengthDelimited);
  return readFields(schema, reader, readEnd(reader), depth + 1);
}

function readMapEntry(
  message: ReflectMessage,
  field: DescField & { fieldKind: "map" },
  reader: LedgerReader,
  wireType: WireType,
  depth: number,
): void {
  expectWireType(wireType, WireType.LengthDelimited);
  const end = readEnd(reader);
  const scalar = field.scalar ?? ScalarType.INT32;
  let key = scalarZeroValue(field.mapKey, false);
  let value: ReflectMessage | ScalarValue =
    field.mapKind === "message" ? reflect(field.message, undefined, false) : scalarZeroValue(scalar, false);
  while (reader.pos < end) {
    const [tag, innerType] = readTag(reader);
    if (tag === 1) key = readScalar(reader, innerType, field.mapKey) as typeof key;
    else if (tag !== 2) skipField(reader, tag, innerType, UNKNOWN_DEPTH);
    else if (field.mapKind === "message") value = readMessage(field.message, reader, innerType, depth);
    else value = readScalar(reader, innerType, scalar);
  }
  if (reader.pos !== end) throw new WireError("Malformed", "a field extends past the end of its map entry");
  message.get(field).set(key, value);
}

const LENGTH_DELIMITED: readonly ScalarType[] = [ScalarType.STRING, ScalarType.BYTES];
const FOUR_BYTES: readonly ScalarType[] = [ScalarType.FLOAT, ScalarType.FIXED32, ScalarType.SFIXED32];
const EIGHT_BYTES: readonly ScalarType[] = [ScalarType.DOUBLE, ScalarType.FIXED64, ScalarType.SFIXED64];

function wireTypeOf(scalar: ScalarType): WireType {
  if (LENGTH_DELIMITED.includes(scalar)) return WireType.LengthDelimited;
  if (FOUR_BYTES.includes(scalar)) return WireType.Bit32;
  return EIGHT_BYTES.includes(scalar) ? WireType.Bit64 : WireType.Varint;
}

function readScalar(reader: LedgerReader, wireType: WireType, scalar: ScalarType): ScalarValue {
  expectWireType(wireType, wireTypeOf(scalar));
  switch (scalar) {
    case ScalarType.STRING:
      return readString(reader);
    case ScalarType.BYTES:
      return readBytesView(reader);
    case ScalarType.BOOL:
      return readBool(reader);
    case ScalarType.INT32:
      return reader.int32();
    case ScalarType.UINT32:
      return reader.uint32();
    case ScalarType.SINT32:
      return reader.sint32();
    case ScalarType.INT64:
      return BigInt(reader.int64());
    case ScalarType.UINT64:
      return BigInt(reader.uint64());
    case ScalarType.SINT64:
      return BigInt(reader.sint64());
    case ScalarType.FIXED32:
      return reader.fixed32();
    case ScalarType.SFIXED32:
      return reader.sfixed32();
    case ScalarType.FIXED64:
      return BigInt(reader.fixed64());
    case ScalarType.SFIXED64:
      return BigInt(reader.sfixed64());
    case ScalarType.FLOAT:
      return reader.float();
    case ScalarType.DOUBLE:
      return reader.double();
  }
}
