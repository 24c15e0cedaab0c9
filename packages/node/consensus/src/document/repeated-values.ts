import type { Document } from "@mobilecoin-ts/documents";

/** The maximum number of cached values per group. */
const MAX_VALUES = 64;

/** A group of map values that share one cache. */
export interface RepeatedGroup {
  /** The map keys of the values. */
  readonly names: readonly string[];
  /** The possible numbers of containers that enclose the values. */
  readonly depths: readonly number[];
  /** The maximum total size of the cached encodings. */
  readonly maxBytes: number;
}

/** A decoded value and its encoding. */
interface ReadValue {
  readonly encoding: Uint8Array;
  readonly value: Document;
  /** The depth at which it was decoded. At a greater depth, it could exceed the nesting limit. */
  readonly depth: number;
}

interface GroupCache extends RepeatedGroup {
  readonly known: ReadValue[];
}

/**
 * A cache of map values that recur across documents. Each encoding is decoded once and yields the same object
 * afterwards, and each object is encoded once.
 */
export class RepeatedValues {
  readonly #byName = new Map<string, GroupCache>();
  readonly #written = new WeakMap<object, Uint8Array>();

  constructor(groups: readonly RepeatedGroup[]) {
    for (const group of groups) {
      const cache = { ...group, known: [] };
      for (const name of group.names) this.#byName.set(name, cache);
    }
  }

  /** Returns the cached value whose encoding appears at `start`. CBOR values are self-delimiting. */
  find(name: string, depth: number, bytes: Uint8Array, start: number): ReadValue | undefined {
    return this.#findCache(name, depth)?.known.findLast(
      (known) => depth <= known.depth && matchesAt(known.encoding, bytes, start),
    );
  }

  /** Caches a value that was decoded from the bytes between `start` and `end`, if its key and depth are tracked. */
  add(name: string, depth: number, value: Document, bytes: Uint8Array, start: number, end: number): void {
    const cache = this.#findCache(name, depth);
    if (cache === undefined || end - start > cache.maxBytes) return;
    const { known, maxBytes } = cache;
    known.push({ encoding: bytes.slice(start, end), value, depth });
    let length = 0;
    for (const { encoding } of known) length += encoding.length;
    while (known.length > MAX_VALUES || length > maxBytes) length -= known.shift()!.encoding.length;
  }

  /**
   * Returns the encoding of a map value, calling `encode` only the first time. The value must not be mutated
   * afterwards.
   *
   * @returns undefined if the value is not a container or its key is not tracked.
   */
  encodingOf(name: string, value: Document, encode: (value: Document) => Uint8Array): Uint8Array | undefined {
    if (!(value instanceof Map || Array.isArray(value)) || !this.#byName.has(name)) return undefined;
    let encoding = this.#written.get(value);
    if (encoding === undefined) {
      encoding = encode(value);
      this.#written.set(value, encoding);
    }
    return encoding;
  }

  #findCache(name: string, depth: number): GroupCache | undefined {
    const cache = this.#byName.get(name);
    return cache?.depths.includes(depth) === true ? cache : undefined;
  }
}

function matchesAt(part: Uint8Array, bytes: Uint8Array, start: number): boolean {
  const last = part.length - 1;
  if (part[0] !== bytes[start] || part[last] !== bytes[start + last]) return false;
  // Lists of values are tens of kilobytes long, so compare four bytes at a time.
  const expected = new DataView(part.buffer, part.byteOffset, part.length);
  const actual = new DataView(bytes.buffer, bytes.byteOffset + start, part.length);
  const { length } = part;
  let at = 0;
  for (; at + 4 <= length; at += 4)
    if (expected.getInt32(at, true) !== actual.getInt32(at, true)) return false;
  for (; at < length; at++) if (part[at] !== bytes[start + at]) return false;
  return true;
}
