import { reasonOf } from "@mobilecoin-ts/runtime";
import { formatTokenAmount, SdkError } from "@mobilecoin-ts/sdk";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import type { Terminal } from "../terminal/terminal.ts";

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

/** Returns an error in which any `FeeTooHigh` message uses the token's unit and omits the SDK's option name. */
export function formatFees(error: unknown, tokenId: bigint, network: TokenSource): unknown {
  if (!(error instanceof SdkError)) return error;
  const { code, data, retryable } = error;
  if (code === "FeeTooHigh") {
    const [fee, limit] = [data.fee, data.maxFee].map((value) =>
      formatTokenAmount(BigInt(value ?? 0), tokenId, network),
    );
    return new SdkError("FeeTooHigh", `the fee is ${fee}, but at most ${limit} was approved`, { data });
  }
  const cause = formatFees(error.cause, tokenId, network);
  if (cause === error.cause) return error;
  return new SdkError(code, error.message.replace(reasonOf(error.cause), reasonOf(cause)), {
    data,
    retryable,
    cause,
  });
}
