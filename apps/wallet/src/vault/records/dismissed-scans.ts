import { list, text } from "@mobilecoin-ts/documents";

/** The keys of the recovery scan offers that the user has dismissed. */
export const dismissedScansShape = list(text);
