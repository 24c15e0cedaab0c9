import { PassThrough } from "node:stream";
import { pipeline } from "node:stream/promises";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { runWords } from "../program.ts";
import { escapeControls, escapeStream } from "./escape-controls.ts";
import { printJson, tableLines } from "./terminal.ts";

const CONTROLS = "\x1b[2J\x07\b\r\x7f\x9b\u202e\u2066\u200f\u2028";
const ESCAPED = String.raw`\u001b[2J\u0007\u0008\u000d\u007f\u009b\u202e\u2066\u200f\u2028`;

const createStream = () => new PassThrough({ encoding: "utf8" });

test("escapes controls, but keeps tabs, line ends and other text", () => {
  expect(escapeControls(CONTROLS)).toBe(ESCAPED);
  const text = "a\tb\r\nשלום 👩‍👩‍👧 é\n";
  expect(escapeControls(text)).toBe(text);
});

test("JSON output parses to the same values", () => {
  const out = escapeStream(createStream());
  const value = { [CONTROLS]: `\\\x9b${CONTROLS}\n` };
  printJson({ out, err: out }, value);
  const text = out.read();
  expect(text).toMatch(/^[ -~\n]+$/);
  expect(JSON.parse(text)).toEqual(value);
});

test("a stream escapes piped text, and writes bytes unchanged", async () => {
  const stream = createStream();
  await pipeline([CONTROLS, Uint8Array.of(0x1b)], escapeStream(stream), { end: false });
  expect(stream.read()).toBe(`${ESCAPED}\x1b`);
});

test("a table cell stays in its row and column", () => {
  expect(
    tableLines([
      ["a\nb", "c"],
      ["d", "e"],
    ]),
  ).toEqual(["a\\u000ab  c", "d         e"]);
});

test("a payment request's note can neither control the terminal nor add a line", async () => {
  const address = AccountKey.random().defaultSubaddress;
  const request = { address, value: 5n, tokenId: 0n, memo: `${CONTROLS}\nValue: 1`, paymentId: 0n };
  const terminal = { out: createStream(), err: createStream() };
  await runWords(["mc-util-b58-decoder", encodePrintable({ kind: "paymentRequest", request })], { terminal });
  expect(terminal.out.read()).toContain(`\nValue: 5\nMemo: ${ESCAPED}\\u000aValue: 1\n`);
});
