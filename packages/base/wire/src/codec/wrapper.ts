import { WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "../error.ts";
import { type Codec, decodeWhole } from "./codec.ts";
import { expectWireType, readBytes, readTag, skipField } from "./reading.ts";
import { LedgerWriter } from "./writer.ts";

/** Defines how the content of a byte wrapper message is converted to and from a value. */
export interface WrapperRule<T> {
  /** The required length in bytes, or undefined if any length is allowed. */
  readonly length: number | undefined;
  readonly initial: () => T;
  /** Returns the value's bytes, which must not be modified until `encode` returns. */
  readonly toBytes: (value: T) => Uint8Array;
  /** Parses the bytes. If it throws, the error's message becomes the reason of the `WireError`. */
  readonly fromBytes: (bytes: Uint8Array) => T;
}

/**
 * Creates a codec for a message that has a single byte string at field 1, always written at its full length. A missing
 * field decodes to the default value. Decoding fails if the length is wrong or `fromBytes` throws (01 section 2.11.1).
 */
export function wrapper<T>(name: string, rule: WrapperRule<T>): Codec<T> {
  const codec: Codec<T> = {
    name,
    encode(value, order = "store") {
      const writer = new LedgerWriter();
      codec.write(writer, value, order);
      return writer.finish();
    },
    decode: (bytes, options) => decodeWhole(codec, bytes, options),
    defaultValue: rule.initial,
    write(writer, value, order) {
      const bytes = rule.toBytes(value);
      if (bytes.length > 0 || order === "store") writer.tag(1, WireType.LengthDelimited).bytes(bytes);
    },
    merge(reader, end, current, state) {
      let value = current;
      while (reader.pos < end) {
        const [tag, wireType] = readTag(reader);
        if (tag !== 1) {
          skipField(reader, tag, wireType, state.limits.maxDepth - state.depth);
          continue;
        }
        expectWireType(wireType, WireType.LengthDelimited);
        const bytes = readBytes(reader);
        if (rule.length !== undefined && bytes.length !== rule.length) {
          throw new WireError("Length", `expected ${rule.length} bytes, got ${bytes.length}`);
        }
        try {
          value = rule.fromBytes(bytes);
        } catch (cause) {
          throw new WireError("Content", cause instanceof Error ? cause.message : "is invalid", "", cause);
        }
      }
      if (reader.pos !== end) throw new WireError("Malformed", "a field extends past the end of its message");
      return value;
    },
  };
  return codec;
}

/**
 * Creates a wrapper codec for opaque fixed-length bytes, which default to zeros. The default is a single shared array
 * and must not be modified. Sharing is worthwhile because decoding initializes every field with the default and then
 * almost always overwrites the field.
 */
export function fixedBytes(name: string, length: number): Codec<Uint8Array> {
  const zeros = new Uint8Array(length);
  return wrapper<Uint8Array>(name, {
    length,
    initial: () => zeros,
    toBytes: (value) => value,
    fromBytes: (bytes) => bytes,
  });
}
