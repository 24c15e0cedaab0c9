import { hexToBytes } from "@mobilecoin-ts/crypto";

/** The size of a burn memo, in bytes. */
const LENGTH = 64;

/** Returns whether the text fits in a burn memo. */
export function isRedemption(text: string): boolean {
  return isHex(text) || new TextEncoder().encode(text.trim()).length <= LENGTH;
}

/** Encodes a burn memo from 64 bytes of hex, or from as much of the text as fits. */
export function redemptionMemo(text: string): Uint8Array {
  if (isHex(text)) return hexToBytes(text.trim());
  const memo = new Uint8Array(LENGTH);
  new TextEncoder().encodeInto(text.trim(), memo);
  return memo;
}

function isHex(text: string): boolean {
  return new RegExp(`^[0-9a-f]{${2 * LENGTH}}$`, "i").test(text.trim());
}
