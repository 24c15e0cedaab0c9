import { reasonOf } from "@mobilecoin-ts/runtime";
import { formatTokenAmount, SdkError } from "@mobilecoin-ts/sdk";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import type { Terminal } from "../terminal/terminal.ts";
import { describeHighFee } from "./fee-limit.ts";

/** Returns a callback that prints the reason for a retry. Each distinct reason is printed only once. */
export function retryReporter(
  terminal: Terminal,
  tokenId: bigint,
  network: TokenSource,
): (reason: unknown) => void {
  const reported = new Set<string>();
  return (reason) => {
    const text = reasonOf(formatFees(reason, tokenId, network));
    if (!reported.has(text)) terminal.err.write(`retrying the same payment: ${text}\n`);
    reported.add(text);
  };
}

/**
 * Returns an error in which any `FeeTooHigh` message uses the token's unit and the command's option name.
 *
 * @param maxFee The value of `--max-fee`.
 */
export function formatFees(error: unknown, tokenId: bigint, network: TokenSource, maxFee?: bigint): unknown {
  if (!(error instanceof SdkError)) return error;
  const { code, data, retryable } = error;
  if (code === "FeeTooHigh") {
    const fee = BigInt(data.fee ?? 0);
    const format = (value: bigint) => formatTokenAmount(value, tokenId, network);
    const message =
      data.maxFee === undefined || data.maxFee === maxFee
        ? describeHighFee({ value: fee, tokenId }, maxFee, network)
        : `the fee is ${format(fee)}, but at most ${format(BigInt(data.maxFee))} was approved`;
    return new SdkError("FeeTooHigh", message, { data });
  }
  const cause = formatFees(error.cause, tokenId, network, maxFee);
  if (cause === error.cause) return error;
  return new SdkError(code, error.message.replace(reasonOf(error.cause), reasonOf(cause)), {
    data,
    retryable,
    cause,
  });
}
