import { ObliviousError } from "./error.ts";

/** The sizes of a slot header and of a node's write counters. These must match src/kernel/tree.ts. */
export const HEADER = 16;
const COUNTERS = 16;

/** The bulk load's working memory per slot, in bytes. */
export const SCRATCH = 8;

/** The number of bytes that a tree can use. The rest of the 4 GiB WebAssembly memory is for buffers. */
const TREE_BYTES = 2 ** 32 - 2 ** 26;

/** The mean number of keys per 31-entry bucket in a full map. About one key in 200,000 does not fit in its bucket. */
const BUCKET_LOAD = 14;

/** The largest position map that is faster to scan than to store in another ORAM. */
const SCAN_LIMIT = 8192;

/** The range of bytes in each value that one tree holds. */
interface Stripe {
  readonly offset: number;
  readonly size: number;
}

/** The dimensions of a map's index and value trees. */
export interface Layout {
  readonly keySize: number;
  readonly valueSize: number;
  readonly maxEntries: number;
  readonly leafCount: number;
  readonly bucketCount: number;
  /** The number of entries in the index's overflow list. */
  readonly overflowCount: number;
  readonly scanLimit: number;
  readonly stripes: readonly Stripe[];
  /** The part of the value tree that is in external storage, if any. */
  readonly external?: { readonly levelsInside: number; readonly nodeSize: number };
}

export interface LayoutOptions {
  readonly capacity: number;
  readonly keySize: number;
  readonly valueSize: number;
  /** The number of value tree bytes to keep in memory, if there is external storage for the rest. */
  readonly insideBytes?: number | undefined;
}

/** Returns the layout of a map. @throws ObliviousError `Memory` if no number of stripes can hold it. */
export function layoutOf({ capacity, keySize, valueSize, insideBytes }: LayoutOptions): Layout {
  const maxEntries = Math.ceil(capacity + Math.min(capacity / 4, 1024));
  // A full tree uses half of its slots.
  const leafCount = Math.ceil(maxEntries / 2);
  const base = {
    keySize,
    valueSize,
    maxEntries,
    leafCount,
    bucketCount: Math.ceil(maxEntries / BUCKET_LOAD),
    overflowCount: Math.ceil(maxEntries / 16_384) + 128,
    scanLimit: SCAN_LIMIT,
  };
  const nodeSize = 2 * (HEADER + roundUp(valueSize)) + COUNTERS;
  const budget = Math.min(insideBytes ?? Number.POSITIVE_INFINITY, TREE_BYTES);
  if (insideBytes !== undefined && leafCount > 1 && 2 * leafCount * nodeSize > budget) {
    const levelsInside = Math.max(1, Math.floor(Math.log2(budget / nodeSize)));
    return { ...base, stripes: [{ offset: 0, size: valueSize }], external: { levelsInside, nodeSize } };
  }
  const widest = Math.floor((TREE_BYTES / (4 * leafCount) - SCRATCH - HEADER) / 16) * 16;
  if (widest < 16) throw tooLarge(capacity);
  const size = roundUp(valueSize / Math.ceil(valueSize / widest));
  const stripes: Stripe[] = [];
  for (let offset = 0; offset < valueSize; offset += size) {
    stripes.push({ offset, size: Math.min(size, valueSize - offset) });
  }
  return { ...base, stripes };
}

export function tooLarge(capacity: number): ObliviousError {
  return new ObliviousError(
    "Memory",
    `not enough memory for a map of ${capacity} entries; reduce the capacity or split the data into shards`,
  );
}

export function roundUp(bytes: number): number {
  return Math.ceil(bytes / 16) * 16;
}
