import { Point, Scalar } from "@mobilecoin-ts/curve";
import { blake2b512 } from "./blake2b.ts";

/** Computes `Hs[tag]`: the BLAKE2b-512 hash of the tag and parts, reduced to a scalar (01 section 2.1). */
export function hashToScalar(tag: string, ...parts: readonly Uint8Array[]): Scalar {
  return Scalar.fromBytesWide(blake2b512(tag, ...parts));
}

/** Computes `Hp[tag]`: the BLAKE2b-512 hash of the tag and parts, mapped to a point (RFC 9496 section 4.3.4). */
export function hashToPoint(tag: string, ...parts: readonly Uint8Array[]): Point {
  return Point.fromUniformBytes(blake2b512(tag, ...parts));
}

/** Hashes a 32-byte point encoding to the scalar used to derive one-time keys. */
export function onetimeHashToScalar(encodedPoint: Uint8Array): Scalar {
  return hashToScalar("mc_onetime_key_hash_to_scalar", encodedPoint);
}

/** Hashes a 32-byte point encoding to the point used to derive key images and value generators. */
export function onetimeHashToPoint(encodedPoint: Uint8Array): Point {
  return Point.fromUniformBytes(onetimeHashToUniform(encodedPoint));
}

/** Returns the 64 bytes that `onetimeHashToPoint` maps to the group. */
export function onetimeHashToUniform(encodedPoint: Uint8Array): Uint8Array {
  return blake2b512("mc_onetime_key_hash_to_point", encodedPoint);
}
