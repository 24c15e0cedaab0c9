import { compareBytes } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { rejectedAs } from "../rejection.ts";
import type { OnetimeKeyDeriveData, SignableInputRing } from "../tx/input-ring.ts";
import type { TxOutMembershipProof } from "../tx/membership-proof.ts";
import { reduceTxOut } from "../tx/reduced-tx-out.ts";
import type { UnmaskedAmount } from "../tx-out/amount.ts";
import { recoverAmount } from "../tx-out/masked-amount.ts";
import { decodeKey, recoverSharedSecret } from "../tx-out/onetime-keys.ts";
import { type TxOut, txOutEquals } from "../tx-out/tx-out.ts";

/** An output to spend and the ring that hides it (02 section 2.18). Use `inputCredentials` to create one. */
export interface InputCredentials {
  /** The ring members, sorted by public key in ascending order. */
  readonly ring: readonly TxOut[];
  /** One membership proof per ring member, in ring order. */
  readonly proofs: readonly TxOutMembershipProof[];
  readonly realIndex: number;
  readonly onetimeKeyDeriveData: OnetimeKeyDeriveData;
  /** The amount of the real output and the blinding factor of its commitment. */
  readonly amount: UnmaskedAmount;
}

export interface InputCredentialsOptions {
  /** The real output and its mixins, in any order. */
  readonly ring: readonly TxOut[];
  /** The membership proofs, in ring order. If `ring` and `proofs` differ in length, the longer list is truncated. */
  readonly proofs: readonly TxOutMembershipProof[];
  /** The position of the real output in `ring`. */
  readonly realIndex: number;
  /** The one-time private key, or the subaddress index from which a signer derives it. */
  readonly onetimeKeyDeriveData: OnetimeKeyDeriveData;
  /**
   * The secret that unmasks the real output: the account's view private key or, for a gift code, the 32-byte shared
   * secret.
   */
  readonly opening: { readonly viewPrivateKey: Scalar } | { readonly sharedSecret: Uint8Array };
}

/**
 * Creates the credentials for an input by sorting the ring with its proofs and unmasking the real output.
 *
 * @throws TransactionError in area `builder`:
 * - `InvalidRingSize` if the ring is empty, the real index is out of range, or the real output has no proof.
 * - `NoInputs` if the real index equals the ring size.
 * - `KeyError` if the real output's public key is invalid.
 * - `TxOutConversion` if the real output has no masked amount.
 * - `BadAmount` if the amount cannot be unmasked. The cause is an error in area `amount`.
 */
export function inputCredentials(options: InputCredentialsOptions): InputCredentials {
  const { ring, proofs, realIndex, onetimeKeyDeriveData, opening } = options;
  if (ring.length === 0 || realIndex > ring.length || realIndex < 0 || !Number.isInteger(realIndex)) {
    throw new TransactionError("builder", "InvalidRingSize", "the real index is out of range for the ring", {
      data: { realIndex, ringSize: ring.length },
    });
  }
  const real = ring[realIndex];
  if (real === undefined) {
    throw new TransactionError("builder", "NoInputs", "the real index must be less than the ring size");
  }
  const publicKey = rejectedAs("builder", "KeyError", () => decodeKey(real.publicKey, "public_key"));

  const members: [TxOut, TxOutMembershipProof][] = [];
  for (const [index, txOut] of ring.entries()) {
    const proof = proofs[index];
    if (proof !== undefined) members.push([txOut, proof]);
  }
  members.sort(([a], [b]) => compareBytes(a.publicKey, b.publicKey));
  const sortedRealIndex = members.findIndex(([txOut]) => txOutEquals(txOut, real));
  if (sortedRealIndex < 0) {
    // There are fewer proofs than members, and truncation removed the real output. The reference panics in this case.
    throw new TransactionError("builder", "InvalidRingSize", "the real ring member has no membership proof", {
      data: { realIndex, proofs: proofs.length },
    });
  }

  const { maskedAmount } = real;
  if (maskedAmount === undefined) {
    throw new TransactionError(
      "builder",
      "TxOutConversion",
      "the real output has no masked amount of a known version",
    );
  }
  const sharedSecret =
    "sharedSecret" in opening ? opening.sharedSecret : recoverSharedSecret(opening.viewPrivateKey, publicKey);
  return {
    ring: members.map(([txOut]) => txOut),
    proofs: members.map(([, proof]) => proof),
    realIndex: sortedRealIndex,
    onetimeKeyDeriveData,
    amount: rejectedAs("builder", "BadAmount", () => recoverAmount(maskedAmount, sharedSecret)),
  };
}

/**
 * Converts credentials to the ring format that a ring signer accepts. Throws `TxOutConversion` if a member has no
 * masked amount.
 */
export function signableRing(credentials: InputCredentials): SignableInputRing {
  const { amount } = credentials;
  return {
    members: rejectedAs("builder", "TxOutConversion", () => credentials.ring.map(reduceTxOut)),
    realInputIndex: credentials.realIndex,
    inputSecret: {
      onetimeKeyDeriveData: credentials.onetimeKeyDeriveData,
      amount: { value: amount.value, tokenId: amount.tokenId },
      blinding: amount.blinding,
    },
  };
}
