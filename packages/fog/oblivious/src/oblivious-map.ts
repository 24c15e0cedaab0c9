import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { ObliviousError } from "./error.ts";
import { OutsideNodes, type OutsideStorage } from "./external-nodes.ts";
import { instantiate, type KernelExports, type NodeKeeper } from "./kernel.ts";

/** The result codes that `lookUp` returns for each key. */
export const LOOK_UP_CODES = { found: 0, notFound: 1, invalidKey: 3 } as const;

const OVERFLOW = 2;
const INVALID_KEY = LOOK_UP_CODES.invalidKey;

/**
 * The bucket size in bytes that performs best in benchmarks. Larger buckets take longer to copy, and smaller ones fill
 * less evenly.
 */
const BUCKET_BYTES = 512;

/** Pairs of [minimum entries per bucket, maximum load factor]. Inserts start to fail at higher loads. */
const LOADS = [
  [8, 0.9],
  [4, 0.85],
  [2, 0.72],
] as const;

/** The node header size, blocks per node and random pool size. These must match src/kernel. */
const NODE_HEAD = 32;
const BLOCKS_A_NODE = 2;
const POOL_BYTES = 16384;

/** An upper bound on the number of random words that one operation consumes. */
const WORDS_AN_OPERATION = 1536;

export interface ObliviousMapOptions {
  /** The number of entries that the map must be able to hold. */
  readonly capacity: number;
  /** The key size in bytes. Must be a multiple of 8. */
  readonly keySize: number;
  /** The value size in bytes. Must be a multiple of 8. */
  readonly valueSize: number;
  /**
   * External storage for nodes beyond `insideBytes`. If omitted, the map must fit in one WebAssembly memory (4 GiB).
   */
  readonly outside?: OutsideStorage;
  /** The number of tree bytes to keep in WebAssembly memory if `outside` is set. Defaults to 256 MiB. */
  readonly insideBytes?: number;
  readonly random?: RandomBytes;
}

/** The results of a lookup, in request order. */
export interface LookUpAnswers {
  /** One of `LOOK_UP_CODES` for each key. */
  readonly codes: Uint8Array;
  /** The concatenated values, one per key. Absent keys get the `missing` value. */
  readonly values: Uint8Array;
}

/**
 * A map with fixed-size keys and values. An observer of its memory accesses cannot tell which key was looked up or
 * whether it was found (06 sections 2.19 and 2.20). `set` does reveal whether the key was already present.
 */
export class ObliviousMap {
  readonly capacity: number;
  readonly #keySize: number;
  readonly #valueSize: number;
  readonly #kernel: KernelExports;
  readonly #random: RandomBytes;
  #entry: number;
  #memory: Uint8Array;
  #broken: unknown;

  /** @throws ObliviousError `Memory`, `Argument` */
  constructor(options: ObliviousMapOptions) {
    const { capacity, keySize, valueSize, outside, random = systemRandom } = options;
    if (keySize % 8 !== 0 || valueSize % 8 !== 0 || keySize < 8 || valueSize < 8 || capacity < 1) {
      throw new ObliviousError(
        "Argument",
        "keySize and valueSize must be positive multiples of 8, and capacity must be at least 1",
      );
    }
    this.capacity = capacity;
    this.#keySize = keySize;
    this.#valueSize = valueSize;
    this.#random = random;
    const entrySize = keySize + valueSize;
    const entriesABucket = Math.min(32, Math.max(2, Math.floor(BUCKET_BYTES / entrySize)));
    const load = LOADS.find(([entries]) => entriesABucket >= entries)?.[1] ?? 0.5;
    const buckets = Math.ceil(capacity / load / entriesABucket / 2) + 1;
    const nodeSize = NODE_HEAD + BLOCKS_A_NODE * entriesABucket * entrySize;
    // Both trees have the same size, and half of their slots are used (src/kernel/oram.ts).
    const levels = 1 + Math.ceil(Math.log2(Math.ceil(buckets / 2)));
    const insideBytes = options.insideBytes ?? 2 ** 28;
    const levelsInside =
      outside === undefined
        ? levels
        : Math.min(levels, Math.max(1, Math.floor(Math.log2(insideBytes / 2 / nodeSize))));
    const keeper: NodeKeeper =
      outside === undefined || levelsInside === levels
        ? NOTHING_OUTSIDE
        : new OutsideNodes({
            storage: outside,
            random,
            nodeSize,
            levels,
            levelsInside,
            memory: () => this.#kernel.memory.buffer,
          });
    this.#kernel = instantiate(keeper);
    this.#entry = 0;
    this.#memory = new Uint8Array(this.#kernel.memory.buffer);
    this.#fillPool();
    if (this.#kernel.makeMap(keySize, valueSize, entriesABucket, buckets, levelsInside) === 0) {
      throw new ObliviousError(
        "Memory",
        `not enough memory for a map of ${capacity} entries; use external storage (the "outside" option)`,
      );
    }
    this.#entry = this.#kernel.entryAddress();
    this.#memory = new Uint8Array(this.#kernel.memory.buffer);
  }

  /** The number of entries in the map. */
  get size(): number {
    return this.#kernel.entryCount();
  }

  /**
   * Looks up the concatenated `keys` and returns their codes and values. The access pattern depends on neither the keys
   * nor the results.
   *
   * @param missing The value to return for an absent key.
   * @throws ObliviousError `Argument`, `Damaged`
   */
  lookUp(keys: Uint8Array, missing: Uint8Array): LookUpAnswers {
    const count = keys.length / this.#keySize;
    if (!Number.isInteger(count))
      throw new ObliviousError("Argument", "the length of keys must be a multiple of the key size");
    this.#requireValue(missing);
    const codes = new Uint8Array(count);
    const values = new Uint8Array(count * this.#valueSize);
    const value = this.#entry + this.#keySize;
    for (let i = 0; i < count; i++) {
      this.#memory.set(keys.subarray(i * this.#keySize, (i + 1) * this.#keySize), this.#entry);
      this.#memory.set(missing, value);
      codes[i] = this.#run(this.#kernel.read);
      values.set(this.#memory.subarray(value, value + this.#valueSize), i * this.#valueSize);
    }
    return { codes, values };
  }

  /** Inserts or overwrites an entry. @throws ObliviousError `Full`, `Argument`, `Damaged` */
  set(key: Uint8Array, value: Uint8Array): void {
    this.#requireKey(key);
    this.#requireValue(value);
    this.#memory.set(key, this.#entry);
    this.#memory.set(value, this.#entry + this.#keySize);
    this.#requireDone(this.#run(this.#kernel.write));
  }

  /** Removes a key if it is present. @throws ObliviousError `Argument`, `Damaged` */
  delete(key: Uint8Array): void {
    this.#requireKey(key);
    this.#memory.set(key, this.#entry);
    this.#requireDone(this.#run(this.#kernel.remove));
  }

  /**
   * Increments a key's counter and returns the previous count as 8 little-endian bytes. Every call adds one entry,
   * which hides whether the key is new (06 section 2.6).
   *
   * @throws ObliviousError `Full`, after which the map must not be used; `Argument`, `Damaged`
   */
  count(key: Uint8Array): Uint8Array {
    this.#requireKey(key);
    this.#memory.set(key, this.#entry);
    this.#requireDone(this.#run(this.#kernel.count));
    const value = this.#entry + this.#keySize;
    return this.#memory.slice(value, value + 8);
  }

  #run(operation: () => number): number {
    if (this.#broken !== undefined) throw this.#broken;
    if (this.#kernel.randomWordsLeft() < WORDS_AN_OPERATION) this.#fillPool();
    try {
      return operation();
    } catch (error) {
      this.#broken =
        error instanceof ObliviousError
          ? error
          : new ObliviousError("StashFull", "the ORAM failed and can no longer be used", error);
      throw this.#broken;
    }
  }

  #fillPool(): void {
    this.#memory.set(this.#random(POOL_BYTES), this.#kernel.randomPool.value);
    this.#kernel.randomPoolFilled();
  }

  #requireDone(code: number): void {
    if (code === OVERFLOW) {
      throw new ObliviousError(
        "Full",
        `the map is full: ${this.size} entries, configured capacity ${this.capacity}`,
      );
    }
    if (code === INVALID_KEY) throw new ObliviousError("Argument", "the all-zero key is reserved");
  }

  #requireKey(key: Uint8Array): void {
    if (key.length !== this.#keySize) {
      throw new ObliviousError("Argument", `a key must be ${this.#keySize} bytes long`);
    }
  }

  #requireValue(value: Uint8Array): void {
    if (value.length !== this.#valueSize) {
      throw new ObliviousError("Argument", `a value must be ${this.#valueSize} bytes long`);
    }
  }
}

const NOTHING_OUTSIDE: NodeKeeper = {
  fetchNode: () => undefined,
  keepNode: () => undefined,
};
