import type { SubaddressPoints } from "@mobilecoin-ts/account";
import { onetimeHashToScalar } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";

/**
 * One-time key derivation (02 section 2.4). Shared secrets are passed as 32-byte encodings, because every derived value
 * hashes that encoding.
 */

/** The keys that a sender derives for an output from the recipient's address and a new transaction private key. */
export interface OnetimeKeys {
  /** The 32-byte target key `P = Hs(r·C)·G + D`. */
  readonly targetKey: Uint8Array;
  /** The 32-byte transaction public key `R = r·D`. */
  readonly publicKey: Uint8Array;
  /** The 32-byte shared secret `S = r·C`. */
  readonly sharedSecret: Uint8Array;
}

/** Derives the keys of an output for a recipient. Runs in constant time with respect to the transaction private key. */
export function createOnetimeKeys(recipient: SubaddressPoints, txPrivateKey: Scalar): OnetimeKeys {
  const sharedSecret = recipient.viewPublicKey.multiply(txPrivateKey).encode();
  const hash = onetimeHashToScalar(sharedSecret);
  return {
    targetKey: Point.multiplyBase(hash).add(recipient.spendPublicKey).encode(),
    publicKey: recipient.spendPublicKey.multiply(txPrivateKey).encode(),
    sharedSecret,
  };
}

/**
 * Returns an output's 32-byte shared secret `S = a·R`. Pass the **account** view private key, regardless of which
 * subaddress received the output.
 */
export function recoverSharedSecret(viewPrivateKey: Scalar, publicKey: Point): Uint8Array {
  return publicKey.multiply(viewPrivateKey).encode();
}

/**
 * Returns the subaddress spend public key `D' = P − Hs(S)·G` for an output with target key `P`. Every output produces
 * some point, so the output belongs to subaddress `i` only if the result equals `D_i`.
 */
export function recoverSubaddressSpendKey(sharedSecret: Uint8Array, targetKey: Point): Point {
  return targetKey.subtract(Point.multiplyBase(onetimeHashToScalar(sharedSecret)));
}

/** Returns the one-time private key `x = Hs(S) + d`, where `d` is the subaddress spend private key and `x·G = P`. */
export function recoverOnetimePrivateKey(
  sharedSecret: Uint8Array,
  subaddressSpendPrivateKey: Scalar,
): Scalar {
  return onetimeHashToScalar(sharedSecret).add(subaddressSpendPrivateKey);
}

/**
 * Decodes a public key from an output or an address. Throws `Key` (area `txOut`) with the name of the field if it is
 * invalid.
 */
export function decodeKey(bytes: Uint8Array, field: string): Point {
  const point = Point.tryDecode(bytes);
  if (point === undefined) {
    throw new TransactionError("txOut", "Key", `${field} is not a ristretto255 encoding`, {
      data: { field },
    });
  }
  return point;
}
