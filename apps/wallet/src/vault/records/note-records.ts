import { record, text } from "@mobilecoin-ts/documents";

/** The user's notes, by the key of the entry or address that each one describes. */
export const notesShape = record(text);
