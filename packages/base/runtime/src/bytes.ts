/**
 * Returns whether a value is a `Uint8Array` or a Node.js `Buffer` from any realm. Use it instead of `instanceof` for values
 * that the platform or the caller created. Test environments such as jsdom replace the global `Uint8Array`, and the
 * results of Node.js's functions are not instances of the replacement.
 */
export function isBytes(value: unknown): value is Uint8Array {
  return (
    value instanceof Uint8Array ||
    (ArrayBuffer.isView(value) && Reflect.get(value, Symbol.toStringTag) === "Uint8Array")
  );
}

/** Returns the bytes as a plain `Uint8Array` of this realm, which every library accepts. It shares their memory. */
export function toPlainBytes(bytes: Uint8Array): Uint8Array {
  // A view of a short array would force the engine to allocate a buffer for it.
  if (bytes?.constructor === Uint8Array) return bytes;
  // A JavaScript caller's string must still be rejected later, instead of becoming an empty array.
  if (!isBytes(bytes)) return bytes;
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
