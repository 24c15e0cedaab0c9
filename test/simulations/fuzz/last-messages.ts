import type { DescMessage } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { concat } from "@mobilecoin-ts/crypto";

/**
 * Returns a message with only the last occurrence of each singular message field, at any depth. The reference's servers
 * ignore the earlier ones, whereas the generated code merges them.
 *
 * @throws Error if the bytes are not a valid protobuf message.
 */
export function keepLastMessages(schema: DescMessage, bytes: Uint8Array): Uint8Array {
  const reader = new BinaryReader(bytes);
  let fields: { readonly tag: number; readonly encoding: Uint8Array }[] = [];
  while (reader.pos < reader.len) {
    const start = reader.pos;
    const [tag, wireType] = reader.tag();
    const field = schema.fields.find(({ number }) => number === tag);
    if (field?.message === undefined || wireType !== WireType.LengthDelimited) {
      reader.skip(wireType, tag);
      fields.push({ tag, encoding: bytes.subarray(start, reader.pos) });
      continue;
    }
    if (field.fieldKind === "message") fields = fields.filter((earlier) => earlier.tag !== tag);
    const nested = keepLastMessages(field.message, reader.bytes());
    fields.push({ tag, encoding: new BinaryWriter().tag(tag, wireType).bytes(nested).finish() });
  }
  return concat(...fields.map(({ encoding }) => encoding));
}
