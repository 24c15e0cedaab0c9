import { onetimeHashToPoint } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";

/** Returns the key image `I = x · Hp(x·G)` as a point. Runs in constant time with respect to the key. */
export function keyImagePointOf(onetimePrivateKey: Scalar): Point {
  const onetimePublicKey = Point.multiplyBase(onetimePrivateKey);
  return onetimeHashToPoint(onetimePublicKey.encode()).multiply(onetimePrivateKey);
}

/**
 * Returns the key image `I = x · Hp(x·G)` of a one-time private key, as a 32-byte compressed point (02 section 2.3).
 * Every spend of an output has the same key image, but it cannot be linked to the output without the key. Runs in
 * constant time with respect to the key.
 */
export function keyImageOf(onetimePrivateKey: Scalar): Uint8Array {
  return keyImagePointOf(onetimePrivateKey).encode();
}
