import { type FixedBase, Point } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { MAX_PARTIES } from "./bulletproof-generators.ts";
import { valueGenerator } from "./pedersen.ts";

/** The public parameters of a range proof. */
export interface RangeParameters {
  /** The label of the Merlin transcript. */
  readonly label: string;
  /** The bit width: 8, 16, 32 or 64. The proof shows that every value is less than `2^bits`. */
  readonly bits: number;
  /** The generator `B` for the value in a commitment. */
  readonly valueBase: Point;
  /** The generator `B̃` for the blinding factor. */
  readonly blindingBase: Point;
  /** Precomputed multiples of `valueBase`, if available. Only the prover uses them. */
  readonly valueTable?: FixedBase | undefined;
}

/**
 * Returns the network's range proof parameters for a token: 64 bits, with `H_t` for values and `G` for blinding factors
 * (02 section 2.12).
 */
export function networkRangeParameters(tokenId: bigint): RangeParameters {
  return {
    label: "mc_bulletproof_transcript",
    bits: 64,
    valueBase: valueGenerator(tokenId),
    blindingBase: Point.BASE,
  };
}

/** Checks the size of a proof. Throws TransactionError `InvalidBitsize` or `InvalidGeneratorsLength`. */
export function requireRangeSize(bits: number, parties: number): void {
  if (bits !== 8 && bits !== 16 && bits !== 32 && bits !== 64) {
    throw new TransactionError(
      "range-proof",
      "InvalidBitsize",
      `expected a bit width of 8, 16, 32 or 64, got ${bits}`,
      {
        data: { bits },
      },
    );
  }
  if (parties > MAX_PARTIES) {
    throw new TransactionError(
      "range-proof",
      "InvalidGeneratorsLength",
      `expected at most ${MAX_PARTIES} commitments, got ${parties}`,
      { data: { parties } },
    );
  }
}

/**
 * Pads a list to a power-of-two length by repeating its last element. A proof's values, blinding factors and
 * commitments are all padded this way (02 section 2.12).
 *
 * @throws TransactionError `ResizeError` if the list is empty.
 */
export function padToPowerOfTwo<T>(list: readonly T[]): T[] {
  const last = list.at(-1);
  if (last === undefined)
    throw new TransactionError("range-proof", "ResizeError", "cannot pad an empty list");
  const padded = [...list];
  while (!isPowerOfTwo(padded.length)) padded.push(last);
  return padded;
}

export function isPowerOfTwo(n: number): boolean {
  return n > 0 && Number.isInteger(Math.log2(n));
}
