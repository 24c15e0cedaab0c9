import { explainError } from "../errors/explain-error.ts";
import { failureReasonOf } from "../errors/transfers/failure.ts";
import { messages } from "../errors/transfers/messages.ts";

/** Returns a localized, user-facing message for an error from a Ledger device or the vault. */
export function explainDeviceError(error: unknown): string {
  const reason = failureReasonOf(error);
  return reason === "unexpected" ? explainError(error) : messages.failures[reason];
}
