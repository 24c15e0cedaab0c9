import type { Document } from "@mobilecoin-ts/documents";

/**
 * The limits on the number and total size of cached values per key. They leave room for the ids and quorum sets of two
 * dozen nodes, or for two full ballots.
 */
const MAX_VALUES = 64;
const MAX_BYTES = 64 * 1024;

/** A decoded value and its encoding. */
interface ReadValue {
  readonly encoding: Uint8Array;
  readonly value: Document;
}

/**
 * A cache of map values that recur across documents. Each encoding is decoded once and yields the same object
 * afterwards, and each object is encoded once.
 */
export class RepeatedValues {
  readonly #depth: number;
  readonly #byName: ReadonlyMap<string, ReadValue[]>;
  readonly #written = new WeakMap<object, Uint8Array>();

  /**
   * @param depth The number of containers that enclose the recurring values.
   * @param names The map keys of the recurring values.
   */
  constructor(depth: number, names: readonly string[]) {
    this.#depth = depth;
    this.#byName = new Map(names.map((name) => [name, []]));
  }

  /**
   * Returns the cached value whose encoding appears at `start`. CBOR values are self-delimiting, so at most one can
   * match.
   */
  find(name: string, depth: number, bytes: Uint8Array, start: number): ReadValue | undefined {
    return this.#known(name, depth)?.findLast(({ encoding }) => matchesAt(encoding, bytes, start));
  }

  /** Caches a value that was decoded from the bytes between `start` and `end`, if its key and depth are tracked. */
  add(name: string, depth: number, value: Document, bytes: Uint8Array, start: number, end: number): void {
    const known = this.#known(name, depth);
    if (known === undefined || end - start > MAX_BYTES) return;
    known.push({ encoding: bytes.slice(start, end), value });
    let length = 0;
    for (const { encoding } of known) length += encoding.length;
    while (known.length > MAX_VALUES || length > MAX_BYTES) length -= known.shift()!.encoding.length;
  }

  /**
   * Returns the encoding of a map value, calling `encode` only the first time. The value must not be mutated
   * afterwards.
   *
   * @returns undefined if the value is not a map or its key is not tracked.
   */
  encodingOf(name: string, value: Document, encode: (value: Document) => Uint8Array): Uint8Array | undefined {
    if (!(value instanceof Map) || !this.#byName.has(name)) return undefined;
    let encoding = this.#written.get(value);
    if (encoding === undefined) {
      encoding = encode(value);
      this.#written.set(value, encoding);
    }
    return encoding;
  }

  #known(name: string, depth: number): ReadValue[] | undefined {
    return depth === this.#depth ? this.#byName.get(name) : undefined;
  }
}

function matchesAt(part: Uint8Array, bytes: Uint8Array, start: number): boolean {
  if (start + part.length > bytes.length) return false;
  for (let i = 0; i < part.length; i++) if (part[i] !== bytes[start + i]) return false;
  return true;
}
