import type { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { curveScalarCodec } from "./key-codecs.ts";

/**
 * An amount of a token. The value and the token id are unsigned 64-bit integers.
 *
 * @see 02 section 2.5
 */
export interface Amount {
  /** The value in the token's smallest unit (10^-12 MOB for token 0). */
  readonly value: bigint;
  /** The token of `value`. MOB is 0, and eUSD is 1. */
  readonly tokenId: bigint;
}

/** An amount and the blinding factor of its commitment `value·H_tokenId + blinding·G` (02 section 2.5). */
export interface UnmaskedAmount extends Amount {
  readonly blinding: Scalar;
}

export const amountCodec: Codec<Amount> = message("Amount", {
  value: f.fixed64(1),
  tokenId: f.fixed64(2),
});

export const unmaskedAmountCodec: Codec<UnmaskedAmount> = message("UnmaskedAmount", {
  value: f.fixed64(1),
  tokenId: f.fixed64(2),
  blinding: f.message(3, curveScalarCodec),
});
