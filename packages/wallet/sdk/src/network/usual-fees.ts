// Pages load this module, so it must not import cryptography.
import type { Amount } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";

/** The minimum fees on the public networks, in smallest units, by token id. full-service assumes them while it is offline. */
export const USUAL_FEES: ReadonlyMap<bigint, bigint> = new Map([
  [0n, 400_000_000n],
  [1n, 2_560n],
]);

/** A fee above this multiple of the usual fee indicates a mistake or fraud. */
const MAX_FEE_MULTIPLE = 10n;

/** Returns the highest fee that needs no `maxFee`, or undefined for a token without a usual fee. */
export function findDefaultFeeLimit(tokenId: bigint): bigint | undefined {
  const usual = USUAL_FEES.get(tokenId);
  return usual === undefined ? undefined : usual * MAX_FEE_MULTIPLE;
}

/** Returns whether a fee is unreasonably high. Returns false for a token without a usual fee. */
export function isUnusualFee(fee: bigint, tokenId: bigint): boolean {
  return fee > (findDefaultFeeLimit(tokenId) ?? fee);
}

/** Checks a fee for which neither the app nor the user has given a limit. @throws SdkError `FeeTooHigh`. */
export function requireUsualFee({ value: fee, tokenId }: Amount): void {
  if (!isUnusualFee(fee, tokenId)) return;
  const message = `the fee is ${fee}, which is more than ten times the usual fee; try again later, or pass maxFee to allow it`;
  throw new SdkError("FeeTooHigh", message, { data: { fee, tokenId } });
}

/** Returns the fee to assume until the network reports one. An unknown token's fee is at least one unit. */
export function estimateFee(tokenId: bigint): bigint {
  return USUAL_FEES.get(tokenId) ?? 1n;
}
