import type { Document } from "@mobilecoin-ts/documents";

/** Values that are kept of one name, and the bytes of all of these: what two dozen nodes say of themselves, or two full ballots. */
const MAX_VALUES = 64;
const MAX_BYTES = 64 * 1024;

/** A value with the bytes that it was read from. */
interface ReadValue {
  readonly encoding: Uint8Array;
  readonly value: Document;
}

/**
 * Values of map entries that are the same in one document after another: they are read once, and are the same object then;
 * and as long as they are the same object, they are written once.
 */
export class RepeatedValues {
  readonly #depth: number;
  readonly #byName: ReadonlyMap<string, ReadValue[]>;
  readonly #written = new WeakMap<object, Uint8Array>();

  /**
   * @param depth containers around the values that repeat
   * @param names of their entries
   */
  constructor(depth: number, names: readonly string[]) {
    this.#depth = depth;
    this.#byName = new Map(names.map((name) => [name, []]));
  }

  /** The value that was read before from the bytes that begin here. As a value tells where it ends, there is one at most. */
  find(name: string, depth: number, bytes: Uint8Array, start: number): ReadValue | undefined {
    return this.#known(name, depth)?.findLast(({ encoding }) => standsAt(encoding, bytes, start));
  }

  /** Takes note of a value that was read from `start` to `end`, where it is of those that repeat. */
  add(name: string, depth: number, value: Document, bytes: Uint8Array, start: number, end: number): void {
    const known = this.#known(name, depth);
    if (known === undefined || end - start > MAX_BYTES) return;
    known.push({ encoding: bytes.slice(start, end), value });
    let length = 0;
    for (const { encoding } of known) length += encoding.length;
    while (known.length > MAX_VALUES || length > MAX_BYTES) length -= known.shift()!.encoding.length;
  }

  /**
   * The bytes of an entry's value, made by `encode` the first time; the value must not have changed since.
   *
   * @returns undefined where the value is no map, or its name is not of those that repeat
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

function standsAt(part: Uint8Array, bytes: Uint8Array, start: number): boolean {
  if (start + part.length > bytes.length) return false;
  for (let i = 0; i < part.length; i++) if (part[i] !== bytes[start + i]) return false;
  return true;
}
