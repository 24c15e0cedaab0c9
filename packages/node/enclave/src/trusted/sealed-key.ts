import { EnclaveError } from "../error.ts";
import { type SealKeys, seal, unseal } from "./seal.ts";

/** Seals data so that only this program on this machine can read it. */
export interface Sealing {
  seal(plaintext: Uint8Array): Uint8Array;
  /** Returns the plaintext. Throws if the data was sealed elsewhere or has been modified. */
  unseal(sealed: Uint8Array): Uint8Array;
}

/** Returns a `Sealing` for one purpose. It cannot unseal data that was sealed for another purpose. */
export function sealingFor(keys: SealKeys, purpose: string): Sealing {
  return {
    seal: (plaintext) => seal(keys, purpose, plaintext),
    unseal: (sealed) => unseal(keys, purpose, sealed),
  };
}

/** A key and its sealed form, which the host stores for the next run (see `SealedKeyFile`). */
export interface SealedKey {
  readonly key: Uint8Array;
  readonly sealed: Uint8Array;
}

/**
 * Returns a 32-byte key that persists across restarts. Unseals the key from an earlier run if there is one, and
 * otherwise creates a new key.
 *
 * @throws EnclaveError `Unseal` if the unsealed data is not 32 bytes long, and any error from `sealing`.
 */
export function sealedKey(
  sealing: Sealing,
  sealed: Uint8Array | undefined,
  make: () => Uint8Array,
): SealedKey {
  if (sealed === undefined) {
    const key = make();
    return { key, sealed: sealing.seal(key) };
  }
  const key = sealing.unseal(sealed);
  if (key.length !== 32)
    throw new EnclaveError("Unseal", `the sealed data is not a key: expected 32 bytes, got ${key.length}`);
  return { key, sealed };
}
