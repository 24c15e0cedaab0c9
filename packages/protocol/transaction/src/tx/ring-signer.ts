import type { AccountKey } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { Point, type RandomBytes, type Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError, type TransactionErrorCodes } from "../error.ts";
import type { RingMLSAG } from "../proofs/ring-mlsag.ts";
import { signRing } from "../proofs/ring-sign.ts";
import { decodeKey, recoverOnetimePrivateKey, recoverSharedSecret } from "../tx-out/onetime-keys.ts";
import type { OnetimeKeyDeriveData, SignableInputRing } from "./input-ring.ts";

/** A signer that holds the spend keys, either in this process or on an external device (02 section 2.11). */
export interface RingSigner {
  /**
   * Signs `message` for the ring's real member and returns the signature. The pseudo-output commits to the real
   * member's amount with `pseudoOutputBlinding`.
   *
   * @throws TransactionError in area `ringSigner`: `RealInputIndexOutOfBounds`, `NoPathToSpendKey`,
   * `TrueInputNotOwned`, or `RingSignature` with a cause in area `ring-signature`.
   */
  sign(
    message: Uint8Array,
    ring: SignableInputRing,
    pseudoOutputBlinding: Scalar,
    random?: RandomBytes,
  ): RingMLSAG;
}

function signerError(
  code: TransactionErrorCodes["ringSigner"],
  text: string,
  cause?: unknown,
): TransactionError<"ringSigner"> {
  return new TransactionError("ringSigner", code, text, { cause });
}

/**
 * An in-process ring signer. With an account, it derives one-time keys from subaddress indices. Without one, it can
 * sign only inputs that include their one-time key.
 */
export class LocalRingSigner implements RingSigner {
  readonly #account: AccountKey | undefined;

  constructor(account?: AccountKey) {
    this.#account = account;
  }

  sign(
    message: Uint8Array,
    ring: SignableInputRing,
    pseudoOutputBlinding: Scalar,
    random: RandomBytes = systemRandom,
  ): RingMLSAG {
    const { members, realInputIndex, inputSecret } = ring;
    const real = members[realInputIndex];
    if (real === undefined)
      throw signerError("RealInputIndexOutOfBounds", "the real index is out of range for the ring");
    const onetimePrivateKey = this.#onetimePrivateKey(inputSecret.onetimeKeyDeriveData, real.publicKey);
    if (compareBytes(Point.multiplyBase(onetimePrivateKey).encode(), real.targetKey) !== 0) {
      throw signerError("TrueInputNotOwned", "the one-time key does not match the real input");
    }
    try {
      return signRing({
        message,
        ring: members,
        realIndex: realInputIndex,
        onetimePrivateKey,
        value: inputSecret.amount.value,
        tokenId: inputSecret.amount.tokenId,
        inputBlinding: inputSecret.blinding,
        outputBlinding: pseudoOutputBlinding,
        random,
      });
    } catch (cause) {
      if (!(cause instanceof TransactionError)) throw cause;
      throw signerError("RingSignature", `cannot create the ring signature: ${cause.message}`, cause);
    }
  }

  #onetimePrivateKey(data: OnetimeKeyDeriveData, publicKey: Uint8Array): Scalar {
    if (data.kind === "onetimeKey") return data.privateKey;
    if (this.#account === undefined) {
      throw signerError(
        "NoPathToSpendKey",
        "cannot derive a key from a subaddress index: create the signer with the account's keys",
      );
    }
    const sharedSecret = recoverSharedSecret(
      this.#account.viewPrivateKey,
      decodeKey(publicKey, "public_key"),
    );
    return recoverOnetimePrivateKey(sharedSecret, this.#account.subaddressSpendPrivateKey(data.index));
  }
}
