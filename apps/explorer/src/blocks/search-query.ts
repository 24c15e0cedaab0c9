import { bytesToHex } from "@mobilecoin-ts/crypto";
import { parseQuery } from "@mobilecoin-ts/explorer-api/internal";

/**
 * Returns the block number or the hex key that the API can look up for this text. Returns undefined for any other text,
 * which may be a secret and must not appear in a request or a URL.
 */
export function toSearchQuery(text: string): string | undefined {
  const parsed = parseQuery(text);
  if (parsed?.kind === "number") return `${parsed.value}`;
  return parsed === undefined || mayBeWords(text.trim()) ? undefined : bytesToHex(parsed.value);
}

/** Returns the path of a query's results, which is equal in the app and in the API. */
export function toSearchPath(query: string): string {
  return `/search?q=${query}`;
}

/** Detects words, such as part of a recovery phrase, whose 43 letters are also a key in unpadded base64. */
function mayBeWords(text: string): boolean {
  const isUnpaddedBase64 = /[g-wyz]/i.test(text) && !text.includes("=");
  return isUnpaddedBase64 && (/\s/.test(text) || !/.[A-Z]/.test(text));
}
