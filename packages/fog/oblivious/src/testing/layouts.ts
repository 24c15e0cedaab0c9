import { type Layout, layoutOf } from "../layout.ts";

/** A small map with uneven trees, a recursive position map and two stripes of different sizes. */
export const STRIPED: Layout = {
  ...layoutOf({ capacity: 68, keySize: 16, valueSize: 40 }),
  bucketCount: 150,
  overflowCount: 8,
  scanLimit: 8,
  stripes: [
    { offset: 0, size: 32 },
    { offset: 32, size: 8 },
  ],
};

/** A map with one bucket, so that most of its keys are in the overflow list. */
export const CROWDED: Layout = { ...layoutOf({ capacity: 68, keySize: 32, valueSize: 16 }), bucketCount: 1 };

/** An ingest server's map with more than 2^16 leaves. Its position map recurses twice, as in the largest maps. */
export const LARGE: Layout = { ...layoutOf({ capacity: 190_000, keySize: 32, valueSize: 8 }), scanLimit: 64 };
