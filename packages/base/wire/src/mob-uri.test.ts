import { expect, test } from "vitest";
import { WireError } from "./error.ts";
import { formatMobUri, parseMobUri } from "./mob-uri.ts";

test.each([
  "mob:///b58/Code",
  "mob://host:80/b58/Code",
  "mob:/b58/Code",
  "mob:///b58/Code/more",
  "mob:///b58/Code?a=b",
  "mob:///b58/Code#a",
  "MOB:///B58/Code",
  " mob:///b58/Code\r\n",
  "\u200bmob:///b58/\u2060Code\ufeff",
  "mob:///b58/\n  Co\u00a0de",
  "mob:///b58/%E2%80%8BCode%0a",
])("extracts the code from %s", (text) => {
  expect(parseMobUri(text)).toBe("Code");
});

test.each([
  "",
  "mob:",
  "mob:b58/Code",
  "mob://b58/Code",
  "mob:///b58",
  "mob:///b58/",
  "mob:///b58//Code",
  "mob:///x/b58/Code",
  "xmob:///b58/Code",
])("refuses %j", (text) => {
  const assertion = expect(() => parseMobUri(text));
  assertion.toThrow(WireError);
  assertion.toThrow(expect.objectContaining({ code: "MobUri" }));
});

test("formats the URI with an empty authority", () => {
  expect(formatMobUri("Code")).toBe("mob:///b58/Code");
  expect(parseMobUri(formatMobUri("Code"))).toBe("Code");
});
