// Static working memory. Everything that can hold a secret is in one block, so that a single fill clears it.

import { PAIR, PLAIN } from "./field";

/** The size of the scratch block in bytes. */
export const SCRATCH_SIZE: usize = PLAIN ? 24576 : 16384;

/** The scratch block. */
export const SCRATCH: usize = memory.data(SCRATCH_SIZE, 16);

/** 4096 bytes for the arguments and results of calls from JavaScript. */
export const IO: usize = SCRATCH;

/** 8 pairs for point operations. */
export const POINT_PAIRS: usize = SCRATCH + 4096;

/** 4 pairs for field exponentiation. */
export const POWER_PAIRS: usize = POINT_PAIRS + 8 * PAIR;

/** 16 pairs for decoding, encoding and mapping. */
export const CODEC_PAIRS: usize = POWER_PAIRS + 4 * PAIR;

/** 128 bytes for comparisons and sign tests. */
export const CODEC_BYTES: usize = CODEC_PAIRS + 16 * PAIR;

/** 512 bytes for the signed digits of scalars. */
export const DIGITS: usize = CODEC_BYTES + 128;

/** 32 extended or cached points for scalar multiplication. */
export const POINTS: usize = DIGITS + 512;

/** 17 scalars for the powers of a scalar that is being inverted. */
export const SCALAR_POWERS: usize = POINTS + 64 * PAIR;

/** Zeroes all working memory except IO, which holds results that the caller has yet to read. */
export function wipe(): void {
  memory.fill(SCRATCH + 4096, 0, SCRATCH_SIZE - 4096);
}
