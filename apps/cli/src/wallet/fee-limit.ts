import { UserError } from "@mobilecoin-ts/operations";
import { type Amount, formatAmount } from "@mobilecoin-ts/sdk";
import { isUnusualFee, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";

/**
 * Checks the fee of one transaction before a command passes it to the SDK as a limit, which then allows any fee up to it.
 *
 * @param maxFee The value of `--max-fee`.
 * @throws UserError if the fee exceeds `maxFee`, or is unusual and `maxFee` is undefined.
 */
export function requireAllowedFee(
  fee: Amount,
  maxFee: bigint | undefined,
  network: TokenSource,
  advice?: string,
): void {
  if (maxFee === undefined ? isUnusualFee(fee.value, fee.tokenId) : fee.value > maxFee)
    throw new UserError(describeHighFee(fee, maxFee, network), advice === undefined ? {} : { advice });
}

/** Returns the problem with a fee that exceeds `--max-fee` or, without that option, the default limit. */
export function describeHighFee(fee: Amount, maxFee: bigint | undefined, network: TokenSource): string {
  const problem =
    maxFee === undefined
      ? "which is more than ten times the usual fee, so it needs --max-fee"
      : `but --max-fee is ${formatAmount({ ...fee, value: maxFee }, network)}`;
  return `the fee is ${formatAmount(fee, network)}, ${problem}`;
}
