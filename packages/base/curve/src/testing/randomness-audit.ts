import { Point } from "../point.ts";
import { Scalar } from "../scalar.ts";

interface Draw {
  readonly bytes: Uint8Array;
  /** For each byte, 1 if a value has claimed it. */
  readonly claimed: Uint8Array;
}

/**
 * Records the output of `crypto.getRandomValues` until it is disposed, so that a test can trace values back to it.
 *
 * Each recorded byte can be claimed once. A value that is claimed is therefore fresh, has its full width, depends on no
 * key or public data, and shares no randomness with any other claimed value.
 */
export class RandomnessAudit implements Disposable {
  readonly #draws: Draw[] = [];
  readonly #original = crypto.getRandomValues;

  constructor() {
    const fill = this.#original.bind(crypto);
    crypto.getRandomValues = (array) => {
      const filled = fill(array);
      this.record(new Uint8Array(filled.buffer, filled.byteOffset, filled.byteLength));
      return filled;
    };
  }

  /** Adds the output of another platform generator, such as that of `node:crypto`. */
  record(bytes: Uint8Array): void {
    this.#draws.push({ bytes: new Uint8Array(bytes), claimed: new Uint8Array(bytes.length) });
  }

  /** Claims and returns the first `length` unclaimed bytes that match. Returns undefined if there are none. */
  tryClaim(length: number, matches: (bytes: Uint8Array) => boolean): Uint8Array | undefined {
    // Searching the short draws first avoids most of a range proof's thousands of scalars.
    for (const { bytes, claimed } of this.#draws.toSorted((a, b) => a.bytes.length - b.bytes.length)) {
      for (let at = 0; at + length <= bytes.length; at += length) {
        if (claimed[at] === 1 || claimed.subarray(at, at + length).includes(1)) continue;
        const candidate = bytes.slice(at, at + length);
        if (!matches(candidate)) continue;
        claimed.fill(1, at, at + length);
        return candidate;
      }
    }
    return undefined;
  }

  /** Claims and returns `length` bytes that match. Throws an error that names the value if there are none. */
  claimMatching(name: string, length: number, matches: (bytes: Uint8Array) => boolean): Uint8Array {
    const bytes = this.tryClaim(length, matches);
    if (bytes !== undefined) return bytes;
    throw new Error(`${name} does not come from ${length} unused bytes of the platform's generator`);
  }

  /** Claims and returns the bytes that equal `value`, or that `derive` maps to it. Throws if there are none. */
  claim(name: string, length: number, value: Uint8Array, derive = (bytes: Uint8Array) => bytes): Uint8Array {
    return this.claimMatching(name, length, (bytes) => {
      const derived = derive(bytes);
      return derived.length === value.length && derived.every((byte, i) => byte === value[i]);
    });
  }

  /** Claims the 64 bytes that reduce to a scalar. Throws if there are none. */
  claimScalar(name: string, scalar: Scalar): void {
    this.claim(name, 64, scalar.toBytes(), (bytes) => Scalar.fromBytesWide(bytes).toBytes());
  }

  /** Claims and returns the 64 bytes that reduce to the private key of an encoded point. Throws if there are none. */
  claimPrivateKey(name: string, publicKey: Uint8Array): Uint8Array {
    const point = Point.decode(publicKey);
    return this.claimMatching(name, 64, (bytes) =>
      Point.multiplyBase(Scalar.fromBytesWide(bytes)).equals(point),
    );
  }

  /** Claims and returns the 32-byte key for which `decrypt` does not throw. Throws if there is none. */
  claimCipherKey(name: string, decrypt: (key: Uint8Array) => unknown): Uint8Array {
    return this.claimMatching(name, 32, (key) => {
      try {
        decrypt(key);
        return true;
      } catch {
        // A wrong key fails authentication. If every key fails, `claimMatching` throws.
        return false;
      }
    });
  }

  [Symbol.dispose](): void {
    crypto.getRandomValues = this.#original;
  }
}
