import { type LookUpAnswers, ObliviousMap } from "../oblivious-map.ts";
import type { PartitionThreads } from "./partition.ts";
import { PartitionedMap, type PartitionedMapOptions } from "./partitioned-map.ts";

/** A result that is a promise if the map is partitioned. */
export type Awaitable<T> = T | Promise<T>;

/** The operations that `ObliviousMap` and `PartitionedMap` have in common. */
export interface StoreMap {
  /** Settles when the map's memory is allocated, if that happens in other threads. */
  readonly opened?: Promise<unknown>;
  load(keys: Uint8Array, values: Uint8Array): Awaitable<void>;
  delete(key: Uint8Array): Awaitable<void>;
  finishLoading(): Awaitable<void>;
  lookUp(keys: Uint8Array, missing: Uint8Array): Awaitable<LookUpAnswers>;
}

/**
 * Returns a map with one partition per thread, or a map in the calling thread if there are fewer than two threads.
 *
 * @throws ObliviousError `Argument`, `Memory`
 */
export function createStoreMap(options: PartitionedMapOptions, threads?: PartitionThreads): StoreMap {
  if (threads === undefined || threads.size < 2) return new ObliviousMap(options);
  return new PartitionedMap(options, threads);
}

/** Applies `next` to a map's result as soon as it is available, and returns the outcome. */
export function mapResult<T, U>(result: Awaitable<T>, next: (value: T) => U): Awaitable<U> {
  return result instanceof Promise ? result.then(next) : next(result);
}
