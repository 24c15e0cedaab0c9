import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { AccountError } from "./error.ts";
import { mnemonicFromEntropy } from "./mnemonic.ts";
import { readPhrase } from "./phrase.ts";

const TWENTY_FOUR = mnemonicFromEntropy(Uint8Array.from({ length: 32 }, (_, i) => 5 * (i + 1)));
const WORDS = TWENTY_FOUR.split(" ");
const numbered = (write: (word: string, number: number) => string): string =>
  WORDS.map((word, i) => write(word, i + 1)).join("\n");
const fullWidth = (text: string): string =>
  text.replace(/[!-~]/g, (character) => String.fromCharCode(character.charCodeAt(0) + 0xfee0));

/**
 * Formats the phrase as a table with this many columns. The numbers run down the columns, but the text is read row by
 * row.
 */
function inColumns(columns: number): string {
  const rows = WORDS.length / columns;
  const cell = (row: number, column: number) => {
    const place = column * rows + row;
    return `${place + 1}. ${WORDS[place]}`;
  };
  return Array.from({ length: rows }, (_, row) =>
    Array.from({ length: columns }, (_, column) => cell(row, column)).join("\t"),
  ).join("\r\n");
}

function rejectionOf(text: string): AccountError {
  try {
    readPhrase(text);
  } catch (error) {
    if (error instanceof AccountError) return error;
    throw error;
  }
  throw new Error("expected the phrase to be rejected");
}

describe("readPhrase", () => {
  test.each<[string, string]>([
    ["in canonical form", TWENTY_FOUR],
    ["in uppercase", TWENTY_FOUR.toUpperCase()],
    ["with its first letter capitalized by a phone keyboard", `A${TWENTY_FOUR.slice(1)}`],
    ["in Turkish uppercase", TWENTY_FOUR.toLocaleUpperCase("tr")],
    ["with extra spaces and line breaks", `\r\n  ${TWENTY_FOUR.replaceAll(" ", " \t\r\n")}\n\n`],
    ["with no-break spaces", TWENTY_FOUR.replaceAll(" ", "\u00a0")],
    ["numbered, as wallets show it", numbered((word, i) => `${String(i).padEnd(4)}${word.toUpperCase()}`)],
    ["numbered with points", numbered((word, i) => `${i}. ${word}`)],
    ["numbered with brackets, from 0", numbered((word, i) => `(${i - 1}) ${word}`)],
    ["numbered without a space", numbered((word, i) => `${i}.${word}`)],
    [
      "numbered in emoji",
      numbered((word, i) => `${[...String(i)].map((d) => `${d}\ufe0f\u20e3`).join("")} ${word}`),
    ],
    ["with a number after each word", numbered((word, i) => `${word} ${i}`)],
    ["numbered in three columns", inColumns(3)],
    ["with a label for each word", numbered((word, i) => `Word ${i}: ${word}`)],
    ["with a label and a number for each word", numbered((word, i) => `Word ${i}\n${word}`)],
    ["with a label", `Recovery phrase: ${TWENTY_FOUR}`],
    ["as a shell variable", `export PHRASE='${TWENTY_FOUR}'`],
    ["under a title", `MobileCoin, recovery phrase\r\n\r\n${TWENTY_FOUR}`],
    ["among remarks", `# Alice's wallet, 2025-05-01\n${numbered((word) => word)}\n--\nalice@example.com`],
    ["with terminal color codes", WORDS.map((word) => `\u001b[1;32m${word}\u001b[0m`).join(" ")],
    ["with commas", WORDS.join(",")],
    ["as a JSON array", JSON.stringify(WORDS)],
    ["with typographic quotation marks", `“${TWENTY_FOUR}”`],
    ["with hyphens", WORDS.join("-")],
    ["with a byte-order mark", `\ufeff${TWENTY_FOUR}`],
    ["with an invisible character before it", `\u200b${TWENTY_FOUR}`],
    ["with invisible characters in it", WORDS.join(" \u2060").replace("e", "e\u00ad")],
    ["with only invisible characters between words", WORDS.join("\u200b")],
    ["in full width", fullWidth(numbered((word, i) => `${i} ${word}`))],
    ["with ligatures from a PDF file", TWENTY_FOUR.replaceAll("fi", "ﬁ")],
    [
      "abbreviated to four letters per word, as on a steel backup plate",
      WORDS.map((word) => word.slice(0, 4).toUpperCase()).join(" "),
    ],
  ])("reads a phrase %s", (_, text) => {
    expect(readPhrase(text).text).toBe(TWENTY_FOUR);
  });

  test("reports an incorrect word with its position and a suggestion, and quotes no other word", () => {
    const error = rejectionOf(`${"abandon ".repeat(23)}arts`);
    expect(error).toMatchObject({ code: "InvalidMnemonic" });
    expect(error.message).toMatch(/word 24 .*"arts".*: try art$/);
    expect(error.message).not.toContain("abandon");
    expect(error).not.toHaveProperty("cause");
    expect(rejectionOf(TWENTY_FOUR.replace(WORDS[4]!, "qqqq")).message).toMatch(
      /word 5 .*"qqqq".*check it against your backup$/,
    );
    expect(rejectionOf(`My savings\n${"abandon ".repeat(23)}arts`).message).toMatch(/word 24 .*try art$/);
    expect(rejectionOf(numbered((word, i) => `${i} ${i === 13 ? "fibre" : word}`)).message).toMatch(
      /word 13 .*try fiber$/,
    );
  });

  test("explains the problem if all words are in the list", () => {
    const missing = rejectionOf(WORDS.slice(1).join(" "));
    expect(missing.message).toMatch(/has 23 words/);
    const swapped = rejectionOf(
      "winner legal thank year wave sausage worth useful legal winner thank yellow",
    );
    expect(swapped.message).toMatch(/checksum does not match.*swapped/);
    for (const { message } of [missing, swapped]) expect(message).not.toMatch(/winner|cram/);
  });

  test("quotes nothing from text that is not a phrase", () => {
    for (const text of [
      "",
      "hunter2 correct horse battery",
      "my other password is Secretword and it goes on and on",
      `${WORDS.slice(0, 12).join(" ")} Secretword ${"x y z ".repeat(6)}`,
      "abandon ".repeat(10_000),
    ]) {
      expect(rejectionOf(text).message).toMatch(/^not a recovery phrase/);
    }
  });

  test("parses any string or rejects it with a typed error", async () => {
    const noisy = fc.array(fc.oneof(fc.constantFrom(...WORDS), fc.string({ unit: "binary" })), {
      maxLength: 30,
    });
    await fc.assert(
      fc.property(noisy, (parts) => {
        try {
          readPhrase(parts.join(" "));
        } catch (error) {
          expect(error).toBeInstanceOf(AccountError);
        }
      }),
    );
  });
});
