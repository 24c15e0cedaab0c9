// Invariant: nothing that the host can observe depends on a key's partition, not even when the key is inserted. A host
// that knew the partitions could fill a share with its own query, and learn about another client's keys from whether
// the batch overflows. Therefore every operation sends equally many entries to each partition, and the map fills up by a
// public count before any partition does.

import { concat, equalBytes, releaseBytes } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { ObliviousError } from "../error.ts";
import { LOOK_UP_CODES, type LookUpAnswers, type ObliviousMapOptions } from "../oblivious-map.ts";
import { BatchRouter, type Entries, type Purpose } from "./batch-router.ts";
import { LoadBuffer } from "./load-buffer.ts";
import { Partition, type PartitionThreads } from "./partition.ts";
import { computeShareSize } from "./share-size.ts";

/** The limits of src/kernel/routing.ts. A batch of the maximum size has 4% to 7% of padding. */
const MAX_PARTITIONS = 64;
const MAX_KEYS_PER_PARTITION = 16_384;

/**
 * The number of keys per partition from which a batch accepts no more lookups. A batch that took all pending lookups
 * would leave the partitions idle while its results are processed.
 */
const FULL_BATCH = 1400;

/** The number of repeated entries that are written together at the end of a bulk load. */
const REPEATS_PER_BATCH = 4096;

const NO_BYTES = new Uint8Array(0);

export type PartitionedMapOptions = Pick<
  ObliviousMapOptions,
  "capacity" | "keySize" | "valueSize" | "random"
>;

/** Lookups that have not started yet and will run together. */
interface Batch {
  readonly missing: Uint8Array;
  readonly keys: Uint8Array[];
  count: number;
  readonly results: Promise<LookUpAnswers>;
}

/**
 * An oblivious map that is divided among several threads by a keyed hash. Its methods are asynchronous versions of those
 * of `ObliviousMap`, and their keys and values must not change until they settle. After a partition fails, every
 * operation fails with the same error.
 */
export class PartitionedMap {
  /** Resolves when all partitions are allocated. Rejects with ObliviousError `Memory` or `Argument`. */
  readonly opened: Promise<unknown>;
  readonly #options: PartitionedMapOptions;
  readonly #partitions: readonly Partition[];
  readonly #maxBatch: number;
  readonly #router: BatchRouter;
  /** The state of the bulk load, until it is complete. */
  #buffer: LoadBuffer | undefined;
  #loaded = 0;
  #nextBatch: Batch | undefined;
  /** The last queued operation. Operations run one at a time, because the router holds the state of one batch. */
  #tail: Promise<unknown> = Promise.resolve();

  /** @throws ObliviousError `Argument`, `Memory` */
  constructor(options: PartitionedMapOptions, threads: PartitionThreads) {
    const { capacity, keySize, valueSize, random = systemRandom } = options;
    const partitions = threads.size;
    const { maxBatch, maxShare, chunkSize, partitionCapacity } = planPartitions(capacity, partitions);
    requireThat(keySize > 0 && keySize % 8 === 0, "keySize must be a positive multiple of 8");
    requireThat(Number.isInteger(capacity) && capacity >= 1, "capacity must be a positive integer");
    this.#options = options;
    this.#partitions = Array.from({ length: partitions }, (_, i) => new Partition(threads, i));
    this.#maxBatch = maxBatch;
    this.#router = new BatchRouter({ keySize, valueSize, partitions, maxShare }, { random });
    this.#buffer = new LoadBuffer({ capacity, keySize, valueSize, chunkSize });
    this.opened = this.#enqueue(() =>
      Promise.all(this.#partitions.map((partition) => partition.open(partitionCapacity, valueSize))),
    );
  }

  /**
   * Inserts or overwrites entries whose keys are public. An overwrite also uses one unit of capacity.
   *
   * @throws ObliviousError `Full` or `Argument`, before any entry was added; `Damaged`, `StashFull`
   */
  async load(keys: Uint8Array, values: Uint8Array): Promise<void> {
    const { capacity, keySize, valueSize } = this.#options;
    const count = this.#countKeys(keys);
    requireThat(values.length === count * valueSize, `expected ${count} values of ${valueSize} bytes`);
    for (let at = 0; at < keys.length; at += keySize) {
      requireThat(keys.subarray(at, at + keySize).some(Boolean), "the all-zero key is reserved");
    }
    if (this.#loaded + count > capacity) {
      throw new ObliviousError(
        "Full",
        `the map is full: ${this.#loaded} entries and ${count} new ones, configured capacity ${capacity}`,
      );
    }
    this.#loaded += count;
    await this.#enqueue(async () => {
      if (this.#buffer === undefined) await this.#write("write", { keys, values });
      else for (const chunk of this.#buffer.add({ keys, values })) await this.#write("stage", chunk);
    });
  }

  /**
   * Removes a public key if it is present, and releases one unit of capacity.
   *
   * @throws ObliviousError `Argument`, `Damaged`, `StashFull`
   */
  async delete(key: Uint8Array): Promise<void> {
    requireThat(this.#countKeys(key) === 1, "expected exactly one key");
    requireThat(key.some(Boolean), "the all-zero key is reserved");
    await this.#enqueue(async () => {
      await this.#finishLoading();
      // The host supplied every key, so it knows whether this one is present. The lookup hides which partition has it.
      const { codes } = await this.#read(key, new Uint8Array(this.#options.valueSize));
      if (codes[0] === LOOK_UP_CODES.found) this.#loaded -= 1;
      for (const { shares } of this.#route("read", { keys: key, values: NO_BYTES })) {
        await Promise.all(shares.map(({ keys }, i) => this.#partitions[i]!.delete(keys)));
      }
    });
  }

  /** Completes the initial load in all partitions concurrently. @throws ObliviousError `Damaged`, `StashFull` */
  finishLoading(): Promise<void> {
    return this.#enqueue(() => this.#finishLoading());
  }

  /**
   * Looks up the concatenated keys. If the map is idle, the lookup starts immediately. Otherwise, it shares a batch and
   * its padding with other lookups that arrive in the meantime.
   *
   * @throws ObliviousError `Argument`, `Damaged`, `StashFull`
   */
  async lookUp(keys: Uint8Array, missing: Uint8Array): Promise<LookUpAnswers> {
    const { valueSize } = this.#options;
    const count = this.#countKeys(keys);
    requireThat(
      missing.length === valueSize,
      `a value must be ${valueSize} bytes long, got ${missing.length}`,
    );
    if (this.#nextBatch === undefined || !equalBytes(this.#nextBatch.missing, missing)) {
      this.#nextBatch = this.#queueBatch(new Uint8Array(missing));
    }
    const batch = this.#nextBatch;
    const [start, end] = [batch.count, batch.count + count];
    batch.keys.push(keys);
    batch.count = end;
    if (end >= FULL_BATCH * this.#partitions.length) this.#nextBatch = undefined;
    const { codes, values } = await batch.results;
    return { codes: codes.subarray(start, end), values: values.subarray(start * valueSize, end * valueSize) };
  }

  #queueBatch(missing: Uint8Array): Batch {
    const keys: Uint8Array[] = [];
    const results = this.#enqueue(async () => {
      if (this.#nextBatch?.keys === keys) this.#nextBatch = undefined;
      if (this.#buffer !== undefined) await this.#finishLoading();
      return this.#read(concat(...keys), missing);
    });
    return { missing, keys, count: 0, results };
  }

  #enqueue<Result>(operation: () => Promise<Result>): Promise<Result> {
    const result = this.#tail.then(operation);
    this.#tail = result;
    // The extra step lets the next operation reach the threads before the callers start to process this result.
    return result.then((value) => value);
  }

  async #finishLoading(): Promise<void> {
    const buffer = this.#buffer;
    if (buffer === undefined) return;
    this.#buffer = undefined;
    const lastChunk = buffer.takeChunk();
    await this.#write("stage", lastChunk);
    releaseBytes(lastChunk.values);
    await Promise.all(this.#partitions.map((partition) => partition.finishLoading()));
    while (buffer.repeats.length > 0) {
      const repeats = buffer.repeats.splice(0, REPEATS_PER_BATCH);
      await this.#write("write", {
        keys: concat(...repeats.map(({ keys }) => keys)),
        values: concat(...repeats.map(({ values }) => values)),
      });
    }
  }

  async #write(purpose: Purpose, entries: Entries): Promise<void> {
    for (const { shares } of this.#route(purpose, entries)) {
      await Promise.all(shares.map((share, i) => this.#partitions[i]!.load(share)));
    }
  }

  async #read(keys: Uint8Array, missing: Uint8Array): Promise<LookUpAnswers> {
    const parts: LookUpAnswers[] = [];
    for (const { shares, count, shareSize } of this.#route("read", { keys, values: NO_BYTES })) {
      const results = await Promise.all(
        shares.map((share, i) => this.#partitions[i]!.lookUp(share.keys, missing)),
      );
      parts.push(this.#router.merge(results, count, shareSize));
      for (const { values } of results) releaseBytes(values);
    }
    if (parts.length === 1) return parts[0]!;
    return {
      codes: concat(...parts.map(({ codes }) => codes)),
      values: concat(...parts.map(({ values }) => values)),
    };
  }

  /**
   * Yields the shares of a batch. A batch that is too large or overflows is processed in two halves. That always ends,
   * because each share of a small batch has room for all of its keys.
   */
  *#route(
    purpose: Purpose,
    entries: Entries,
  ): Generator<{ shares: Entries[]; count: number; shareSize: number }> {
    const { keys, values } = entries;
    const count = this.#countKeys(keys);
    if (count === 0) return;
    const shareSize = computeShareSize(count, this.#partitions.length);
    const shares = count <= this.#maxBatch ? this.#router.split(purpose, entries, shareSize) : undefined;
    if (shares !== undefined) {
      yield { shares, count, shareSize };
      return;
    }
    const half = Math.floor(count / 2);
    const [keyBytes, valueBytes] = [half * this.#options.keySize, half * this.#options.valueSize];
    yield* this.#route(purpose, { keys: keys.subarray(0, keyBytes), values: values.subarray(0, valueBytes) });
    yield* this.#route(purpose, { keys: keys.subarray(keyBytes), values: values.subarray(valueBytes) });
  }

  #countKeys(keys: Uint8Array): number {
    const count = keys.length / this.#options.keySize;
    requireThat(Number.isInteger(count), "the length of keys must be a multiple of the key size");
    return count;
  }
}

/** Returns the dimensions of a partitioned map, in entries. @throws ObliviousError `Argument` */
export function planPartitions(
  capacity: number,
  partitions: number,
): Readonly<Record<"maxBatch" | "maxShare" | "chunkSize" | "partitionCapacity", number>> {
  requireThat(
    partitions >= 2 && partitions <= MAX_PARTITIONS,
    `expected 2 to ${MAX_PARTITIONS} partitions, got ${partitions}`,
  );
  const maxBatch = partitions * MAX_KEYS_PER_PARTITION;
  const chunkSize = Math.min(capacity, maxBatch);
  // Each chunk of the bulk load stores its padding. The same margin per chunk covers the uneven spread of later entries.
  const margin = computeShareSize(chunkSize, partitions) - chunkSize / partitions + 2;
  const partitionCapacity = Math.ceil(capacity / partitions + (Math.ceil(capacity / chunkSize) + 1) * margin);
  return { maxBatch, maxShare: computeShareSize(maxBatch, partitions), chunkSize, partitionCapacity };
}

function requireThat(condition: boolean, problem: string): void {
  if (!condition) throw new ObliviousError("Argument", problem);
}
