import { expect, test } from "vitest";
import {
  applyInput,
  commitDraft,
  completions,
  EMPTY_ENTRY,
  editWord,
  entryOf,
  isUnknown,
  mayBeIncomplete,
  type PhraseEntry,
  stepBack,
} from "./phrase-entry.ts";

const LIST = ["abandon", "ability", "able", "about", "win", "window", "zoo"];

/** Simulates typing one character at a time. */
function type(entry: PhraseEntry, text: string): PhraseEntry {
  return [...text].reduce((next, letter) => applyInput(next, next.draft + letter, LIST), entry);
}

test("ends a word at a space and completes an unambiguous prefix", () => {
  expect(type(EMPTY_ENTRY, "Aban zoo win wi")).toEqual({
    words: ["abandon", "zoo", "win"],
    draft: "wi",
    at: 3,
  });
  expect(type(EMPTY_ENTRY, "abx ").words).toEqual(["abx"]);
  expect(commitDraft(type(EMPTY_ENTRY, "zoo able"), LIST).words).toEqual(["zoo", "able"]);
  expect(completions("ab", LIST)).toEqual(["abandon", "ability", "able", "about"]);
  expect(completions("", LIST)).toEqual([]);
});

test("edits a word in place, removes it or moves it back into the input", () => {
  const entry = entryOf(["zoo", "abx", "win"]);
  const second = editWord(entry, 1, LIST);
  expect(second).toMatchObject({ draft: "abx", at: 1 });
  expect(commitDraft({ ...second, draft: "able" }, LIST)).toEqual(entryOf(["zoo", "able", "win"]));
  expect(editWord({ ...second, draft: "" }, 2, LIST)).toEqual({
    words: ["zoo", "win"],
    draft: "win",
    at: 1,
  });
  expect(stepBack({ ...second, draft: "" })).toEqual(entryOf(["zoo", "win"]));
  expect(stepBack(entry)).toEqual({ words: ["zoo", "abx"], draft: "win", at: 2 });
  expect(stepBack(EMPTY_ENTRY)).toEqual(EMPTY_ENTRY);
});

test("does not flag root entropy digits as invalid words", () => {
  const flagged = (...words: string[]) => words.filter((word) => isUnknown(word, entryOf(words), LIST));
  expect(flagged("zoo", "zooo", "face")).toEqual(["zooo", "face"]);
  expect(flagged("face", "0f3c", "0f3g")).toEqual(["0f3g"]);
});

test.each(["aba 0f3c ", "0f3c aba ", "aba face 0f3c aba ", "0f3g aba 12ab "])(
  "does not complete the root entropy %j into words",
  (text) => {
    expect(type(EMPTY_ENTRY, text).words).toEqual(text.trim().split(" "));
  },
);

test("completes a prefix of hex letters once another word shows that the entry is a phrase", () => {
  expect(type(EMPTY_ENTRY, "aba zoo aba ").words).toEqual(["abandon", "zoo", "abandon"]);
});

test("requires confirmation for every valid phrase of fewer than 24 words, but not for root entropy", () => {
  const valid = (count: number) => ({ isValid: true, words: Array<string>(count).fill("zoo") }) as const;
  expect([12, 15, 18, 21, 24].filter((count) => mayBeIncomplete(valid(count)))).toEqual([12, 15, 18, 21]);
  expect(mayBeIncomplete({ ...valid(16), isRootEntropy: true })).toBe(false);
});
