import { concat, hashToScalar, u64le } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import { requireSubaddressIndex } from "./subaddress-index.ts";

/** The public keys of a subaddress, as points: the view key `C` and the spend key `D`. */
export interface SubaddressPoints {
  readonly viewPublicKey: Point;
  readonly spendPublicKey: Point;
}

/** The private keys of a subaddress: the view key `c` and the spend key `d`. */
export interface SubaddressPrivateKeys {
  /** The key that authenticates memo senders and signs the Fog authority key. */
  readonly viewPrivateKey: Scalar;
  /** The key that is needed to spend the outputs sent to this subaddress. */
  readonly spendPrivateKey: Scalar;
}

// The index is hashed as a 32-byte scalar, not as 8 bytes.
const INDEX_PADDING = new Uint8Array(24);

/** Returns the offset that is added to the account's spend key to derive subaddress `index` (01 section 2.13.2). */
function subaddressOffset(viewPrivateKey: Scalar, index: bigint): Scalar {
  requireSubaddressIndex(index);
  return hashToScalar("mc_subaddress", viewPrivateKey.toBytes(), concat(u64le(index), INDEX_PADDING));
}

/** Derives a subaddress's private keys from the account's private keys `a` and `b`. */
export function subaddressPrivateKeys(
  viewPrivateKey: Scalar,
  spendPrivateKey: Scalar,
  index: bigint,
): SubaddressPrivateKeys {
  const spend = subaddressOffset(viewPrivateKey, index).add(spendPrivateKey);
  return { viewPrivateKey: viewPrivateKey.multiply(spend), spendPrivateKey: spend };
}

/** Derives a subaddress's public keys from the view private key `a` and the spend public key `B`. */
export function subaddressPoints(
  viewPrivateKey: Scalar,
  spendPublicKey: Point,
  index: bigint,
): SubaddressPoints {
  const spend = subaddressSpendPublicKey(viewPrivateKey, spendPublicKey, index);
  return { viewPublicKey: spend.multiply(viewPrivateKey), spendPublicKey: spend };
}

/** Derives only a subaddress's spend public key, which is much cheaper than deriving both keys. */
export function subaddressSpendPublicKey(
  viewPrivateKey: Scalar,
  spendPublicKey: Point,
  index: bigint,
): Point {
  return spendPublicKey.add(Point.multiplyBase(subaddressOffset(viewPrivateKey, index)));
}
