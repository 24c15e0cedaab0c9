import { nearestNames, withoutColours } from "@mobilecoin-ts/documents";
import { mnemonicToEntropy } from "@scure/bip39";
import { wordlist } from "@scure/bip39/wordlists/english.js";
import { AccountError } from "./error.ts";

/**
 * The maximum input length, in characters. A 24-word phrase with numbers, punctuation and line breaks is only a few
 * hundred characters long.
 */
const MAX_PHRASE_LENGTH = 10_000;

/**
 * The prefix length that uniquely identifies every word in the list. Steel backup plates store only this many letters.
 */
const ABBREVIATION_LENGTH = 4;

const WORDS: ReadonlySet<string> = new Set(wordlist);
const PHRASE_LENGTHS: readonly number[] = [12, 15, 18, 21, 24];

const NOT_A_PHRASE =
  "not a recovery phrase: expected 12, 15, 18, 21 or 24 English BIP-39 words with a valid checksum";

export interface Phrase {
  /** The lowercase words separated by single spaces, as used for key derivation. */
  readonly text: string;
  readonly entropy: Uint8Array;
}

/**
 * Parses a recovery phrase in the formats in which people store it. The phrase may be in any letter case, numbered
 * (including in columns), labeled, under a title, or abbreviated to four letters per word. It may contain commas,
 * quotation marks, line breaks, and the invisible characters that messaging apps and web pages insert.
 *
 * An error message quotes at most one incorrect word, with its position and the closest valid words. It quotes nothing
 * from text that is not a phrase, because that text could be a different secret.
 *
 * @throws AccountError `InvalidMnemonic`
 */
export function readPhrase(text: string): Phrase {
  if (text.length > MAX_PHRASE_LENGTH) throw invalidMnemonic(NOT_A_PHRASE);
  const readings = readingsOf(text).map(expanded);
  for (const words of readings) {
    const entropy = entropyOf(words);
    if (entropy !== undefined) return { text: words.join(" "), entropy };
  }
  throw explain(findLikeliest(readings));
}

/** Returns the words of an incomplete or mistyped phrase, in any format that `readPhrase` accepts. */
export function readWords(text: string): readonly string[] {
  return findLikeliest(readingsOf(text.slice(0, MAX_PHRASE_LENGTH)).map(expanded));
}

/**
 * Returns whether a text seems to contain a recovery phrase, in any format that `readPhrase` accepts. It tolerates
 * surrounding text and two mistyped words in twelve. In ordinary sentences, far fewer words are in the list.
 */
export function resemblesPhrase(text: string): boolean {
  const isNearPhrase = (words: readonly string[]) => words.length === 12 && countUnknown(words) <= 2;
  return readingsOf(text.slice(0, MAX_PHRASE_LENGTH))
    .map(expanded)
    .some((words) => words.some((_, start) => isNearPhrase(words.slice(start, start + 12))));
}

/** Returns the reading with the fewest unknown words. The shorter one wins a tie, because "word" is in the list too. */
function findLikeliest(readings: readonly (readonly string[])[]): readonly string[] {
  const [likeliest = []] = readings
    .filter((words) => words.length > 0)
    .sort((a, b) => countUnknown(a) - countUnknown(b) || a.length - b.length);
  return likeliest;
}

/** Returns whether `readPhrase` rejected the input as unrelated text, as opposed to a phrase with mistakes. */
export function isNotAPhrase(error: unknown): boolean {
  return error instanceof AccountError && error.message === NOT_A_PHRASE;
}

function entropyOf(words: readonly string[]): Uint8Array | undefined {
  if (!PHRASE_LENGTHS.includes(words.length) || countUnknown(words) > 0) return undefined;
  try {
    return mnemonicToEntropy(words.join(" "), wordlist);
  } catch {
    return undefined;
  }
}

/** Returns the possible interpretations of the text, simplest first. The checksum identifies the intended one. */
function readingsOf(text: string): readonly (readonly string[])[] {
  // Normalize full-width and circled characters, ligatures, and the Turkish forms of i.
  const marked = withoutColours(text).normalize("NFKD");
  const plain = marked.replace(/\p{M}/gu, "").toLowerCase().replaceAll("ı", "i");
  const joined = plain.replace(/\p{Cf}/gu, "");
  const spaced = plain.replace(/\p{Cf}/gu, " ");
  const bare = withoutLabels(joined);
  const readings = [joined, spaced, bare].map(wordsOf);
  const noted = wordsOf(withoutNotes(bare));
  // Use the reading without notes only if it has 12 or 24 words. At any other length, it could be a fragment of a
  // longer phrase that has mistakes.
  return noted.length === 12 || noted.length === 24 ? [...readings, noted] : readings;
}

/**
 * Removes labels: "word" before a number, and the text before a colon or equals sign on each line, unless that text is
 * only a number.
 */
function withoutLabels(text: string): string {
  const lines = text.split("\n").map((line) => {
    const sign = line.search(/[:=]/);
    return /\p{L}/u.test(line.slice(0, Math.max(sign, 0))) ? line.slice(sign) : line;
  });
  const bare = lines.join("\n");
  // In "7. word 8. rocket", it is the seventh word. A label appears before most numbers.
  const label = /\bword(?=\s*[0-9])/g;
  const count = (pattern: RegExp) => bare.match(pattern)?.length ?? 0;
  return count(label) > count(/[0-9]+/g) / 2 ? bare.replace(label, "") : bare;
}

/**
 * Removes the lines before and after the phrase that are mostly non-BIP-39 words, such as titles, notes and signatures.
 */
function withoutNotes(text: string): string {
  const lines = text.split("\n");
  const isPhraseLine = (line: string) => {
    const words = line.match(/\p{L}+/gu) ?? [];
    return words.length === 1 || countUnknown(words) < words.length / 2;
  };
  return lines.slice(lines.findIndex(isPhraseLine), lines.findLastIndex(isPhraseLine) + 1).join("\n");
}

/** Returns the words in numbered order if every word has a number, and otherwise in the order in which they appear. */
function wordsOf(text: string): readonly string[] {
  const parts = [...text.matchAll(/\p{L}+|[0-9]+/gu)].map(([part]) => part);
  const words = parts.filter((part) => !/^[0-9]/.test(part));
  const numbers = parts.filter((part) => /^[0-9]/.test(part)).map(Number);
  const isNumbered =
    numbers.length === words.length && parts.every((part, i) => /^[0-9]/.test(part) === (i % 2 === 0));
  const first = Math.min(...numbers);
  const positions = new Set(numbers.map((number) => number - first));
  const isComplete = positions.size === words.length && Math.max(...positions) === words.length - 1;
  if (!isNumbered || !isComplete) return words;
  return words.map((_, index) => words[numbers.indexOf(first + index)]!);
}

/**
 * Expands the words of a fully abbreviated phrase. A short word in an unabbreviated phrase is a typo and is left
 * unchanged.
 */
function expanded(words: readonly string[]): readonly string[] {
  if (words.some(({ length }) => length > ABBREVIATION_LENGTH)) return words;
  return words.map((word) => {
    if (WORDS.has(word) || word.length < ABBREVIATION_LENGTH) return word;
    return wordlist.find((candidate) => candidate.startsWith(word)) ?? word;
  });
}

function countUnknown(words: readonly string[]): number {
  return words.filter((word) => !WORDS.has(word)).length;
}

function explain(words: readonly string[]): AccountError {
  const unknown = countUnknown(words);
  // Text with many unknown words is unrelated text, not a phrase with typos.
  if (words.length < 6 || unknown > words.length / 4) return invalidMnemonic(NOT_A_PHRASE);
  if (unknown > 0) {
    const at = words.findIndex((word) => !WORDS.has(word));
    const word = words[at]!;
    const near = likelyWords(words, at);
    const advice = near.length === 0 ? "check it against your backup" : `try ${near.join(" or ")}`;
    const others = unknown === 1 ? "" : `; more unknown words follow (${unknown - 1})`;
    return invalidMnemonic(
      `word ${at + 1} of the phrase, "${word}", is not in the BIP-39 list: ${advice}${others}`,
      { position: at + 1 },
    );
  }
  if (!PHRASE_LENGTHS.includes(words.length)) {
    return invalidMnemonic(
      `the phrase has ${words.length} words, expected 12, 15, 18, 21 or 24: check it against your backup`,
      { wordCount: words.length },
    );
  }
  return invalidMnemonic(
    "all words are in the BIP-39 list, but the phrase's checksum does not match: check for an incorrect word or two swapped words",
  );
}

/** Returns suggestions for an incorrect word. If some suggestions produce a valid checksum, returns only those. */
function likelyWords(words: readonly string[], at: number): readonly string[] {
  const near = nearestNames(words[at]!, wordlist, 10);
  const matching = near.filter((word) => entropyOf(words.with(at, word)) !== undefined);
  return (matching.length > 0 ? matching : near).slice(0, 3);
}

function invalidMnemonic(message: string, data: Readonly<Record<string, number>> = {}): AccountError {
  return new AccountError("InvalidMnemonic", message, { data });
}
