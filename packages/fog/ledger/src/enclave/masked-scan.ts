/**
 * Overwrites `target` with the item at `position` among consecutive items of its length. It reads every item, and changes
 * nothing if there is no such item. The execution does not depend on `position`.
 *
 * @param first The position of the first item. Both positions must be non-negative.
 */
export function selectItem(target: Int32Array, items: Int32Array, first: number, position: number): void {
  const { length } = target;
  for (let start = 0, current = first; start < items.length; start += length, current++) {
    const mask = ((current ^ position) - 1) >> 31;
    for (let i = 0; i < length; i++) target[i] = (target[i]! & ~mask) | (items[start + i]! & mask);
  }
}

/** Returns a view of `length` bytes as words. The bytes must be aligned to a word. */
export function viewWords(bytes: Uint8Array, start: number, length: number): Int32Array {
  return new Int32Array(bytes.buffer, bytes.byteOffset + start, length / Int32Array.BYTES_PER_ELEMENT);
}
