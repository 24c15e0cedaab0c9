import { messages } from "../start/messages.ts";
import { VaultError } from "../vault/error.ts";

/** Returns a localized, user-facing message for a vault error. */
export function explainError(error: unknown): string {
  return error instanceof VaultError ? messages.errors[error.code] : messages.unexpectedError;
}
