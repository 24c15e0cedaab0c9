export const KEY_IMAGE_LENGTH = 32;

/**
 * The maximum number of key images per query. The Android SDK sends all of an account's unspent key images in one
 * query, so the limit is about the most whose response, at 66 bytes each, fits gRPC's default limit of 4 MiB.
 */
export const MAX_KEY_IMAGES = 60_000;

/** The length of a block index and a timestamp, which are little-endian 64-bit integers. */
export const SPEND_LENGTH = 16;
