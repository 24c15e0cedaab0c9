import { SdkError } from "@mobilecoin-ts/sdk";
import { WalletServiceError } from "../../model/error.ts";

/**
 * Returns `NotSynced` if the SDK attributes a shortage of funds to blocks that it has yet to read, and otherwise
 * undefined. Clients receive `FogUnavailable` unchanged, because it names the service that is behind.
 */
export function toNotSynced(cause: unknown): WalletServiceError | undefined {
  if (!(cause instanceof SdkError) || cause.code === "FogUnavailable") return undefined;
  if (cause.data.blocksBehind === undefined) return undefined;
  return new WalletServiceError("NotSynced", describeDelay(cause), { retryable: true, cause });
}

/**
 * Returns the message for a delayed payment. `blocksBehind` also counts the old blocks of a background scan, so only the
 * SDK knows the reason. Its messages for a shortfall are replaced, because they read like a final rejection.
 */
function describeDelay({ code, data, message }: SdkError): string {
  const lag = `the account is ${data.blocksBehind} block(s) behind the network`;
  const advice = "retry when it has caught up";
  if (code === "InsufficientFunds")
    return `${lag}, and the funds found so far do not cover the payment; ${advice}`;
  if (code === "WouldNeedDefragmentation")
    return `${lag}, and the funds found so far are in too many outputs for one transaction; ${advice}`;
  return message;
}
