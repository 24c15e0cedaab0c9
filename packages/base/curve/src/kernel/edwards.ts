// The Ed25519 point encoding (RFC 8032 sections 5.1.2 and 5.1.3): y, with the sign of x in the highest bit.

import { D, ONE } from "./constants";
import { add, invert, laneFromBytes, laneToBytes, multiply, negateWhere, PAIR, square, subtract } from "./field";
import { fromLanes, toLanes } from "./lanes";
import { negativeLanes, squareRootOfRatio } from "./ristretto";
import { CODEC_PAIRS, POWER_PAIRS } from "./scratch";

// Pairs 0 to 4 belong to ristretto.ts. Both lanes hold the same value.
const X: usize = CODEC_PAIRS + 5 * PAIR;
const Y: usize = CODEC_PAIRS + 6 * PAIR;
const Z: usize = CODEC_PAIRS + 7 * PAIR;
const T: usize = CODEC_PAIRS + 8 * PAIR;
const U: usize = CODEC_PAIRS + 9 * PAIR;
const V: usize = CODEC_PAIRS + 10 * PAIR;

/** Encodes a point as 32 bytes, in constant time. */
export function encodeEdwards(bytes: usize, p: usize): void {
  toLanes(X, Y, Z, T, p, p);
  invert(Z, Z, POWER_PAIRS);
  multiply(X, X, Z);
  multiply(Y, Y, Z);
  const sign = negativeLanes(X) & 1;
  laneToBytes(bytes, Y, 0);
  store<u8>(bytes, load<u8>(bytes, 31) | <u8>(sign << 7), 31);
}

/**
 * Decodes a point from 32 bytes, and returns 0 if they are invalid. Like the reference's curve library, it accepts y >=
 * p, and a sign bit when x is 0.
 */
export function decodeEdwards(out: usize, bytes: usize): i32 {
  laneFromBytes(Y, 0, bytes);
  laneFromBytes(Y, 1, bytes);
  // x^2 = (y^2 - 1) / (d y^2 + 1)
  square(U, Y);
  multiply(V, U, D);
  add(V, V, ONE);
  subtract(U, U, ONE);
  const isPoint = squareRootOfRatio(X, U, V) & 1;
  negateWhere(X, X, 3 * (<i32>load<u8>(bytes, 31) >> 7), U);
  multiply(T, X, Y);
  fromLanes(out, out, X, Y, ONE, T);
  return isPoint;
}
