import { PassThrough } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openLineReader } from "./line-reader.ts";
import { readPhraseOrKeyFile, warnOfShortPhrase } from "./phrase-input.ts";
import { promptSecret } from "./secret-input.ts";

/** The halves of a 24-word phrase. The first half is also a valid phrase. */
const FIRST = "jazz ethics jelly cute tiny chuckle vendor toilet math early jazz cry";
const SECOND = "churn scrap urge laptop above warfare reform thought return garden evoke involve";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

function createTerminal(isTTY = true) {
  const err = new PassThrough({ encoding: "utf8" });
  return { out: err, err, input: Object.assign(new PassThrough(), { isTTY }) };
}

/** Types the pieces with pauses, checks that only the last one ends the prompt, and returns the text and the output. */
async function type(pieces: readonly string[], read = readPhraseOrKeyFile) {
  const terminal = createTerminal();
  const onRead = vi.fn((text: string) => text);
  const reading = read(terminal).then(onRead);
  for (const piece of pieces) {
    expect(onRead).not.toHaveBeenCalled();
    terminal.input.write(piece);
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(onRead).toHaveBeenCalled();
  return { text: await reading, shown: terminal.err.read() };
}

test("prompts on a terminal without echoing the input", async () => {
  const result = await type(["one tow\x7f\x7f\x7ftwo\r\r"], (terminal) => promptSecret("Secret: ", terminal));
  expect(result).toEqual({ text: "one two", shown: "Secret: \n" });
});

test.for([
  [`${FIRST}\r`, `${SECOND}\r`],
  [`${FIRST}\r\r${SECOND}\r`],
  [`${FIRST}\r\r`, `\r${SECOND}\r`],
  [`${FIRST}\r`, `\r${SECOND}`, "\r"],
  [`${FIRST}\r\x04`, `${SECOND}\r`],
])("reads past a valid shorter phrase (%#)", async (pieces) => {
  expect((await type(pieces)).text).toBe(`${FIRST}\n${SECOND}\n`);
});

test("a slow double Enter between the rows does not confirm the first row", async () => {
  const terminal = createTerminal();
  const reading = readPhraseOrKeyFile(terminal);
  for (const piece of [`${FIRST}\r`, "\r", `${SECOND}\r`]) {
    terminal.input.write(piece);
    await vi.advanceTimersByTimeAsync(400);
  }
  await vi.runAllTimersAsync();
  expect(await reading).toBe(`${FIRST}\n${SECOND}\n`);
});

test.for(["\r", "\x04"])("%j confirms a shorter phrase after its word count is shown", async (key) => {
  const { text, shown } = await type([`My phrase: ${FIRST}\r`, key]);
  expect(text).toContain(FIRST);
  expect(shown).toContain("12 words");
});

test.for([
  `${FIRST} ${SECOND}`.split(" ").map((word, index) => `Word ${index + 1}: ${word}\r`),
  [`{"mnemonic": "${FIRST}", "fog": {}\r`, "}\r"],
  [`${"12ab".repeat(16)}\r`],
])("reads labeled words and key files to their end (%#)", async (pieces) => {
  expect((await type(pieces)).text).toBe(pieces.join("").replaceAll("\r", "\n"));
});

test.for(["on\x03", `${FIRST}\r`])("stops on Ctrl-C, or if the terminal closes early (%#)", async (keys) => {
  const terminal = createTerminal();
  terminal.input.write(keys);
  if (keys.endsWith("\r")) terminal.input.end();
  await expect(readPhraseOrKeyFile(terminal)).rejects.toMatchObject({ exitCode: 130 });
});

test("does not ask for a secret that another prompt would echo", async () => {
  const terminal = createTerminal();
  openLineReader({ input: terminal.input, output: terminal.out });
  await expect(promptSecret("Secret: ", terminal)).rejects.toThrow("another prompt");
});

test("warns only about a phrase with fewer than 24 words", () => {
  const terminal = createTerminal();
  for (const phrase of [FIRST, `${FIRST} ${SECOND}`]) warnOfShortPhrase(terminal, phrase);
  expect(terminal.err.read()).toMatch(/^warning: .* 12 words.*\n$/);
});

test("reads a slow pipe to the end and detects its encoding", async () => {
  const terminal = createTerminal(false);
  const reading = readPhraseOrKeyFile(terminal);
  const bytes = Buffer.from("\uFEFFöne two", "utf16le");
  terminal.input.write(bytes.subarray(0, 5));
  await vi.advanceTimersByTimeAsync(1000);
  terminal.input.end(bytes.subarray(5));
  expect(await reading).toBe("öne two");
});
