import { hexToBytes } from "@mobilecoin-ts/crypto";
import { DocumentError, decodeText } from "@mobilecoin-ts/documents";
import { findEncoded } from "../../codes/codes-in.ts";

/** Encodes a receipt as base64 for sharing. */
export function receiptToText(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes));
}

/** The maximum receipt size in bytes. Real receipts are about 150 bytes. */
const MAX_BYTES = 1024;

/** The minimum length of an encoded receipt, which holds several keys. */
const MIN_TEXT_LENGTH = 100;

/** Decodes base64, base64url or hex, ignoring whitespace. Returns undefined for anything else. */
export function receiptFromText(text: string): Uint8Array | undefined {
  const compact = findEncoded(text, MIN_TEXT_LENGTH) ?? text.replace(/\s+/g, "");
  if (compact === "" || compact.length > 2 * MAX_BYTES) return undefined;
  if (/^(?:[0-9a-f]{2})+$/i.test(compact)) return hexToBytes(compact);
  try {
    const plain = atob(compact.replaceAll("-", "+").replaceAll("_", "/"));
    return Uint8Array.from(plain, (character) => character.charCodeAt(0));
  } catch {
    return undefined;
  }
}

/** Reads a receipt from a binary or text file. Returns undefined if the file is too large or its text is invalid. */
export function receiptFromFile(bytes: Uint8Array): Uint8Array | undefined {
  if (bytes.length > 2 * MAX_BYTES) return undefined;
  try {
    return receiptFromText(decodeText(bytes));
  } catch (error) {
    // A binary receipt contains keys, which are not valid text.
    if (error instanceof DocumentError) return bytes;
    throw error;
  }
}
