import type { PhraseReading } from "../vault/vault.ts";

/** The state of a phrase that the user is typing or has pasted. */
export interface PhraseEntry {
  readonly words: readonly string[];
  /** The current text of the input. */
  readonly draft: string;
  /** The index of the word in the input: either the next word or an earlier one being corrected. */
  readonly at: number;
}

export const EMPTY_ENTRY: PhraseEntry = { words: [], draft: "", at: 0 };

/** The maximum number of words in a phrase, which is also the usual length. */
export const FULL_LENGTH = 24;

const SEPARATORS = /[\s,;]+/;
const HEX = /^[0-9a-f]+$/;

/** The minimum prefix length for autocompletion. A shorter prefix may still become another word. */
const MIN_PREFIX_LENGTH = 3;

export function entryOf(words: readonly string[]): PhraseEntry {
  return { words, draft: "", at: words.length };
}

/** Applies a change to the input. A word is complete when a space follows it. */
export function applyInput(entry: PhraseEntry, text: string, list: readonly string[]): PhraseEntry {
  const parts = text.toLowerCase().split(SEPARATORS);
  const draft = parts.pop() ?? "";
  return parts
    .filter((part) => part !== "")
    .reduce((next, part) => putWord(next, part, list), {
      ...entry,
      draft,
    });
}

/** Commits the input as a word. If the input is empty, removes the word being edited. */
export function commitDraft(entry: PhraseEntry, list: readonly string[]): PhraseEntry {
  const word = entry.draft.trim();
  if (word !== "") return putWord({ ...entry, draft: "" }, word, list);
  return entryOf(entry.words.toSpliced(entry.at, 1));
}

/** Stores a word at the current position, and completes unambiguous prefixes unless they may be root entropy. */
export function putWord(entry: PhraseEntry, word: string, list: readonly string[]): PhraseEntry {
  const typed = entry.words.toSpliced(entry.at, 1, word);
  const isAmbiguous = mayBeRootEntropy(typed);
  const words = typed.map((part) => (isAmbiguous && HEX.test(part) ? part : complete(part, list)));
  return { ...entry, words, at: words.length };
}

function complete(word: string, list: readonly string[]): string {
  const found = word.length < MIN_PREFIX_LENGTH || list.includes(word) ? [] : completions(word, list, 2);
  return found.length === 1 ? found[0]! : word;
}

/** Returns whether `words` may be groups of hex digits. A group such as "deca" is also the start of a word. */
function mayBeRootEntropy(words: readonly string[]): boolean {
  return words.every((word) => HEX.test(word)) || words.some((word) => /[0-9]/.test(word));
}

/** Commits the input, then moves the word at `index` into it for editing. */
export function editWord(entry: PhraseEntry, index: number, list: readonly string[]): PhraseEntry {
  const { words } = commitDraft(entry, list);
  const at = words.length < entry.words.length && entry.at < index ? index - 1 : index;
  return { words, draft: words[at] ?? "", at };
}

/** Handles Backspace in an empty input: removes the word being edited, or moves the last word back into the input. */
export function stepBack({ words, at }: PhraseEntry): PhraseEntry {
  if (at < words.length) return entryOf(words.toSpliced(at, 1));
  return { ...entryOf(words.slice(0, -1)), draft: words.at(-1) ?? "" };
}

/** Returns the words that start with a prefix, excluding an exact match. */
export function completions(prefix: string, list: readonly string[], limit = 4): readonly string[] {
  const start = prefix.trim().toLowerCase();
  if (start === "") return [];
  const found: string[] = [];
  for (const word of list) {
    if (word.startsWith(start) && word !== start) found.push(word);
    if (found.length === limit) break;
  }
  return found;
}

/** Returns whether `word` is neither in the word list nor a group of root entropy digits. */
export function isUnknown(word: string, { words }: PhraseEntry, list: readonly string[]): boolean {
  return list.length > 0 && !list.includes(word) && !(HEX.test(word) && mayBeRootEntropy(words));
}

/** Returns whether a valid phrase may be the start of a longer one. One in 16 first halves has a valid checksum. */
export function mayBeIncomplete(reading: PhraseReading | undefined): boolean {
  return reading?.isValid === true && !reading.isRootEntropy && reading.words.length < FULL_LENGTH;
}
