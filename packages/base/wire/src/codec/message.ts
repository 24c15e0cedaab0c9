import { locate, WireError } from "../error.ts";
import { type Codec, decodeWhole, type FieldOrder } from "./codec.ts";
import type { Field } from "./field.ts";
import { readTag, skipField } from "./reading.ts";
import { LedgerWriter } from "./writer.ts";

/** The fields of a message in declaration order, keyed by property name. */
export type FieldsOf<T> = { readonly [Key in keyof T]-?: Field<T[Key]> };

/** Creates a codec for a message from the tags, types and presence rules of its fields. */
export function message<T extends object>(name: string, fields: FieldsOf<T>): Codec<T> {
  const declared = Object.entries(fields) as [keyof T & string, Field<T[keyof T & string]>][];
  const byTag = new Map(
    declared.flatMap(([key, field]) => field.tags.map((tag) => [tag, { key, field }] as const)),
  );
  const lowestTag = (field: Field<T[keyof T & string]>) => Math.min(...field.tags);
  const orders: Record<FieldOrder, typeof declared> = {
    store: [...declared].sort(([, a], [, b]) => lowestTag(a) - lowestTag(b)),
    wire: [
      ...declared.filter(([, field]) => !field.isOneof),
      ...declared.filter(([, field]) => field.isOneof),
    ],
  };

  const codec: Codec<T> = {
    name,
    encode(value, order = "store") {
      const writer = new LedgerWriter();
      codec.write(writer, value, order);
      return writer.finish();
    },
    decode(bytes, options) {
      return decodeWhole(codec, bytes, options);
    },
    defaultValue() {
      // Decoding calls this for every message, so avoid allocating entry arrays.
      const value: Partial<T> = {};
      for (const [key, field] of declared) value[key] = field.initial();
      return value as T;
    },
    write(writer, value, order) {
      for (const [key, field] of orders[order]) field.write(writer, value[key], order);
    },
    merge(reader, end, current, state) {
      while (reader.pos < end) {
        const [tag, wireType] = readTag(reader);
        const known = byTag.get(tag);
        if (known === undefined) {
          skipField(reader, tag, wireType, state.limits.maxDepth - state.depth);
          continue;
        }
        try {
          current[known.key] = known.field.read(reader, tag, wireType, current[known.key], state);
        } catch (cause) {
          throw locate(cause, known.key);
        }
      }
      if (reader.pos !== end) throw new WireError("Malformed", "a field extends past the end of its message");
      return current;
    },
  };
  return codec;
}
