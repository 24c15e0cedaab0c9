import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { ObliviousError } from "./error.ts";
import { ExternalNodes, type OutsideStorage } from "./external-nodes.ts";
import type { Operation } from "./kernel.ts";
import { type Layout, layoutOf } from "./layout.ts";
import { Table } from "./table.ts";

/** The result codes that `lookUp` returns for each key. */
export const LOOK_UP_CODES = { found: 0, notFound: 1, invalidKey: 3 } as const;

/** The bit that is set in the kernel's codes for a full map (2) and an invalid key (3), but not in the other two. */
const FAILED = 2;

/**
 * The load factor from which a bulk load is faster than inserting each entry. Part of its cost is proportional to the
 * capacity.
 */
export const BULK_LOAD_FACTOR: number = 1 / 16;

export interface ObliviousMapOptions {
  /** The number of entries that the map must be able to hold. */
  readonly capacity: number;
  /** The key size in bytes. Must be a multiple of 8. */
  readonly keySize: number;
  /** The value size in bytes. Must be a multiple of 8. */
  readonly valueSize: number;
  /**
   * Untrusted storage for the values beyond `insideBytes`. It makes lookups several times slower and disables bulk
   * loading, so use it only if the map does not fit in trusted memory.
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

/** Concatenated keys and their values. */
type Entries = readonly [keys: Uint8Array, values: Uint8Array];

/**
 * A map with fixed-size keys and values. An observer of its memory accesses cannot tell which key was looked up or
 * whether it was found (06 sections 2.19 and 2.20).
 */
export class ObliviousMap {
  readonly capacity: number;
  readonly #layout: Layout;
  readonly #table: Table;
  /**
   * A new map queues loaded entries until there are enough for a bulk load, and then stages them. Any other operation
   * makes it ready.
   */
  #phase: "queuing" | "staging" | "ready";
  #queue: Entries[] = [];
  #queued = 0;
  #failure: ObliviousError | undefined;

  /** @throws ObliviousError `Memory`, `Argument` */
  constructor(options: ObliviousMapOptions) {
    const { capacity, keySize, valueSize, outside, insideBytes = 2 ** 28, random = systemRandom } = options;
    if (keySize % 8 !== 0 || valueSize % 8 !== 0 || keySize < 8 || valueSize < 8 || !(capacity >= 1)) {
      throw new ObliviousError(
        "Argument",
        "keySize and valueSize must be positive multiples of 8, and capacity must be at least 1",
      );
    }
    this.capacity = capacity;
    this.#layout = layoutOf({ capacity, keySize, valueSize, insideBytes: outside && insideBytes });
    const { external, leafCount } = this.#layout;
    const nodes =
      outside && external && new ExternalNodes({ ...external, leafCount, storage: outside, random });
    this.#table = new Table(this.#layout, { random, nodes });
    this.#phase = nodes === undefined ? "queuing" : "ready";
  }

  /** The number of entries in the map. Before `finishLoading`, a key that was loaded twice may be counted twice. */
  get size(): number {
    return this.#table.size + this.#queued;
  }

  /**
   * Inserts or overwrites entries whose keys are public, given as concatenated keys and values. On a new map, this is
   * several times faster than `set`, until the first other operation. It does not reveal where an entry is stored.
   *
   * @throws ObliviousError `Full`, after the entries that fit were added; `Argument`, before any was added; `Damaged`
   */
  load(keys: Uint8Array, values: Uint8Array): void {
    const { keySize, valueSize } = this.#layout;
    const count = this.#countKeys(keys);
    requireLength("values", values, count * valueSize);
    for (let start = 0, at = 0; start < keys.length; start += keySize, at = start) {
      while (at < start + keySize && keys[at] === 0) at++;
      if (at === start + keySize) throw reservedKey();
    }
    if (this.#phase === "ready") {
      this.#update("write", keys, values);
      return;
    }
    if (this.#phase === "queuing" && this.#queued + count < this.capacity * BULK_LOAD_FACTOR) {
      this.#queue.push([new Uint8Array(keys), new Uint8Array(values)]);
      this.#queued += count;
      return;
    }
    this.#phase = "staging";
    for (const entries of [...this.#takeQueue(), [keys, values] as const]) {
      if (!this.#table.stage(...entries)) throw this.#full();
    }
  }

  /**
   * Completes the initial load, which takes a few seconds per million entries. Every operation except `load` calls this
   * first, so calling it only controls when that time is spent.
   *
   * @throws ObliviousError `StashFull`
   */
  finishLoading(): void {
    const phase = this.#phase;
    if (phase === "ready") return;
    this.#phase = "ready";
    if (phase === "staging") this.#guard(() => this.#table.finishStaging());
    for (const entries of this.#takeQueue()) this.#update("write", ...entries);
  }

  /**
   * Looks up the concatenated `keys` and returns their codes and values. The access pattern depends on neither the keys
   * nor the results.
   *
   * @param missing The value to return for an absent key.
   * @throws ObliviousError `Argument`, `Damaged`, `StashFull`
   */
  lookUp(keys: Uint8Array, missing: Uint8Array): LookUpAnswers {
    const { valueSize } = this.#layout;
    requireLength("a value", missing, valueSize);
    const values = new Uint8Array(this.#countKeys(keys) * valueSize);
    for (let at = 0; at < values.length; at += valueSize) values.set(missing, at);
    return { codes: this.#access("read", keys, values), values };
  }

  /** Inserts or overwrites an entry. @throws ObliviousError `Full`, `Argument`, `Damaged`, `StashFull` */
  set(key: Uint8Array, value: Uint8Array): void {
    requireLength("a key", key, this.#layout.keySize);
    requireLength("a value", value, this.#layout.valueSize);
    this.#update("write", key, value);
  }

  /** Removes a key if it is present. @throws ObliviousError `Argument`, `Damaged`, `StashFull` */
  delete(key: Uint8Array): void {
    requireLength("a key", key, this.#layout.keySize);
    this.#update("remove", key, new Uint8Array(this.#layout.valueSize));
  }

  /**
   * Increments a key's counter and returns the previous count as 8 little-endian bytes. Every call adds one to `size`,
   * which hides whether the key is new (06 section 2.6).
   *
   * @throws ObliviousError `Full`, after which the map must not be used; `Argument`, `Damaged`, `StashFull`
   */
  count(key: Uint8Array): Uint8Array {
    requireLength("a key", key, this.#layout.keySize);
    const value = new Uint8Array(this.#layout.valueSize);
    this.#update("count", key, value);
    return value.slice(0, 8);
  }

  /** Applies an operation and throws if it failed for any key, without branching on whether a key was found. */
  #update(operation: Operation, keys: Uint8Array, values: Uint8Array): void {
    for (const code of this.#access(operation, keys, values)) {
      if ((code & FAILED) !== 0) throw code === LOOK_UP_CODES.invalidKey ? reservedKey() : this.#full();
    }
  }

  #access(operation: Operation, keys: Uint8Array, values: Uint8Array): Uint8Array {
    this.finishLoading();
    return this.#guard(() => this.#table.access(operation, keys, values));
  }

  /** Runs kernel code. A failure leaves the trees inconsistent, so every later call throws the same error. */
  #guard<Result>(run: () => Result): Result {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      return run();
    } catch (error) {
      this.#failure =
        error instanceof ObliviousError
          ? error
          : new ObliviousError("StashFull", "the ORAM failed and can no longer be used", error);
      throw this.#failure;
    }
  }

  #takeQueue(): readonly Entries[] {
    this.#queued = 0;
    return this.#queue.splice(0);
  }

  #countKeys(keys: Uint8Array): number {
    const count = keys.length / this.#layout.keySize;
    if (Number.isInteger(count)) return count;
    throw new ObliviousError("Argument", "the length of keys must be a multiple of the key size");
  }

  #full(): ObliviousError {
    return new ObliviousError(
      "Full",
      `the map is full: ${this.size} entries, configured capacity ${this.capacity}`,
    );
  }
}

function requireLength(name: string, bytes: Uint8Array, length: number): void {
  if (bytes.length === length) return;
  throw new ObliviousError("Argument", `${name} must be ${length} bytes long, got ${bytes.length}`);
}

function reservedKey(): ObliviousError {
  return new ObliviousError("Argument", "the all-zero key is reserved");
}
