import { WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "../../error.ts";
import { type Codec, type CodecReference, type DecodeState, type FieldOrder, resolve } from "../codec.ts";
import type { Field } from "../field.ts";
import { expectWireType, type LedgerReader, readEnd } from "../reading.ts";
import type { LedgerWriter } from "../writer.ts";

/** Declares a nested message field. It is always written, unless it is optional and absent. */
export function messageField<T>(tag: number, reference: CodecReference<T>): Field<T>;
export function messageField<T>(
  tag: number,
  reference: CodecReference<T>,
  rule: { readonly optional: true },
): Field<T | undefined>;
export function messageField<T>(
  tag: number,
  reference: CodecReference<T>,
  rule?: { readonly optional: true },
): Field<T> | Field<T | undefined> {
  const required: Field<T> = {
    tags: [tag],
    isOneof: false,
    initial: () => resolve(reference).defaultValue(),
    write: (writer, value, order) => writeMessage(writer, tag, resolve(reference), value, order),
    read: (reader, _tag, wireType, current, state) =>
      readMessage(reader, wireType, resolve(reference), current, state),
  };
  if (rule === undefined) return required;
  const optional: Field<T | undefined> = {
    tags: [tag],
    isOneof: false,
    initial: () => undefined,
    write: (writer, value, order) => {
      if (value !== undefined) required.write(writer, value, order);
    },
    read: (reader, _tag, wireType, current, state) =>
      readMessage(reader, wireType, resolve(reference), current, state),
  };
  return optional;
}

/**
 * Reads a nested message.
 * @param current The value to merge into, or undefined to start from the default.
 */
export function readMessage<T>(
  reader: LedgerReader,
  wireType: WireType,
  codec: Codec<T>,
  current: T | undefined,
  state: DecodeState,
): T {
  expectWireType(wireType, WireType.LengthDelimited);
  state.depth += 1;
  if (state.depth > state.limits.maxDepth) {
    throw new WireError("Limit", `message nesting exceeds the maximum depth of ${state.limits.maxDepth}`);
  }
  state.messages += 1;
  if (state.messages > state.limits.maxMessages) {
    throw new WireError("Limit", `contains more than ${state.limits.maxMessages} messages`);
  }
  const start = current === undefined || state.form === "wire" ? codec.defaultValue() : current;
  const read = codec.merge(reader, readEnd(reader), start, state);
  state.depth -= 1;
  return read;
}

export function writeMessage<T>(
  writer: LedgerWriter,
  tag: number,
  codec: Codec<T>,
  value: T,
  order: FieldOrder,
): void {
  writer.tag(tag, WireType.LengthDelimited).fork();
  codec.write(writer, value, order);
  writer.join();
}
