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
  readonly #seen: Uint8Array[] = [];

  /** Records observed bytes. */
  see(bytes: Uint8Array): void {
    this.#seen.push(Uint8Array.from(bytes));
  }

  /** Returns the observed fragments of a secret, excluding those that also appear in public data. */
  leaked(secret: Uint8Array, known: readonly Uint8Array[] = []): string[] {
    const windows = secretWindows(secret, known);
    // Comparing the first three bytes as a number avoids creating a string for each of millions of observed windows.
    const prefixes = new Set([...windows].map((window) => Number.parseInt(window.slice(0, 6), 16)));
    const found = new Set<string>();
    for (const bytes of this.#seen) {
      for (let i = 0; i + WINDOW <= bytes.length; i++) {
        if (!prefixes.has((bytes[i]! << 16) | (bytes[i + 1]! << 8) | bytes[i + 2]!)) continue;
        const window = bytesToHex(bytes.subarray(i, i + WINDOW));
        if (windows.has(window)) found.add(window);
      }
    }
    return [...found];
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
