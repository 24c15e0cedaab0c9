import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Document, UNREADABLE } from "../document.ts";
import { DocumentError } from "../error.ts";
import { parseJson, positionInJson } from "./parse-json.ts";

/** Parses the text with the built-in parser. Returns undefined if it is not valid JSON. */
function engineParses(text: string): { readonly value: unknown } | undefined {
  try {
    return { value: JSON.parse(text) };
  } catch {
    return undefined;
  }
}

/** Converts a document to the built-in parser's representation, which rounds large integers. */
function plain(document: Document): unknown {
  if (typeof document === "bigint") return Number(document);
  if (document instanceof Map) {
    return Object.fromEntries([...document].map(([name, value]) => [name, plain(value)]));
  }
  return Array.isArray(document) ? document.map(plain) : document;
}

const piece = fc.constantFrom(
  ...'{}[]:,"\\ \n\t/#',
  ...[
    "true",
    "null",
    "12",
    "-0",
    "007",
    "+1",
    ".5",
    '"a"',
    '"\\u00e9\\n"',
    '"\\q"',
    '"a":',
    "é",
    "\u00a0",
    "\u0001",
  ],
);

describe("parseJson", () => {
  it("accepts exactly what JSON.parse accepts", async () => {
    const text = fc.oneof(
      fc.array(piece, { maxLength: 8 }).map((pieces) => pieces.join("")),
      // Valid JSON with one character inserted or deleted.
      fc.tuple(fc.json({ maxDepth: 3 }), fc.nat(), fc.nat(1), piece).map(([json, at, removed, added]) => {
        const place = at % (json.length + 1);
        return json.slice(0, place) + added + json.slice(place + removed);
      }),
    );
    await fc.assert(
      fc.property(text, (text) => {
        const expected = engineParses(text);
        if (expected === undefined) expect(() => parseJson(text)).toThrow(DocumentError);
        else if (!/[.eE]/.test(text)) expect(plain(parseJson(text))).toEqual(expected.value);
        else expect(() => parseJson(text)).not.toThrow();
      }),
      { numRuns: 1000, examples: [["9007199254740992"]] },
    );
  });

  it.each<[string, string, number, number, RegExp]>([
    ["a trailing comma", '{\n  "a": 1,\n}', 2, 9, /comma .* remove it/],
    ["a trailing comma in an array", "[1, 2, ]", 1, 6, /comma .* remove it/],
    ["a doubled comma", "[1,, 2]", 1, 4, /missing/],
    ["a missing comma", '{"a": 1\r\n"b": 2}', 2, 1, /missing comma/],
    ["a missing bracket", '{"a": [1, 2}', 1, 12, /^missing closing \]/],
    ["an unterminated string", '{"a": "b,\n"c": 1}', 1, 7, /no closing quotation mark/],
    ["an unterminated key", '{"a: 1, "b": 2}', 1, 10, /quotation mark/],
    ["an unquoted key", "{a: 1}", 1, 2, /quotation marks/],
    ["an unquoted string", '{"a": secret}', 1, 7, /quotation marks/],
    ["single quotation marks", "{'a': 1}", 1, 2, /not single/],
    ["typographic quotation marks", "{“a”: 1}", 1, 2, /typographic/],
    ["a comment", '{ "a": 1 // secret\n}', 1, 10, /does not allow comments/],
    ["a shell-style comment", "# secret\n{}", 1, 1, /does not allow comments/],
    ["a Windows path", '{"a": "C:\\secret"}', 1, 10, /backslash/],
    ["a Python constant", '{"a": True}', 1, 7, /lowercase/],
    ["a number with a plus sign", '{"a": +1}', 1, 7, /invalid number/],
    ["a non-breaking space", '{\u00a0"a": 1}', 1, 2, /invisible character \(U\+00A0\)/],
    ["truncated input", '{"a": 1, "b": [1, 2', 1, 15, /has no closing ]/],
    ["a second document", "{}\n{}", 2, 1, /after the end of the document/],
    ["an empty file", " \n", 2, 1, /is empty/],
  ])("reports the position of %s", (_, text, line, column, reason) => {
    expect(() => parseJson(text, { name: "file.json" })).toThrow(
      expect.objectContaining({
        code: "Malformed",
        reason: expect.stringMatching(reason),
        place: { name: "file.json", line, column },
        message: expect.not.stringContaining("secret"),
      }),
    );
  });

  it("reads long strings and arrays", () => {
    const long = "x".repeat(3_000_000);
    const bytes = Array.from({ length: 200_000 }, (_, i) => i % 256);
    expect(parseJson(JSON.stringify([long, bytes, 0.5]))).toEqual([long, bytes, UNREADABLE]);
  });
});

describe("positionInJson", () => {
  const text = '{\n "a": {"b": 1},\n "tokens": [\n  {"id": 0},\n  {"id": 1, "fee": 2}\n ]\n}';

  it("locates a value, or its nearest existing ancestor", () => {
    expect(positionInJson(text, ["tokens", 1, "fee"])).toEqual({ line: 5, column: 13 });
    expect(positionInJson(text, ["tokens", 1, "missing"])).toEqual({ line: 5, column: 3 });
    expect(positionInJson(text, ["tokens", 7])).toEqual({ line: 3, column: 2 });
    expect(positionInJson(text, ["id"])).toEqual({ line: 1, column: 1 });
  });
});

it("reads many duplicate keys in linear time", () => {
  expect(parseJson(`{${'"a":1,'.repeat(200_000)}"a":2}`)).toEqual(new Map([["a", 2]]));
});
