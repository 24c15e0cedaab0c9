import { mnemonicFromEntropy, mnemonicWords } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import type { PhraseReading } from "../vault/vault.ts";
import { readPhrase } from "../vault/worker/phrase-reading.ts";
import { applyInput, editWord, hasSeveralWords } from "./phrase-entry.ts";
import { PhraseInput } from "./phrase-input.ts";

const LIST = mnemonicWords();

function createWords(seed: number, length = 32): readonly string[] {
  return mnemonicFromEntropy(Uint8Array.from({ length }, (_, i) => seed + 37 * i)).split(" ");
}

const WORDS = createWords(1);
const COMPLETE = { entry: { words: WORDS }, reading: { isValid: true } };

/** Enters the texts without waiting for any of them to be read. */
async function enter(...texts: string[]): Promise<PhraseInput> {
  const input = new PhraseInput({ readPhrase: async (text) => readPhrase(text) });
  await Promise.all(texts.map((text) => input.insert(text, LIST)));
  return input;
}

const plain = (words: readonly string[]) => words.join(" ");
const numbered = (words: readonly string[], first = 1) =>
  words.map((word, i) => `${first + i}. ${word}`).join(" ");

test.each<[string, (words: readonly string[], first: number) => string]>([
  ["plain", plain],
  ["numbered", numbered],
  ["labeled", (words, first) => words.map((word, i) => `Word ${first + i}: ${word}`).join("\n")],
  ["abbreviated", (words) => words.map((word) => word.slice(0, 4).toUpperCase()).join(",")],
  [
    "two-column",
    (words, first) =>
      words
        .slice(0, 6)
        .map((word, i) => `${first + i} ${word}\t${first + i + 6} ${words[i + 6]}`)
        .join("\n"),
  ],
])("joins the %s halves of a phrase", async (_, format) => {
  const halves = [format(WORDS.slice(0, 12), 1), format(WORDS.slice(12), 13)];
  expect(halves.map(hasSeveralWords)).toEqual([true, true]);
  expect((await enter(...halves)).state.value).toMatchObject(COMPLETE);
});

test.each([0, 12])("joins halves although the one at index %i has a valid checksum", async (start) => {
  const words = Array.from({ length: 256 }, (_, seed) => createWords(seed)).find(
    (candidate) => readPhrase(plain(candidate.slice(start, start + 12))).isValid,
  )!;
  const { state } = await enter(plain(words.slice(0, 12)), plain(words.slice(12)));
  expect(state.value).toMatchObject({ entry: { words }, reading: { isValid: true } });
});

test.each([
  ["overlapping", 0, 1],
  ["out of order", 12, 0],
])("offers no corrections for parts that are %s, but does for a whole phrase", async (_, first, second) => {
  const readHalves = (words: readonly string[]) =>
    [first, second].map((at) => plain(words.slice(at, at + 12)));
  const hasCorrections = (reading: PhraseReading | undefined) =>
    reading?.isValid === false &&
    reading.mistake.type === "checksum" &&
    reading.mistake.swapped.length + reading.mistake.mistaken.length > 0;
  const halves = Array.from({ length: 16 }, (_, seed) => readHalves(createWords(seed))).find((parts) =>
    hasCorrections(readPhrase(parts.join(" "))),
  )!;
  const input = await enter(...halves);
  const uncorrected = { mistake: { type: "checksum", swapped: [], mistaken: [] } };
  expect(input.state.value.reading).toMatchObject(uncorrected);
  expect(await input.finish(LIST)).toMatchObject(uncorrected);
  await input.insert(halves.join(" "), LIST);
  expect(hasCorrections(input.state.value.reading)).toBe(true);
});

test("offers no corrections for one text that has the same half twice", () => {
  const doubled = Array.from({ length: 16 }, (_, seed) => plain(createWords(seed).slice(0, 12)));
  const readings = doubled.map((half) => readPhrase(`${half} ${half}`)).filter(({ isValid }) => !isValid);
  expect(readings).not.toEqual([]);
  for (const reading of readings) expect(reading).toMatchObject({ mistake: { swapped: [], mistaken: [] } });
});

test("reports no mistake for a part, and offers no corrections if the user submits it", async () => {
  const input = await enter(plain(WORDS.slice(0, 12)));
  expect(input.state.value.reading).toBeUndefined();
  expect(await input.finish(LIST)).toMatchObject({
    mistake: { type: "checksum", swapped: [], mistaken: [] },
  });
});

test("replaces the entry with a whole secret", async () => {
  const short = createWords(2, 16);
  const wordsAfter = async (...texts: string[]) => (await enter(...texts)).state.value.entry.words;
  expect(await wordsAfter("zoo zoo", numbered(WORDS))).toEqual(WORDS);
  expect(await wordsAfter("zoo zoo", "1a2b".repeat(16))).toEqual(Array(16).fill("1a2b"));
  expect(await wordsAfter(plain(short.slice(0, 3)), plain(short))).toEqual(short);
  expect(await wordsAfter(plain(WORDS.slice(0, 13)), plain(short))).toEqual(short);
});

test("joins parts of root entropy", async () => {
  const { state } = await enter("1a2b 1a2b", "1a2b ".repeat(14));
  expect(state.value.reading).toEqual({ isValid: true, isRootEntropy: true, words: Array(16).fill("1a2b") });
});

test.each([
  ["a finished word", WORDS[11]!, 11],
  ["the start of the first added word", WORDS[12]!.slice(0, 2), 12],
])("adds words while the input has %s", async (_, draft, count) => {
  const input = await enter(plain(WORDS.slice(0, count)));
  await input.change({ ...input.state.value.entry, draft });
  await input.insert(plain(WORDS.slice(12)), LIST);
  expect(input.state.value).toMatchObject(COMPLETE);
});

test.each([
  ["inserts missing words", WORDS.toSpliced(5, 2)],
  ["overwrites wrong words", WORDS.toSpliced(4, 3, "zoo", "zoo", "zoo")],
])("%s at the word being edited", async (_, entered) => {
  const input = await enter(plain(entered));
  await input.change(editWord(input.state.value.entry, 4, LIST));
  await input.insert(plain(WORDS.slice(4, 7)), LIST);
  expect(input.state.value).toMatchObject(COMPLETE);
});

test("drops the numbers of a phrase that arrives one character at a time", async () => {
  const input = await enter();
  for (const character of `${numbered(WORDS)} `) {
    const { entry } = input.state.value;
    await input.change(applyInput(entry, entry.draft + character, LIST));
  }
  expect(input.state.value).toMatchObject(COMPLETE);
});

test("reports text that cannot be read, and keeps the entry", async () => {
  const { state } = await enter("zoo zoo", JSON.stringify({ mnemonic: plain(WORDS), account_index: 1 }));
  expect(state.value).toMatchObject({
    entry: { words: ["zoo", "zoo"] },
    failure: { code: "UnsupportedAccountIndex" },
  });
});
