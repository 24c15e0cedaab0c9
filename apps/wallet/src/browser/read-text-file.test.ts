import { mnemonicFromEntropy } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { readPhrase } from "../vault/worker/phrase-reading.ts";
import { readTextFile } from "./read-text-file.ts";

const PHRASE = mnemonicFromEntropy(new Uint8Array(32).fill(7));
const utf16 = (text: string) => Buffer.from(text, "utf16le");

test.each([
  ["UTF-8", Buffer.from(PHRASE)],
  ["UTF-8 with a BOM", Buffer.from(`\uFEFF${PHRASE}\r\n`)],
  ["UTF-16LE", utf16(`\uFEFF${PHRASE}\r\n`)],
  ["UTF-16BE", utf16(`\uFEFF${PHRASE}\r\n`).swap16()],
])("reads a recovery phrase saved as %s", async (_, bytes) => {
  const text = await readTextFile(new Blob([new Uint8Array(bytes)]));
  expect(readPhrase(text)).toEqual({ isValid: true, words: PHRASE.split(" ") });
});
