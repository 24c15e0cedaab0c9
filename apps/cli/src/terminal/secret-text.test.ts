import { expect, test } from "vitest";
import { normalizeApiKey, normalizePassphrase } from "./secret-text.ts";

test.for([
  ["green cup\n\n", "green cup"],
  ["\uFEFFgreen cup\r\n \t\r\n", "green cup"],
  ["\r\ngreen cup\r", "green cup"],
  [" green cup \n", " green cup "],
  ["green\r\ncup\r\n", "green\ncup"],
  ["\uFEFF \n", ""],
] as const)("the passphrase %j is normalized to %j", ([text, passphrase]) => {
  expect(normalizePassphrase(text)).toBe(passphrase);
});

test("an API key is trimmed, and a blank one does not disable authentication", () => {
  expect(normalizeApiKey("\uFEFFthe key\r\n", "MC_API_KEY")).toBe("the key");
  expect(normalizeApiKey("", "MC_API_KEY")).toBeUndefined();
  expect(() => normalizeApiKey("\r", "MC_API_KEY")).toThrow("MC_API_KEY is blank");
  expect(() => normalizeApiKey("two\nlines", "MC_API_KEY")).toThrow("MC_API_KEY contains a line break");
});
