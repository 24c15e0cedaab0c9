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

/** The number of hex digits in root entropy. */
const ROOT_ENTROPY_LENGTH = 64;

const SEPARATORS = /[^\p{L}\d]+/u;
const SEVERAL_WORDS = /[\p{L}\d][^\p{L}\d]+[\p{L}\d]|[0-9a-f]{64}/iu;
const WORD_NUMBER = /^\d{1,2}$/;
const HEX = /^[0-9a-f]+$/;

/** The minimum prefix length for autocompletion. A shorter prefix may still become another word. */
const MIN_PREFIX_LENGTH = 3;

export function entryOf(words: readonly string[]): PhraseEntry {
  return { words, draft: "", at: words.length };
}

/** Returns whether text is more than one word, however it was entered. The vault reads such text, for `insertWords`. */
export function hasSeveralWords(text: string): boolean {
  return SEVERAL_WORDS.test(text);
}

/** Applies a change to an input that has at most one word. The word is complete when a separator follows it. */
export function applyInput(entry: PhraseEntry, text: string, list: readonly string[]): PhraseEntry {
  const parts = text.toLowerCase().split(SEPARATORS);
  const draft = parts.pop() ?? "";
  const word = parts.find((part) => part !== "");
  return word === undefined ? { ...entry, draft } : putWord({ ...entry, draft }, word, list);
}

/** Adds the words of a reading at the current position. A whole phrase replaces the entry instead. */
export function insertWords(
  entry: PhraseEntry,
  reading: PhraseReading,
  list: readonly string[],
): PhraseEntry {
  const added = reading.words;
  if (added.length === 0) return entry;
  if (isWhole(reading, entry)) return entryOf(added);

  if (entry.at < entry.words.length) {
    // The words replace the one being edited, and those after it if there is no room for them.
    const hasRoom = entry.words.length - 1 + added.length <= FULL_LENGTH;
    return entryOf(entry.words.toSpliced(entry.at, hasRoom ? 1 : added.length, ...added));
  }
  const isDraftRepeated = added[0]!.startsWith(entry.draft);
  const { words } = isDraftRepeated ? entry : commitDraft(entry, list);
  return entryOf([...words, ...added]);
}

/** Returns whether a reading is a whole secret. A valid checksum alone does not show that: see `mayBeIncomplete`. */
function isWhole(reading: PhraseReading, { words, at }: PhraseEntry): boolean {
  if (reading.words.length >= FULL_LENGTH) return true;
  if (!reading.isValid) return reading.mistake.type === "rootEntropy" && !isUnfinished(reading);
  if (reading.isRootEntropy || at + reading.words.length > FULL_LENGTH) return true;
  return words.slice(0, at).every((word, index) => word === reading.words[index]);
}

/** Returns whether a reading is invalid only because the rest may still be missing. */
export function isUnfinished(reading: PhraseReading): boolean {
  if (reading.isValid || reading.mistake.type === "unknownWord") return false;
  if (reading.mistake.type === "rootEntropy") return reading.mistake.count < ROOT_ENTROPY_LENGTH;
  return reading.words.length > 0 && reading.words.length < FULL_LENGTH;
}

/** Commits the input as a word. If the input is empty, removes the word being edited. */
export function commitDraft(entry: PhraseEntry, list: readonly string[]): PhraseEntry {
  const word = entry.draft.trim();
  if (word !== "") return putWord({ ...entry, draft: "" }, word, list);
  return entryOf(entry.words.toSpliced(entry.at, 1));
}

/** Stores a word at the current position, and completes unambiguous prefixes unless they may be root entropy. */
export function putWord(entry: PhraseEntry, word: string, list: readonly string[]): PhraseEntry {
  const typed = withoutNumbers(entry.words.toSpliced(entry.at, 1, word));
  const isAmbiguous = mayBeRootEntropy(typed);
  const words = typed.map((part) => (isAmbiguous && HEX.test(part) ? part : complete(part, list)));
  return { ...entry, words, at: words.length };
}

/** Removes the numbers of a numbered list, once a word shows that they are not root entropy. */
function withoutNumbers(parts: readonly string[]): readonly string[] {
  const hasWord = parts.some((part) => /^\p{L}{3,}$/u.test(part) && !HEX.test(part));
  return hasWord ? parts.filter((part) => !WORD_NUMBER.test(part)) : parts;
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
