import { signal } from "@preact/signals";

/** The text of an offer passed from another screen, such as the Pay box. */
export const offerToTake = signal<string>("");

/** Encodes an offer as base64 for messages and files. At thousands of bytes, offers are too large for a QR code. */
export function offerText(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/** Decodes an offer. Returns undefined if the text is too short or is not base64. */
export function readOfferText(text: string): Uint8Array | undefined {
  const plain = text.replace(/\s/g, "").replaceAll("-", "+").replaceAll("_", "/");
  if (!/^[A-Za-z0-9+/]{2000,}={0,2}$/.test(plain)) return undefined;
  try {
    return Uint8Array.from(atob(plain), (character) => character.charCodeAt(0));
  } catch {
    return undefined;
  }
}
