import { Kernel, type KernelOptions } from "../kernel.ts";
import { tooLarge } from "../layout.ts";
import { computeRouterBytes, type RouterDimensions } from "../memory-sizes.ts";
import type { LookUpAnswers } from "../oblivious-map.ts";

/** The size of the keyed hash that replaces a key in its partition. It must match src/kernel/routing.ts. */
export const ALIAS_SIZE = 16;

/** Concatenated keys and their values. A lookup has no values. */
export interface Entries {
  readonly keys: Uint8Array;
  readonly values: Uint8Array;
}

/** The use of a batch. `stage` is part of a bulk load, which would reveal padding that repeats. */
export type Purpose = "read" | "write" | "stage";

/** The kernel instance that holds the partitioning key. This class only copies bytes, and never reads them. */
export class BatchRouter {
  readonly #dimensions: RouterDimensions;
  readonly #kernel: Kernel;
  readonly #keys: Uint8Array;
  readonly #codes: Uint8Array;
  readonly #values: Uint8Array;

  /** @throws ObliviousError `Memory` */
  constructor(dimensions: RouterDimensions, options: KernelOptions) {
    const { keySize, valueSize, partitions, maxShare } = dimensions;
    const slots = partitions * maxShare;
    this.#dimensions = dimensions;
    this.#kernel = new Kernel(computeRouterBytes(dimensions), options);
    const { exports } = this.#kernel;
    if (!exports.createRouter(keySize, valueSize, partitions, slots)) throw tooLarge(slots);
    this.#keys = this.#kernel.bytes(exports.routedKeysAddress(), slots * Math.max(keySize, ALIAS_SIZE));
    this.#codes = this.#kernel.bytes(exports.routedCodesAddress(), slots);
    this.#values = this.#kernel.bytes(exports.routedValuesAddress(), slots * valueSize);
  }

  /** Returns `share` entries per partition, which are valid until the next call, or undefined if a share overflows. */
  split(purpose: Purpose, { keys, values }: Entries, share: number): Entries[] | undefined {
    const { keySize, valueSize, partitions } = this.#dimensions;
    this.#keys.set(keys);
    this.#values.set(values);
    const hasValues = purpose !== "read";
    const fits = this.#kernel.exports.routeKeys(keys.length / keySize, share, hasValues, purpose === "stage");
    if (!fits) return undefined;
    const [keyBytes, valueBytes] = [share * ALIAS_SIZE, hasValues ? share * valueSize : 0];
    return Array.from({ length: partitions }, (_, i) => ({
      keys: this.#keys.subarray(i * keyBytes, (i + 1) * keyBytes),
      values: this.#values.subarray(i * valueBytes, (i + 1) * valueBytes),
    }));
  }

  /** Returns the results for the `count` keys of the last `split`, given each partition's results. */
  merge(results: readonly LookUpAnswers[], count: number, share: number): LookUpAnswers {
    const { valueSize } = this.#dimensions;
    for (const [i, { codes, values }] of results.entries()) {
      this.#codes.set(codes, i * share);
      this.#values.set(values, i * share * valueSize);
    }
    this.#kernel.exports.routeResults(count, share);
    return { codes: this.#codes.slice(0, count), values: this.#values.slice(0, count * valueSize) };
  }
}
