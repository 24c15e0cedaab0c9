import { type CodecReference, resolve } from "../codec.ts";
import type { Field } from "../field.ts";
import { readMessage, writeMessage } from "./message.ts";

/** One member of a oneof: its tag, its codec, and a predicate for the values that it encodes. */
export interface OneofMember<T> {
  readonly tag: number;
  readonly codec: CodecReference<T>;
  readonly holds: (value: T) => boolean;
}

/** Declares a oneof of messages. The value is undefined if no member is set. When decoding, the last member wins. */
export function oneofField<T>(members: readonly OneofMember<T>[]): Field<T | undefined> {
  return {
    tags: members.map((member) => member.tag),
    isOneof: true,
    initial: () => undefined,
    write: (writer, value, order) => {
      if (value === undefined) return;
      const member = members.find((candidate) => candidate.holds(value));
      if (member === undefined) throw new TypeError("the value does not match any member of the oneof");
      writeMessage(writer, member.tag, resolve(member.codec), value, order);
    },
    read: (reader, tag, wireType, current, state) => {
      const member = members.find((candidate) => candidate.tag === tag)!;
      const start = current !== undefined && member.holds(current) ? current : undefined;
      return readMessage(reader, wireType, resolve(member.codec), start, state);
    },
  };
}
