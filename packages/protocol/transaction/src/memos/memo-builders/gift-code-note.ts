import { TransactionError } from "../../error.ts";
import { encodeNote } from "../memo-field.ts";
import { memoBuilderError } from "./memo-builder.ts";

/** Throws `BadInputs` if a note is too long for its memo or cannot be encoded as UTF-8. */
export function requireGiftCodeNote(note: string, maxBytes: number): void {
  try {
    encodeNote(note, maxBytes);
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw memoBuilderError("BadInputs", `invalid gift code note: ${cause.message}`, {
      cause,
      data: { max: maxBytes },
    });
  }
}
