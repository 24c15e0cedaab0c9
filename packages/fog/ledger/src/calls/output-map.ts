/** The layout of the oblivious map of outputs, which both the enclave and its host need (ADR 0019). */
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/**
 * The variable with which a Gramine manifest fixes the capacity. If it is set, the enclave never passes an index to its host.
 */
export const SIGNED_CAPACITY_VARIABLE = "MC_SIGNED_OUTPUT_CAPACITY";

/** The largest capacity. The map's index must fit in one WebAssembly memory, and an index in a four-byte varint. */
export const MAX_OUTPUT_CAPACITY = 36_000_000;

/** The number of tree levels that one tile covers. A tile holds the eight nodes of its lowest level. */
export const TILE_LEVELS = 3;

/** The widest level of the tree that is scanned for every output, instead of being stored in tiles. */
const MAX_SCANNED_WIDTH = 1024;

export const OUTPUT_KEY_SIZE = 8;
/** The size of a padded output. A tile needs 256 bytes of it. */
export const OUTPUT_VALUE_SIZE = 288;

/** Returns the number of tiles on the path from a leaf to the scanned levels. Each costs one lookup per output. */
export function countTiers(capacity: number): number {
  let tiers = 1;
  while (capacity >> (TILE_LEVELS * tiers) > MAX_SCANNED_WIDTH) tiers++;
  return tiers;
}

/** Returns the options of a map that holds `capacity` outputs and their tiles. */
export function planOutputMap(capacity: number): { capacity: number; keySize: number; valueSize: number } {
  const tiles = Math.ceil(capacity / (2 ** TILE_LEVELS - 1));
  return { capacity: capacity + tiles, keySize: OUTPUT_KEY_SIZE, valueSize: OUTPUT_VALUE_SIZE };
}

/** The outputs of consecutive whole blocks. */
export interface NewOutputs {
  /** The global index of the first output. */
  readonly firstIndex: number;
  /** The outputs, encoded as they are in the ledger. */
  readonly txOuts: readonly Uint8Array[];
  /** The index after the last block. */
  readonly blockCount: bigint;
  /** The version of the last block. */
  readonly latestBlockVersion: number;
}

export const newOutputsCodec: Codec<NewOutputs> = message<NewOutputs>("NewOutputs", {
  firstIndex: f.uint32(1),
  txOuts: f.repeatedBytesViews(2),
  blockCount: f.uint64(3),
  latestBlockVersion: f.uint32(4),
});
