import { DocumentError } from "@mobilecoin-ts/documents";
import { explainError } from "./explain-error.ts";
import { messages } from "./messages.ts";

/** Returns a localized, user-facing message for an error that occurred while a file was read. */
export function explainFileError(error: unknown): string {
  return error instanceof DocumentError ? messages.notTextFile : explainError(error);
}
