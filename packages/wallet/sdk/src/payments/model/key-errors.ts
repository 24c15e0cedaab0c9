/** Recognizes the errors about an idempotency key. The service client loads this module without the rest of the SDK. */
import { CodedError } from "@mobilecoin-ts/runtime";
import { SdkError } from "../../error.ts";

/** Returns why an error of the SDK or the service rejects a call's key, or undefined if it does not. */
export function readKeyRejection(error: unknown): "cancelled" | "otherTerms" | undefined {
  if (!isKeyError(error) || error.code !== "IdempotencyKeyReused") return undefined;
  return error.data.by === "cancellation" ? "cancelled" : "otherTerms";
}

/** Returns whether an error means that the ledger shows another payment, and not a cancellation, under the key. */
export function isReusedInLedger(error: unknown): boolean {
  return (
    readKeyRejection(error) === "otherTerms" && error instanceof SdkError && error.data.outcome === undefined
  );
}

/** Returns whether an error reports another use of the key, which matters more to a caller than a stop. */
export function isKeyError(error: unknown): error is CodedError<string> {
  // Unlike `CodedError`, `SdkError` also matches the errors of another copy of the SDK.
  const isCoded = error instanceof SdkError || error instanceof CodedError;
  return isCoded && ["IdempotencyKeyReused", "IdempotencyKeyContested"].includes(error.code);
}

/** Returns whether a call was rejected as a repeat. The error describes an earlier payment, and not the call's own. */
export function isRepeatedPayment(error: unknown): boolean {
  return error instanceof SdkError && error.code === "RepeatedPayment";
}
