import { VaultError } from "../vault/error.ts";
import { words } from "./words.ts";

/** Returns a localized, user-facing message for a vault error. */
export function explainError(error: unknown): string {
  return error instanceof VaultError ? words.errors[error.code] : words.otherError;
}
