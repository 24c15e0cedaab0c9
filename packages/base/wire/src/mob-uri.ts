import { withoutBlanks } from "@mobilecoin-ts/documents";
import { WireError } from "./error.ts";

// Matches any authority, followed by `b58` and the code. Further segments, the query and the fragment are ignored.
const MOB_URI = /^mob:(?:\/\/[^/?#]*)?\/b58\/([^/?#]+)(?:[/?#]|$)/i;

/** Matches percent-encoded whitespace and invisible characters. */
const ENCODED_BLANKS = /%(?:0[9ad]|20|c2%a0|e2%80%8[b-f]|ef%bb%bf)/gi;

/**
 * Extracts the printable code from a `mob:` URI, without validating the code (01 section 2.14.1). Whitespace, line
 * breaks and invisible characters are ignored, and the part before the code is case-insensitive.
 *
 * @throws WireError `MobUri`
 */
export function parseMobUri(text: string): string {
  const code = MOB_URI.exec(withoutBlanks(text).replace(ENCODED_BLANKS, ""))?.[1];
  if (code === undefined) throw new WireError("MobUri", "is not of the form mob:///b58/<code>", "mob URI");
  return code;
}

/** Returns the `mob:` URI for a printable code. */
export function formatMobUri(code: string): string {
  return `mob:///b58/${code}`;
}
