/** The key and value sizes of every map in production, and the layouts and keys that the tests derive from them. */
import { COUNTER_LENGTH, SECRET_LENGTH } from "../../../packages/fog/ingest/src/enclave/egress.ts";
import {
  KEY_IMAGE_LENGTH,
  OUTPUT_KEY_SIZE,
  PAGE_SIZE,
  SPEND_LENGTH,
  TILE_SIZE,
} from "../../../packages/fog/ledger/src/calls/index.ts";
import { type Layout, layoutOf } from "../../../packages/fog/oblivious/src/layout.ts";
import { ALIAS_SIZE } from "../../../packages/fog/oblivious/src/partitions/batch-router.ts";
import { scrambled } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { SLOT_LENGTH } from "../../../packages/fog/view/src/enclave/findings.ts";
import { KEY_LENGTH } from "../../../packages/fog/view/src/enclave/packed-records.ts";

export type Shape = Pick<Layout, "keySize" | "valueSize">;

const VIEW: Shape = { keySize: KEY_LENGTH, valueSize: SLOT_LENGTH };
export const LEDGER: Shape = { keySize: KEY_IMAGE_LENGTH, valueSize: SPEND_LENGTH };
const INGEST: Shape = { keySize: SECRET_LENGTH, valueSize: COUNTER_LENGTH };

/** The maps that can be partitioned. */
export const STORE_SHAPES: readonly (readonly [name: string, shape: Shape])[] = [
  ["a view store", VIEW],
  ["a ledger store", LEDGER],
];

/** Every distinct shape. A partition has the values of its store, and aliases as its keys. */
export const MAP_SHAPES = [
  ...STORE_SHAPES,
  ["an ingest server's map", INGEST] as const,
  ["the map of output pages", { keySize: OUTPUT_KEY_SIZE, valueSize: PAGE_SIZE }] as const,
  ["the map of tiles", { keySize: OUTPUT_KEY_SIZE, valueSize: TILE_SIZE }] as const,
  ...STORE_SHAPES.filter(([, { keySize }]) => keySize !== ALIAS_SIZE).map(
    ([name, shape]) => [`a partition of ${name}`, { ...shape, keySize: ALIAS_SIZE }] as const,
  ),
];

/** A small map of each shape, with room for 85 entries. */
export const SMALL_LAYOUTS = MAP_SHAPES.map(
  ([name, shape]) => [name, layoutOf({ ...shape, capacity: 68 })] as const,
);

const FIRST_STRIPE = 128;

/** A small view store with uneven trees, a recursive position map and two stripes of different sizes. */
export const STRIPED: Layout = {
  ...layoutOf({ ...VIEW, capacity: 68 }),
  bucketCount: 150,
  overflowCount: 8,
  scanLimit: 8,
  stripes: [
    { offset: 0, size: FIRST_STRIPE },
    { offset: FIRST_STRIPE, size: VIEW.valueSize - FIRST_STRIPE },
  ],
};

/** A ledger store with one bucket, so that most of its keys are in the overflow list. */
export const CROWDED: Layout = { ...layoutOf({ ...LEDGER, capacity: 68 }), bucketCount: 1 };

/** An ingest server's map with more than 2^16 leaves. Its position map recurses twice, as in the largest maps. */
export const LARGE: Layout = { ...layoutOf({ ...INGEST, capacity: 190_000 }), scanLimit: 64 };

/** Returns the search key that is derived from a number. For 0, it is all zeros. */
export const searchKey = (number: number): Uint8Array => scrambled([number], VIEW.keySize);

/** Returns the key image that is derived from a number. For 0, it is all zeros. */
export const keyImage = (number: number): Uint8Array => scrambled([number], LEDGER.keySize);
