import { WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "../error.ts";
import { type Codec, decodeWhole } from "./codec.ts";
import { expectWireType, readBytes, readTag, skipField } from "./reading.ts";
import { LedgerWriter } from "./writer.ts";

/** How the content of a byte-wrapper message becomes a value. */
export interface WrapperRule<T> {
  /** Every content has this many bytes; undefined where the length is free. */
  readonly length: number | undefined;
  readonly initial: () => T;
  /** What it gives may be read as late as the end of `encode`, and must not be written to before. */
  readonly toBytes: (value: T) => Uint8Array;
  /** May throw any error; its message becomes the reason. */
  readonly fromBytes: (bytes: Uint8Array) => T;
}

/**
 * A message of one byte string at field 1, always written at its length. An absent field decodes to the default, any
 * other length or a refused content fails (01 section 2.11.1).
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
          throw new WireError("Length", `has ${bytes.length} bytes, needs ${rule.length}`);
        }
        try {
          value = rule.fromBytes(bytes);
        } catch (cause) {
          throw new WireError("Content", cause instanceof Error ? cause.message : "is refused", "", cause);
        }
      }
      if (reader.pos !== end) throw new WireError("Malformed", "a field leads beyond the end of its message");
      return value;
    },
  };
  return codec;
}

/**
 * A wrapper of opaque bytes of one length; absent, they are zero. The zeros are one array for all that are absent, not
 * to be written to: decoding begins every field with them, and nearly always replaces them.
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
