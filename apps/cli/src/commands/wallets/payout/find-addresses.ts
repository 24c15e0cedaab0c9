import { withoutBlanks } from "@mobilecoin-ts/documents";

/** Returns the parts of a text that look like an address code. They are not decoded, so a mistyped address is included. */
export function findAddresses(text: string): readonly string[] {
  const codes = withoutBlanks(text).match(/[1-9A-HJ-NP-Za-km-z]{90,4000}/g) ?? [];
  // Hexadecimal receipts and long words lack one of these kinds of character.
  return codes.filter((code) => /\d/.test(code) && /[g-z]/.test(code) && /[G-Z]/.test(code));
}

/** Returns whether any part of a text looks like an address code. */
export function containsAddress(text: string): boolean {
  return findAddresses(text).length > 0;
}
