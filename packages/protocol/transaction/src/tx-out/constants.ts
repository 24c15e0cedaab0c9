/** The token id of MOB, which is the only token before block version 2 (02 section 2.2). */
export const MOB_TOKEN_ID = 0n;

/** The number of smallest units (picoMOB) in one MOB. */
export const UNITS_PER_MOB = 1_000_000_000_000n;

/** The total supply of MOB, in whole MOB. */
export const TOTAL_MOB = 250_000_000n;

/** The default minimum fee for a MOB transaction, in picoMOB. A network can override it. */
export const DEFAULT_MINIMUM_FEE = 400_000_000n;

/**
 * The base-2 logarithm of the smallest allowed minimum fee. Every minimum fee must be a positive multiple of that
 * smallest fee.
 */
export const SMALLEST_MINIMUM_FEE_LOG2 = 7;

/** The number of members in each input's ring. */
export const RING_SIZE = 11;

export const MAX_INPUTS = 16;

export const MAX_OUTPUTS = 16;

/** The maximum number of blocks by which a tombstone block can be ahead of the current block. */
export const MAX_TOMBSTONE_BLOCKS = 20_160n;

export const MAX_TRANSACTIONS_PER_BLOCK = 5000;

export const MAX_MINT_TXS_PER_BLOCK = 10;

export const MAX_MINT_CONFIG_TXS_PER_BLOCK = 10;

/** The length of the nonce in a mint or mint configuration transaction, in bytes. */
export const MINT_NONCE_LENGTH = 64;
