import { MNEMONIC_ENTROPY_LENGTHS, mnemonicFromEntropy, mnemonicWords } from "@mobilecoin-ts/account";
import { readWords } from "@mobilecoin-ts/account/internal/phrase";
import { nearestNames } from "@mobilecoin-ts/documents";
import { VaultError } from "../error.ts";
import type { PhraseMistake, PhraseReading } from "../vault.ts";
import { readSecret, wordsOf } from "./account-secret.ts";

/** The number of similar words tried for each word when the checksum does not match. */
const NEAR_WORDS = 8;
const MAX_SUGGESTIONS = 3;
const FULL_LENGTH = 24;

/**
 * Parses a recovery phrase or a part of one, and looks for likely mistakes if it is invalid.
 *
 * @throws VaultError `UnsupportedAccountIndex`
 */
export function readPhrase(text: string): PhraseReading {
  try {
    const secret = readSecret(text);
    const words = wordsOf(secret);
    if (secret.kind === "rootEntropy") return { words, isValid: true, isRootEntropy: true };
    // A view key file has no words.
    return words.length > 0
      ? { words, isValid: true }
      : { words, isValid: false, mistake: findMistake(words) };
  } catch (error) {
    if (!(error instanceof VaultError && error.code === "InvalidPhrase")) throw error;
    const normalized = text.normalize("NFKC").toLowerCase();
    const characters = normalized.replace(/^\s*0x|[^\p{L}\d]/gu, "");
    if (resemblesRootEntropy(characters) || isHexGroups(normalized)) {
      const mistake = { type: "rootEntropy", count: characters.length } as const;
      return { words: characters.match(/.{1,4}/g) ?? [], isValid: false, mistake };
    }
    const words = readWords(text);
    return { words, isValid: false, mistake: findMistake(words) };
  }
}

/** Returns whether nearly all characters are hex digits, which is not true even of a numbered list of words. */
function resemblesRootEntropy(characters: string): boolean {
  const digits = characters.match(/[0-9a-f]/g)?.length ?? 0;
  return /\d/.test(characters) && digits >= 16 && digits >= 0.9 * characters.length;
}

/** Returns whether the text is groups of four hex digits, however few. */
function isHexGroups(text: string): boolean {
  const groups = text.match(/[\p{L}\d]+/gu) ?? [];
  return /\d/.test(text) && groups.every((group) => /^[0-9a-f]{4}$/.test(group));
}

function findMistake(words: readonly string[]): PhraseMistake {
  // A change that makes the checksum of a partial phrase match would lead to another account. So would one to a doubled half.
  const isDoubled = words.slice(FULL_LENGTH / 2).every((word, index) => word === words[index]);
  const isComplete = words.length === FULL_LENGTH && !isDoubled;
  const list = mnemonicWords();
  const unknown = words.findIndex((word) => !list.includes(word));
  if (unknown >= 0) {
    const near = nearestNames(words[unknown]!, list, NEAR_WORDS);
    const valid = near.filter((word) => isComplete && isPhrase(words.with(unknown, word)));
    return {
      type: "unknownWord",
      position: unknown + 1,
      near: (valid.length > 0 ? valid : near).slice(0, MAX_SUGGESTIONS),
    };
  }
  const lengths = MNEMONIC_ENTROPY_LENGTHS.map((length) => (length * 3) / 4);
  if (!lengths.includes(words.length)) return { type: "length", count: words.length };
  return { type: "checksum", ...(isComplete ? likelyMistakes(words) : { swapped: [], mistaken: [] }) };
}

/** Finds adjacent swaps and single-word substitutions that would make the checksum match. */
function likelyMistakes(
  words: readonly string[],
): Omit<Extract<PhraseMistake, { type: "checksum" }>, "type"> {
  const swapped = words.flatMap((word, i) => {
    const next = words[i + 1];
    const isValid = next !== undefined && next !== word && isPhrase(words.with(i, next).with(i + 1, word));
    return isValid ? [i + 1] : [];
  });
  const list = mnemonicWords();
  const mistaken = words.flatMap((word, i) =>
    nearestNames(word, list, NEAR_WORDS)
      .filter((near) => near !== word && isPhrase(words.with(i, near)))
      .map((near) => ({ position: i + 1, near })),
  );
  return { swapped: swapped.slice(0, MAX_SUGGESTIONS), mistaken: mistaken.slice(0, MAX_SUGGESTIONS) };
}

/** Returns whether the checksum matches, by regenerating the phrase from its entropy. */
function isPhrase(words: readonly string[]): boolean {
  const list = mnemonicWords();
  const bits = words.map((word) => list.indexOf(word).toString(2).padStart(11, "0")).join("");
  const bytes = bits.slice(0, (bits.length * 32) / 33).match(/.{8}/g) ?? [];
  const entropy = Uint8Array.from(bytes, (byte) => Number.parseInt(byte, 2));
  return (
    MNEMONIC_ENTROPY_LENGTHS.includes(entropy.length) && mnemonicFromEntropy(entropy) === words.join(" ")
  );
}
