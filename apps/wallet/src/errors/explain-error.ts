import { VaultError } from "../vault/error.ts";
import { messages } from "./messages.ts";

/** Returns a localized, user-facing message for a vault error. */
export function explainError(error: unknown): string {
  return error instanceof VaultError ? messages.errors[error.code] : messages.unexpectedError;
}
