import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { packWords } from "./word-packing.ts";

function roundTrip(original: readonly string[]): unknown[] {
  const { parts, unpack } = packWords(original);
  return parts.map((part) => runInNewContext(`(${unpack})(part)`, { part }));
}

test("restores every character, including those that codes consist of", () => {
  const characters = String.fromCharCode(...Array(300).keys());
  const parts = [characters, [...characters].join("return value"), "💸 $& subad", "dress", ""];
  expect(roundTrip(parts)).toEqual(parts);
});

test("restores a rare control character in a text with more words than codes", () => {
  const text = readFileSync(new URL("../../package-lock.json", import.meta.url), "utf8");
  const parts = [text, text, "\x01\x1fe"];
  expect(roundTrip(parts)).toEqual(parts);
});
