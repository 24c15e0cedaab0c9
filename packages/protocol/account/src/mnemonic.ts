import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { toPlainBytes } from "@mobilecoin-ts/runtime/internal";
import { entropyToMnemonic, mnemonicToSeedSync, mnemonicToSeedWebcrypto } from "@scure/bip39";
import { wordlist } from "@scure/bip39/wordlists/english.js";
import { AccountError } from "./error.ts";
import { readPhrase } from "./phrase.ts";

/** The entropy lengths that BIP-39 supports, in bytes. 32 bytes produce the usual 24 words. */
export const MNEMONIC_ENTROPY_LENGTHS: readonly number[] = [16, 20, 24, 28, 32];

/**
 * Generates a random recovery phrase of 24 English words.
 *
 * @param random The source of random bytes, for tests. Defaults to the system's secure generator.
 * @returns The words, separated by spaces.
 * @example
 * ```ts
 * import { AccountKey, generateMnemonic } from "@mobilecoin-ts/client";
 *
 * const phrase = generateMnemonic(); // Anyone who has it can spend the funds.
 * const account = AccountKey.fromMnemonic(phrase);
 * ```
 */
export function generateMnemonic(random: RandomBytes = systemRandom): string {
  return mnemonicFromEntropy(random(32));
}

/**
 * Returns the recovery phrase for 16, 20, 24, 28 or 32 bytes of entropy. Throws `MnemonicSize` for any other length.
 */
export function mnemonicFromEntropy(entropy: Uint8Array): string {
  if (!MNEMONIC_ENTROPY_LENGTHS.includes(entropy.length)) {
    throw new AccountError(
      "MnemonicSize",
      `entropy must be 16, 20, 24, 28 or 32 bytes, got ${entropy.length}`,
      {
        data: { found: entropy.length },
      },
    );
  }
  return entropyToMnemonic(toPlainBytes(entropy), wordlist);
}

/** Returns the words in the 2,048-word BIP-39 list that start with `prefix`. Use it for autocompletion. */
export function mnemonicWords(prefix = ""): readonly string[] {
  const normalized = prefix.trim().toLowerCase();
  return wordlist.filter((word) => word.startsWith(normalized));
}

/** Returns the entropy of a recovery phrase, in any format that `readPhrase` accepts. Throws `InvalidMnemonic`. */
export function mnemonicEntropy(mnemonic: string): Uint8Array {
  return readPhrase(mnemonic).entropy;
}

/**
 * Returns the 64-byte BIP-39 seed of a recovery phrase. The BIP-39 passphrase is always empty. Throws
 * `InvalidMnemonic`.
 */
export function mnemonicSeed(mnemonic: string): Uint8Array {
  const phrase = normalizeMnemonic(mnemonic);
  // Node.js derives the seed about 20 times faster. A normalized phrase is ASCII, so it is already in NFKD form.
  const native = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (native === undefined) return mnemonicToSeedSync(phrase);
  return new Uint8Array(native.pbkdf2Sync(phrase, "mnemonic", 2048, 64, "sha512"));
}

/**
 * Derives the same seed as `mnemonicSeed`, using Web Crypto if it is available, which is about 20 times faster in
 * browsers. Rejects with `InvalidMnemonic`.
 */
export async function deriveMnemonicSeed(mnemonic: string): Promise<Uint8Array> {
  const phrase = normalizeMnemonic(mnemonic);
  const hasWebCrypto = globalThis.crypto?.subtle !== undefined;
  return hasWebCrypto ? mnemonicToSeedWebcrypto(phrase) : mnemonicToSeedSync(phrase);
}

/**
 * Returns a recovery phrase in the canonical form that other software accepts: lowercase words separated by single
 * spaces. Throws `InvalidMnemonic`.
 */
export function normalizeMnemonic(mnemonic: string): string {
  return readPhrase(mnemonic).text;
}
