/*
 * The layout of the memory shared by transcripts and the permutation: the state, then the position in the block at which the
 * last STROBE operation started, then the input waiting to be absorbed.
 */

/** The size of the state in bytes: 25 little-endian 64-bit lanes. */
export const STATE_LENGTH = 200;

/** The size of a STROBE-128 block in bytes: the Keccak rate of 168 minus two padding bytes. */
export const BLOCK_LENGTH = 166;

export const BLOCKS_ADDRESS: number = STATE_LENGTH + 8;

/**
 * The address of the byte that records where the last operation started. The byte holds that operation's offset in the
 * current block plus one, or 0 if no operation started in the block.
 */
export const BEGIN_ADDRESS: number = BLOCKS_ADDRESS - 1;

export const BLOCKS_END: number = BLOCKS_ADDRESS + 64 * BLOCK_LENGTH;

/** The STROBE flags for the two operations that make up a transcript message. */
export const AD = 2;
export const META_AD = 18;

/** The final padding byte of a block, which follows the position of its last operation. */
export const CLOSING = 0x84;
