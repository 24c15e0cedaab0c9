import { constantField } from "./constant.ts";
import { messageField } from "./message.ts";
import { nestedStringField } from "./nested-string.ts";
import { oneofField } from "./oneof.ts";
import { packed, repeatedDelimited, repeatedMessages } from "./repeated.ts";
import {
  boolKind,
  bytesKind,
  bytesViewKind,
  fixed32Kind,
  fixed64Kind,
  scalarField,
  stringKind,
  uint32Kind,
  uint64Kind,
} from "./scalar.ts";
import { unionField } from "./union.ts";

/** The field constructors. */
export const f = {
  uint32: scalarField(uint32Kind),
  uint64: scalarField(uint64Kind),
  fixed32: scalarField(fixed32Kind),
  fixed64: scalarField(fixed64Kind),
  bool: scalarField(boolKind),
  string: scalarField(stringKind),
  bytes: scalarField(bytesKind),
  /** Like `bytes`, but decodes to a view of the input instead of a copy. Use it for short-lived bulk data. */
  bytesView: scalarField(bytesViewKind),
  message: messageField,
  repeated: repeatedMessages,
  repeatedBytes: repeatedDelimited(bytesKind),
  /** Like `repeatedBytes`, but decodes to views of the input. */
  repeatedBytesViews: repeatedDelimited(bytesViewKind),
  repeatedStrings: repeatedDelimited(stringKind),
  packedUint32: packed(uint32Kind),
  packedUint64: packed(uint64Kind),
  packedFixed64: packed(fixed64Kind),
  oneof: oneofField,
  union: unionField,
  nestedString: nestedStringField,
  constant: constantField,
} as const;
