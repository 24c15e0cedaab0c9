import { type Codec, decodeWhole } from "./codec.ts";

/**
 * Returns a codec with the same encoding as `inner` but a different in-memory type. `read` and `write` convert between
 * the two types and must accept every value.
 */
export function mapped<Inner, T>(
  inner: Codec<Inner>,
  read: (value: Inner) => T,
  write: (value: T) => Inner,
): Codec<T> {
  const codec: Codec<T> = {
    name: inner.name,
    encode: (value, order) => inner.encode(write(value), order),
    decode: (bytes, options) => decodeWhole(codec, bytes, options),
    defaultValue: () => read(inner.defaultValue()),
    write: (writer, value, order) => inner.write(writer, write(value), order),
    merge: (reader, end, current, state) => read(inner.merge(reader, end, write(current), state)),
  };
  return codec;
}
