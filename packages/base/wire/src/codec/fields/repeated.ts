import { WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "../../error.ts";
import { type CodecReference, type DecodeState, resolve } from "../codec.ts";
import type { Field } from "../field.ts";
import { expectWireType, readEnd } from "../reading.ts";
import { readMessage, writeMessage } from "./message.ts";
import type { ScalarKind } from "./scalar.ts";

/** Declares a repeated message field. Each element has its own tag. */
export function repeatedMessages<T>(tag: number, reference: CodecReference<T>): Field<readonly T[]> {
  return {
    tags: [tag],
    isOneof: false,
    initial: () => [],
    write: (writer, values, order) => {
      for (const value of values) writeMessage(writer, tag, resolve(reference), value, order);
    },
    read: (reader, _tag, wireType, current, state) =>
      extended(current, readMessage(reader, wireType, resolve(reference), undefined, state), state),
  };
}

/** Declares a repeated bytes or string field. Each element has its own tag. */
export function repeatedDelimited<T>(kind: ScalarKind<T>): (tag: number) => Field<readonly T[]> {
  return (tag) => ({
    tags: [tag],
    isOneof: false,
    initial: () => [],
    write: (writer, values) => {
      for (const value of values) kind.write(writer.tag(tag, kind.wireType), value);
    },
    read: (reader, _tag, wireType, current, state) => {
      expectWireType(wireType, kind.wireType);
      return extended(current, kind.read(reader), state);
    },
  });
}

/** Declares a repeated numeric field. It is packed in store form and unpacked in wire form. Decoding accepts both. */
export function packed<T>(kind: ScalarKind<T>): (tag: number) => Field<readonly T[]> {
  return (tag) => ({
    tags: [tag],
    isOneof: false,
    initial: () => [],
    write: (writer, values, order) => {
      if (order === "wire") {
        for (const value of values) kind.write(writer.tag(tag, kind.wireType), value);
        return;
      }
      if (values.length === 0) return;
      writer.tag(tag, WireType.LengthDelimited).fork();
      for (const value of values) kind.write(writer, value);
      writer.join();
    },
    read: (reader, _tag, wireType, current, state) => {
      if (wireType !== WireType.LengthDelimited) {
        expectWireType(wireType, kind.wireType);
        return extended(current, kind.read(reader), state);
      }
      const end = readEnd(reader);
      let list = current;
      while (reader.pos < end) list = extended(list, kind.read(reader), state);
      if (reader.pos !== end)
        throw new WireError("Malformed", "a packed field ends in the middle of a value");
      return list;
    },
  });
}

function extended<T>(list: readonly T[], element: T, state: DecodeState): readonly T[] {
  if (list.length >= state.limits.maxElements) {
    throw new WireError("Limit", `has more than ${state.limits.maxElements} elements`);
  }
  // `initial` created this array for this decode call, so it is safe to extend in place.
  (list as T[]).push(element);
  return list;
}
