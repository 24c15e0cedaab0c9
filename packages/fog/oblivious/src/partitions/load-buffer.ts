import type { Entries } from "./batch-router.ts";

/** With these parameters, a full Bloom filter mistakes about one new key in 400 for a repeat. */
export const FILTER_BYTES_PER_KEY = 2;
const FILTER_PROBES = 4;

type Dimensions = Readonly<Record<"capacity" | "keySize" | "valueSize" | "chunkSize", number>>;

/**
 * Collects the public entries of a bulk load into large chunks, so that padding uses little capacity. No key is in a
 * chunk twice, or in two chunks, because a bulk load reveals the partition in which a key repeats.
 */
export class LoadBuffer {
  /** The entries whose keys may have been added before, in order. They must be written after the bulk load. */
  readonly repeats: Entries[] = [];
  readonly #dimensions: Dimensions;
  readonly #filter: Uint8Array;
  readonly #chunk: Entries;
  #count = 0;

  constructor(dimensions: Dimensions) {
    const { capacity, keySize, valueSize, chunkSize } = dimensions;
    this.#dimensions = dimensions;
    this.#filter = new Uint8Array(capacity * FILTER_BYTES_PER_KEY);
    this.#chunk = {
      keys: new Uint8Array(chunkSize * keySize),
      values: new Uint8Array(chunkSize * valueSize),
    };
  }

  /** Adds entries, and yields each chunk that fills up. A chunk is valid until the iteration continues. */
  *add({ keys, values }: Entries): Generator<Entries> {
    const { keySize, valueSize, chunkSize } = this.#dimensions;
    for (let i = 0; i < keys.length / keySize; i++) {
      const key = keys.subarray(i * keySize, (i + 1) * keySize);
      const value = values.subarray(i * valueSize, (i + 1) * valueSize);
      if (!this.#markIfNew(key)) {
        this.repeats.push({ keys: new Uint8Array(key), values: new Uint8Array(value) });
        continue;
      }
      this.#chunk.keys.set(key, this.#count * keySize);
      this.#chunk.values.set(value, this.#count * valueSize);
      this.#count += 1;
      if (this.#count === chunkSize) yield this.takeChunk();
    }
  }

  /** Returns the current chunk and starts an empty one. */
  takeChunk(): Entries {
    const { keySize, valueSize } = this.#dimensions;
    const count = this.#count;
    this.#count = 0;
    return {
      keys: this.#chunk.keys.subarray(0, count * keySize),
      values: this.#chunk.values.subarray(0, count * valueSize),
    };
  }

  /** Adds a key to the filter, and returns true only if it is certainly new. A collision costs only time. */
  #markIfNew(key: Uint8Array): boolean {
    let isNew = false;
    let hash = 1;
    for (let probe = 0; probe < FILTER_PROBES; probe++) {
      for (const byte of key) hash = Math.imul(hash ^ (hash >>> 15) ^ byte, 0x9e3779b1);
      const [at, bit] = [(hash >>> 0) % this.#filter.length, 1 << (2 * probe + (hash >>> 31))];
      isNew ||= (this.#filter[at]! & bit) === 0;
      this.#filter[at]! |= bit;
    }
    return isNew;
  }
}
