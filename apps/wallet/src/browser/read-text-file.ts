import { DocumentError, decodeText } from "@mobilecoin-ts/documents";

/**
 * Reads a UTF-8 or UTF-16 text file, with or without a byte order mark. Any other file is decoded as UTF-8 with
 * replacement characters, and left to the caller's validation.
 */
export async function readTextFile(file: Blob): Promise<string> {
  try {
    return decodeText(new Uint8Array(await file.arrayBuffer()));
  } catch (error) {
    if (error instanceof DocumentError) return file.text();
    throw error;
  }
}
