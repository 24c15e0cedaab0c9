/** The layout of the oblivious maps of outputs, which both the enclave and its host need (ADR 0019). */
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/**
 * The variable with which a Gramine manifest fixes the capacity. If it is set, the enclave never passes an index to its host.
 */
export const SIGNED_CAPACITY_VARIABLE = "MC_SIGNED_OUTPUT_CAPACITY";

/** The largest capacity. A key image map of the same capacity must fit in WebAssembly, and an index in a four-byte varint. */
export const MAX_OUTPUT_CAPACITY = 36_000_000;

/** The number of tree levels that one tile covers. */
export const TILE_LEVELS = 3;
/** The number of nodes in a tile, which are those of its lowest level. It is also the number of outputs in a page. */
export const TILE_WIDTH: number = 2 ** TILE_LEVELS;

/** The widest level of the tree that is scanned for every output, instead of being stored in tiles. */
const MAX_SCANNED_WIDTH = 1024;

export const OUTPUT_KEY_SIZE = 8;
/** The size of eight hashes. */
export const TILE_SIZE = 256;
/** The size of a page, which has a tile of the lowest tier and then the records of its eight outputs. */
export const PAGE_SIZE = 2368;

/** Returns the number of tiles on the path from a leaf to the scanned levels. Each costs one lookup per output. */
export function countTiers(capacity: number): number {
  let tiers = 1;
  while (capacity >> (TILE_LEVELS * tiers) > MAX_SCANNED_WIDTH) tiers++;
  return tiers;
}

interface MapPlan {
  readonly capacity: number;
  readonly keySize: number;
  readonly valueSize: number;
}

/** Returns the options of the maps that hold `capacity` outputs in pages, and the tiles above the pages. */
export function planOutputMaps(capacity: number): { readonly pages: MapPlan; readonly tiles: MapPlan } {
  const pages = Math.ceil(capacity / TILE_WIDTH);
  return {
    pages: { capacity: pages, keySize: OUTPUT_KEY_SIZE, valueSize: PAGE_SIZE },
    tiles: { capacity: Math.ceil(pages / (TILE_WIDTH - 1)), keySize: OUTPUT_KEY_SIZE, valueSize: TILE_SIZE },
  };
}

/** The outputs of consecutive whole blocks. */
export interface NewOutputs {
  /** The global index of the first output. */
  readonly firstIndex: number;
  /** The concatenated records that `packOutput` writes. */
  readonly records: Uint8Array;
  /** The index after the last block. */
  readonly blockCount: bigint;
  /** The version of the last block. */
  readonly latestBlockVersion: number;
}

export const newOutputsCodec: Codec<NewOutputs> = message<NewOutputs>("NewOutputs", {
  firstIndex: f.uint32(1),
  records: f.bytesView(2),
  blockCount: f.uint64(3),
  latestBlockVersion: f.uint32(4),
});
