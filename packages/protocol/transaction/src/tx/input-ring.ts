import type { Scalar } from "@mobilecoin-ts/curve";
import type { RingMLSAG } from "../proofs/ring-mlsag.ts";
import type { Amount } from "../tx-out/amount.ts";
import type { ReducedTxOut } from "./reduced-tx-out.ts";

/**
 * The source of a real input's one-time private key: either the key itself or the subaddress that received the output.
 */
export type OnetimeKeyDeriveData =
  | { readonly kind: "onetimeKey"; readonly privateKey: Scalar }
  | { readonly kind: "subaddressIndex"; readonly index: bigint };

/** The signer's secret data about a ring's real member. */
export interface InputSecret {
  readonly onetimeKeyDeriveData: OnetimeKeyDeriveData;
  readonly amount: Amount;
  /** The blinding factor of the real member's commitment. */
  readonly blinding: Scalar;
}

/** An output's amount and the blinding factor of its commitment. */
export interface OutputSecret {
  readonly amount: Amount;
  readonly blinding: Scalar;
}

/** A ring to be signed. */
export interface SignableInputRing {
  /** The ring members, sorted by public key in ascending order. */
  readonly members: readonly ReducedTxOut[];
  readonly realInputIndex: number;
  readonly inputSecret: InputSecret;
}

/** A ring that was signed in advance, subject to input rules. */
export interface PresignedInputRing {
  readonly mlsag: RingMLSAG;
  readonly pseudoOutputSecret: OutputSecret;
}

export type InputRing =
  | { readonly kind: "signable"; readonly ring: SignableInputRing }
  | { readonly kind: "presigned"; readonly ring: PresignedInputRing };
