import { bytesToHex } from "@mobilecoin-ts/crypto";

/**
 * The length of the byte windows to search for. It is long enough to avoid chance matches, and short enough not to be
 * split by message framing.
 */
const WINDOW = 20;

function windowsOf(bytes: Uint8Array): Set<string> {
  const hex = bytesToHex(bytes);
  const windows = new Set<string>();
  for (let i = 0; i + 2 * WINDOW <= hex.length; i += 2) windows.add(hex.slice(i, i + 2 * WINDOW));
  return windows;
}

/** Searches observed bytes for fragments of secrets. */
export class LeakSearch {
  readonly #seen = new Set<string>();

  /** Records observed bytes. */
  see(bytes: Uint8Array): void {
    for (const window of windowsOf(bytes)) this.#seen.add(window);
  }

  /** Returns the observed fragments of a secret, excluding those that also appear in public data. */
  leaked(secret: Uint8Array, known: readonly Uint8Array[] = []): string[] {
    return [...secretWindows(secret, known)].filter((window) => this.#seen.has(window));
  }
}

/** Returns the fragments of a secret that do not appear in public data. */
export function secretWindows(secret: Uint8Array, known: readonly Uint8Array[]): Set<string> {
  const windows = windowsOf(secret);
  for (const bytes of known) for (const window of windowsOf(bytes)) windows.delete(window);
  return windows;
}

/** Returns public 32-byte values with the length prefix that encodings add. */
export function knownValues(values: readonly Uint8Array[]): Uint8Array[] {
  return values.map((value) => Uint8Array.of(value.length, ...value));
}
