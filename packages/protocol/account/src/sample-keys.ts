import { Hc128Rng } from "@mobilecoin-ts/crypto";
import type { FogInfo } from "./account-key.ts";
import type { MnemonicKeyFile } from "./key-file.ts";
import { mnemonicFromEntropy } from "./mnemonic.ts";

/** An account in a sample key set, with its file name (without the extension). */
export interface SampleKey {
  readonly name: string;
  readonly file: MnemonicKeyFile;
}

/** The seed of the reference's default sample keys, which is 32 bytes of 0x01. */
export const DEFAULT_SAMPLE_SEED: Uint8Array = new Uint8Array(32).fill(1);

/**
 * Returns the deterministic accounts that test networks are funded with. Their keys are public, so
 * never use them for real funds. Each account uses the next 32 bytes of HC-128 output as its BIP-39 entropy.
 *
 * @see 01 section 2.12.4
 */
export function sampleKeys(
  count: number,
  fog?: FogInfo,
  seed: Uint8Array = DEFAULT_SAMPLE_SEED,
): SampleKey[] {
  const rng = new Hc128Rng(seed);
  return Array.from({ length: count }, (_, i) => {
    const file = { kind: "mnemonic", mnemonic: mnemonicFromEntropy(rng.bytes(32)), accountIndex: 0 } as const;
    return { name: `account_keys_${i}`, file: fog === undefined ? file : { ...file, fog } };
  });
}

/** Compares file names in the order in which a directory's key files are read: by name length, then bytewise. */
export function compareKeyFileNames(a: string, b: string): number {
  if (a.length !== b.length) return a.length - b.length;
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
