import { failureReasonOf } from "../pay/failure.ts";
import { messages } from "../pay/messages.ts";
import { explainError } from "../start/explain-error.ts";

/** Returns a localized, user-facing message for an error from a Ledger device or the vault. */
export function explainDeviceError(error: unknown): string {
  const reason = failureReasonOf(error);
  return reason === "unexpected" ? explainError(error) : messages.failures[reason];
}
