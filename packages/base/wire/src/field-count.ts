/**
 * Counts the fields of an encoded protobuf message without allocating them. The count is an upper bound for every decoder.
 * Decoders disagree about malformed input: the runtime's ignores the wire type of a known field, and reads past the end of a
 * nested message. From the first irregular field on, each remaining byte therefore counts as a field.
 */
import { type DescField, type DescMessage, ScalarType } from "@bufbuild/protobuf";
import { WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "./error.ts";
import { countAllowedFields, type MessageLimit } from "./message-limits.ts";

/** The depth at which all decoders fail. */
const MAX_DEPTH = 101;

interface FieldLayout {
  /** The wire type of one value. */
  readonly wireType: WireType;
  readonly isList?: boolean;
  /** Returns the fields of a nested message or map entry. It is lazy, because messages can be recursive. */
  readonly nested?: () => Layout;
}

/** A message's known fields, indexed by number. */
type Layout = readonly (FieldLayout | undefined)[];

const layouts = new WeakMap<DescMessage, Layout>();

/**
 * Checks the number of fields in a message, including nested and unknown fields, the contents of groups, and packed values.
 * A message that passes can still be malformed.
 *
 * @throws WireError `Limit`
 */
export function checkFieldCount(schema: DescMessage, bytes: Uint8Array, limit: MessageLimit): void {
  const allowed = countAllowedFields(bytes.length, limit);
  // Every field takes at least one byte, so ordinary messages need no count.
  if (bytes.length <= allowed) return;
  const counter = new FieldCounter(bytes, allowed);
  if (counter.visit(findLayout(schema), bytes.length, 0)) return;
  const isExceeded = counter.count > allowed;
  if (!isExceeded && counter.count + bytes.length - counter.fieldStart <= allowed) return;
  const problem = isExceeded ? "has" : "is malformed, and may have";
  throw new WireError(
    "Limit",
    `${problem} more than ${allowed} fields, which is the limit for ${bytes.length} bytes`,
    schema.name,
  );
}

class FieldCounter {
  count = 0;
  /** The offset of the last field that was visited. */
  fieldStart = 0;
  readonly #bytes: Uint8Array;
  readonly #allowed: number;
  #at = 0;

  constructor(bytes: Uint8Array, allowed: number) {
    this.#bytes = bytes;
    this.#allowed = allowed;
  }

  /** Counts the fields up to `end`. Returns false at the first irregular field, or once the count exceeds the limit. */
  visit(layout: Layout, end: number, depth: number): boolean {
    // The fields in a group are unknown, whatever their numbers are.
    let groups = 0;
    while (this.#at < end) {
      this.fieldStart = this.#at;
      if (++this.count > this.#allowed) return false;
      const tag = this.#readVarint();
      if (tag < 8 || tag > 0xffffffff) return false;
      const wireType = tag & 7;
      const known = groups === 0 ? layout[tag >>> 3] : undefined;
      const isPacked = known?.isList === true && wireType === WireType.LengthDelimited;
      if (known !== undefined && wireType !== known.wireType && !isPacked) return false;

      if (wireType === WireType.LengthDelimited) {
        const length = this.#readVarint();
        const fieldEnd = this.#at + length;
        if (fieldEnd > end) return false;
        if (known?.nested !== undefined) {
          if (depth === MAX_DEPTH || !this.visit(known.nested(), fieldEnd, depth + 1)) return false;
        } else if (known !== undefined && known.wireType !== wireType) {
          if (!this.#visitPacked(known.wireType, fieldEnd)) return false;
        }
        this.#at = fieldEnd;
      } else if (wireType === WireType.StartGroup) groups++;
      else if (wireType === WireType.EndGroup) groups--;
      else if (!this.#skipNumber(wireType)) return false;
      if (groups < 0) return false;
    }
    return this.#at === end && groups === 0;
  }

  #visitPacked(wireType: WireType, end: number): boolean {
    while (this.#at < end) if (++this.count > this.#allowed || !this.#skipNumber(wireType)) return false;
    return this.#at === end;
  }

  #skipNumber(wireType: WireType): boolean {
    if (wireType === WireType.Varint) return this.#readVarint() !== Infinity;
    this.#at += wireType === WireType.Bit64 ? 8 : 4;
    return wireType === WireType.Bit64 || wireType === WireType.Bit32;
  }

  /** Returns the next varint, which is approximate above 2^53, or infinity if it is truncated or too long. */
  #readVarint(): number {
    let value = 0;
    for (let scale = 1; scale < 2 ** 70; scale *= 128) {
      const byte = this.#bytes[this.#at++];
      if (byte === undefined) break;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    return Infinity;
  }
}

function findLayout(schema: DescMessage): Layout {
  const known = layouts.get(schema);
  if (known !== undefined) return known;
  const layout: FieldLayout[] = [];
  for (const field of schema.fields) layout[field.number] = describeField(field);
  layouts.set(schema, layout);
  return layout;
}

function describeField(field: DescField): FieldLayout {
  const { message, scalar } = field;
  const value: FieldLayout =
    message === undefined
      ? { wireType: findWireType(scalar), isList: field.fieldKind === "list" }
      : { wireType: WireType.LengthDelimited, nested: () => findLayout(message) };
  if (field.fieldKind !== "map") return value;
  const entry = [undefined, { wireType: findWireType(field.mapKey) }, value];
  return { wireType: WireType.LengthDelimited, nested: () => entry };
}

/** Returns the wire type of a scalar, or of an enum if `scalar` is undefined. */
function findWireType(scalar: ScalarType | undefined): WireType {
  switch (scalar) {
    case ScalarType.STRING:
    case ScalarType.BYTES:
      return WireType.LengthDelimited;
    case ScalarType.DOUBLE:
    case ScalarType.FIXED64:
    case ScalarType.SFIXED64:
      return WireType.Bit64;
    case ScalarType.FLOAT:
    case ScalarType.FIXED32:
    case ScalarType.SFIXED32:
      return WireType.Bit32;
    default:
      return WireType.Varint;
  }
}
