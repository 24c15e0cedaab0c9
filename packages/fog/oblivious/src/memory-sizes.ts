// Upper bounds, in bytes, on what each kind of kernel instance allocates. They must follow the `create` functions in
// src/kernel, which fail if their memory is too small.

import { BATCH } from "./kernel.ts";
import { HEADER, type Layout, roundUp, SCRATCH } from "./layout.ts";

/** The allowance for static data, the random pool, tickets, alignment and the trees' fixed-size bookkeeping. */
const FIXED_BYTES = 256 * 1024;

/** The slots that a tree has besides its nodes: the stash, the open block, and buffers for an external path. */
const EXTRA_SLOTS = 160;

const BUCKET_BYTES = 31 * HEADER;
const POSITION_BYTES = 4;
const POSITIONS_PER_BLOCK = 32;

/** The bytes per router slot besides its key and values: a record header, an alias, and the sorting state. */
const ROUTER_SLOT_BYTES = 32 + 16 + 17;

export type RouterDimensions = Readonly<Record<"keySize" | "valueSize" | "partitions" | "maxShare", number>>;

export function computeIndexBytes(layout: Layout): number {
  const { keySize, maxEntries, bucketCount, overflowCount, scanLimit } = layout;
  const buffers = BATCH * keySize + overflowCount * HEADER + maxEntries * POSITION_BYTES;
  return FIXED_BYTES + buffers + computeArrayBytes(bucketCount, BUCKET_BYTES, scanLimit);
}

export function computeStripeBytes(
  { valueSize, leafCount, external }: Pick<Layout, "valueSize" | "leafCount" | "external">,
  stripeSize: number,
): number {
  const tree =
    external === undefined
      ? computeTreeBytes(leafCount, stripeSize)
      : computeTreeBytes(0, stripeSize) + 2 ** external.levelsInside * external.nodeSize;
  return FIXED_BYTES + BATCH * valueSize + tree;
}

export function computeRouterBytes({ keySize, valueSize, partitions, maxShare }: RouterDimensions): number {
  return FIXED_BYTES + partitions * maxShare * (ROUTER_SLOT_BYTES + keySize + 2 * roundUp(valueSize));
}

function computeArrayBytes(length: number, blockSize: number, scanLimit: number): number {
  const positions =
    length <= scanLimit
      ? length * POSITION_BYTES
      : computeArrayBytes(
          Math.ceil(length / POSITIONS_PER_BLOCK),
          POSITIONS_PER_BLOCK * POSITION_BYTES,
          scanLimit,
        );
  return positions + computeTreeBytes(Math.ceil(length / 2), blockSize);
}

function computeTreeBytes(leafCount: number, blockSize: number): number {
  return (4 * leafCount + EXTRA_SLOTS) * (HEADER + roundUp(blockSize) + SCRATCH);
}
