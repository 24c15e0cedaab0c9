import type { WireType } from "@bufbuild/protobuf/wire";
import type { DecodeState, FieldOrder } from "./codec.ts";
import type { LedgerReader } from "./reading.ts";
import type { LedgerWriter } from "./writer.ts";

/** Defines how one property of a record is encoded in its message. */
export interface Field<T> {
  /** The tags that the field is read from. A oneof has several, and a constant has none. */
  readonly tags: readonly number[];
  readonly isOneof: boolean;
  readonly initial: () => T;
  readonly write: (writer: LedgerWriter, value: T, order: FieldOrder) => void;
  readonly read: (reader: LedgerReader, tag: number, wireType: WireType, current: T, state: DecodeState) => T;
}
