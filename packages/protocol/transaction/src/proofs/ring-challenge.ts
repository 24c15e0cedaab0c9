import { blake2b512 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";

/**
 * Returns the challenge function `Sc(BLAKE2b-512(tag ‖ M ‖ I ‖ L0 ‖ R0 ‖ L1))` for a ring signature with the given
 * message and key image. The message can have any length.
 */
export function ringChallenge(message: Uint8Array, keyImage: Uint8Array) {
  return (commitments: readonly Uint8Array[]): Scalar =>
    Scalar.fromBytesWide(blake2b512("mc_ring_mlsag_challenge", message, keyImage, ...commitments));
}
