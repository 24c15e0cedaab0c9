import { expect, test } from "vitest";
import { sanitizeText } from "./untrusted-text.ts";

test("removes every bidirectional control", () => {
  const controls = "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";
  for (const control of controls) expect(sanitizeText(`Invoice ${control}001`)).toBe("Invoice 001");
});

test("returns one line without invisible characters or stacked marks", () => {
  expect(sanitizeText(" a\r\n\tb\u2028c\0\u001b\u200b\ufeff\ud800 ")).toBe("a b c");
  expect(sanitizeText(`e${"\u0301\u200b".repeat(50)}`)).toBe(`e${"\u0301".repeat(4)}`);
});

test.each(["Café für 2", "שלום", "می\u200cخواهم", "👩\u200d👩\u200d👧", "नमस्ते"])("preserves %s", (text) => {
  expect(sanitizeText(text)).toBe(text);
});
