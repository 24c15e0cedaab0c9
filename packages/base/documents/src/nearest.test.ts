import { expect, it } from "vitest";
import { nearestNames } from "./nearest.ts";

const NAMES = ["minimum_fee", "governors", "token_id", "art", "arm", "abandon", "ability"];

it.each<[string, string, readonly string[]]>([
  ["an extra letter", "minimum_fees", ["minimum_fee"]],
  ["a missing letter", "governor", ["governors"]],
  ["transposed letters", "abadnon", ["abandon"]],
  ["different capitalization", "Token_ID", ["token_id"]],
  ["only a prefix", "abil", ["ability"]],
  ["several equally close matches", "ars", ["arm", "art"]],
  ["no close match", "zebra", []],
  ["excessive length", "a".repeat(100_000), []],
])("suggests names for input with %s", (_, typed, near) => {
  expect(nearestNames(typed, NAMES)).toEqual(near);
});
