import { d } from "@mobilecoin-ts/crypto";

/** A ring member as it appears in the ledger. Both fields are 32-byte compressed points. */
export interface RingMember {
  readonly targetKey: Uint8Array;
  readonly commitment: Uint8Array;
}

/**
 * A ring signature over one-time keys and amounts (02 section 2.11). `cZero` and each response are reduced, 32-byte
 * little-endian scalars. There are two responses per ring member (`r_{0,0}, r_{0,1}, r_{1,0}, …`). `keyImage` is a
 * 32-byte compressed point.
 */
export interface RingMLSAG {
  readonly cZero: Uint8Array;
  readonly responses: readonly Uint8Array[];
  readonly keyImage: Uint8Array;
}

/** The digest layout of a ring signature in a transaction hash (02 section 2.9.1). */
export const ringMLSAGDigestible = d.struct<RingMLSAG>("RingMLSAG", [
  ["c_zero", d.scalar],
  ["responses", d.list(d.scalar)],
  ["key_image", d.ristretto],
]);
