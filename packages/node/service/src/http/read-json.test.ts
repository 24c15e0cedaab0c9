import { expect, test } from "vitest";
import { parseJsonDocument, plainJson } from "./read-json.ts";

test.each([
  ["[".repeat(65), /nested more than 64 levels/],
  [`[${"{},".repeat(50)}${"[],".repeat(50)}0]`, /more than 100 elements/],
  [`[${"0,".repeat(100)}0]`, /more than 100 elements/],
  [`[${`[${"0,".repeat(90)}0],`.repeat(8)}0]`, /more than 700 numbers/],
  [`{"a":${"9".repeat(41)}}`, /number of more than 40 characters/],
  [`["\\\\",1e${"9".repeat(41)}]`, /number of more than 40 characters/],
])("rejects body %#", (text, message) => {
  expect(() => parseJsonDocument(text, 100)).toThrow(message);
});

test("does not apply the limits to the contents of strings", () => {
  const value = `"${"[".repeat(100)}${"9".repeat(100)}`;
  expect(plainJson(parseJsonDocument(JSON.stringify({ value }), 3))).toEqual({ value });
});

test("does not let a member set the prototype", () => {
  const value = plainJson(parseJsonDocument('{"__proto__":{"approve":true}}'));
  expect(Object.getPrototypeOf(value)).toBe(Object.prototype);
});
