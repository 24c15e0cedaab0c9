import { parseQuery } from "@mobilecoin-ts/explorer-api/internal";
import { expect, test } from "vitest";
import { toSearchQuery } from "./search-query.ts";

const KEY = "9f3c1ab7".repeat(8);
const bytes = Buffer.from(KEY, "hex");

test.each([
  [" #1,276,883 ", "1276883"],
  ["Block 4", "4"],
  ["block4", "4"],
  ["BLOCK #4.", "4"],
  ["block 1,234", "1234"],
  ["Block number: 4", "4"],
  ["“Block no. 4”", "4"],
  ["Block 1.234", "1234"],
  ["Bloc n° 1\u202f234", "1234"],
  ["Bloque 4", "4"],
  ["Bloco 4", "4"],
  [`${KEY}.`, KEY],
  [`0x${KEY.toUpperCase()}`, KEY],
  [KEY.replace(/.{4}/g, "$& "), KEY],
  [`0a20${KEY}`, KEY],
  [bytes.toString("base64").replace(/.{20}/g, "$&\n"), KEY],
  [bytes.toString("base64url"), KEY],
  [JSON.stringify([...bytes]), KEY],
])("normalizes %j", (text, query) => {
  expect(toSearchQuery(text)).toBe(query);
});

test.each([
  "",
  "Block",
  "Block 1.5",
  "Block -4",
  "Block 4 5x",
  "Output 4",
  "abandon ".repeat(24),
  "3Xy7".repeat(27),
  KEY.slice(2),
  `${2n ** 64n}`,
])("rejects %j", (text) => {
  expect(toSearchQuery(text)).toBeUndefined();
});

test.each([
  "abandon ability able about above absent abuse book",
  "Abandon Ability Able About Above Absent Abuse Book",
  "Abandonabilityableaboutaboveabsentabusebook",
])("rejects the words %j, although they are valid base64", (text) => {
  expect(parseQuery(text)?.kind).toBe("bytes");
  expect(toSearchQuery(text)).toBeUndefined();
});
