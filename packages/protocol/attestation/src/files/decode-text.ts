import { DocumentError, decodeText } from "@mobilecoin-ts/documents";

/**
 * Decodes a file as text and normalizes its line endings to LF. Returns undefined for binary content, such as a DER
 * certificate.
 */
export function textOf(content: Uint8Array): string | undefined {
  try {
    return withLineFeeds(decodeText(content));
  } catch (error) {
    if (error instanceof DocumentError) return undefined;
    throw error;
  }
}

/** Normalizes line endings to LF, because some PEM parsers do not accept other line endings. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}
