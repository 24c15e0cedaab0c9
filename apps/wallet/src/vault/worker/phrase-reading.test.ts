import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { readPhrase } from "./phrase-reading.ts";

test("rejects a key file for another account index instead of opening the wrong account", () => {
  const file = (index: number) => JSON.stringify({ mnemonic: generateMnemonic(), account_index: index });
  expect(readPhrase(file(0)).isValid).toBe(true);
  expect(() => readPhrase(file(1))).toThrow(expect.objectContaining({ code: "UnsupportedAccountIndex" }));
});

test("reads the phrase from a full-service secrets file, which also contains the private keys", () => {
  const mnemonic = generateMnemonic();
  const { viewPrivateKey, spendPrivateKey } = AccountKey.fromMnemonic(mnemonic);
  const file = JSON.stringify({
    mnemonic,
    key_derivation_version: "2",
    account_key: {
      view_private_key: `0a20${bytesToHex(viewPrivateKey.toBytes())}`,
      spend_private_key: `0a20${bytesToHex(spendPrivateKey.toBytes())}`,
    },
  });
  expect(readPhrase(file)).toEqual({ isValid: true, words: mnemonic.split(" ") });
});

test("marks root entropy, which has no checksum", () => {
  expect(readPhrase("1a".repeat(32))).toMatchObject({ isValid: true, isRootEntropy: true });
});

test.each([
  ["1a2", 63],
  ["1a2o", 64],
])("keeps the digits of root entropy that ends in %s", (last, count) => {
  const words = [...Array<string>(15).fill("1a2b"), last];
  expect(readPhrase(words.join(" "))).toEqual({
    words,
    isValid: false,
    mistake: { type: "rootEntropy", count },
  });
});

test.for([
  ["a numbered list", (word: string, number: number) => `${number}. ${word}`, " "],
  ["a grid with each number on its own line", (word: string, number: number) => `${number}\n${word}`, "\n"],
  ["a labeled list", (word: string, number: number) => `Word ${number} ${word}`, "\n"],
] as const)('keeps "word" at every position in part of %s', ([, format, separator]) => {
  const others = "loop become dolphin immune early vintage sport under exchange armed vessel".split(" ");
  for (const first of [1, 13]) {
    for (let position = 0; position <= others.length; position++) {
      const words = others.toSpliced(position, 0, "word");
      const text = words.map((word, index) => format(word, first + index)).join(separator);
      expect(readPhrase(text).words).toEqual(words);
    }
  }
});
