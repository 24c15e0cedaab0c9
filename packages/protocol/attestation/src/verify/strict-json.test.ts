import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { AttestationError } from "../error.ts";
import { type JsonNode, JsonObjectReader, parseStrictJson } from "./strict-json.ts";

function plainOf(node: JsonNode): unknown {
  switch (node.kind) {
    case "object":
      return Object.fromEntries(node.members.map(([name, member]) => [name, plainOf(member)]));
    case "array":
      return node.elements.map(plainOf);
    case "string":
      return node.value;
    default:
      return JSON.parse(node.raw);
  }
}

const serde = expect.objectContaining({ code: "Serde" });
const objectOf = (text: string) => new JsonObjectReader(parseStrictJson(text, "test"), "test");

describe("strict JSON parsing", () => {
  test("accepts and rejects the same input as JSON.parse", async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 5 }), fc.nat(3), (value, indent) => {
        const text = JSON.stringify(value, undefined, indent);
        const node = parseStrictJson(text, "test");
        expect(JSON.stringify(plainOf(node))).toEqual(JSON.stringify(JSON.parse(text)));
        expect(node.raw).toBe(text);
      }),
    );
    await fc.assert(
      fc.property(
        fc.string({ unit: fc.constantFrom(...'{}[]",:0123456789.eE+-truefalsn\\u \n\u0001'), maxLength: 12 }),
        (text) => {
          let parsed = true;
          try {
            JSON.parse(text);
          } catch {
            parsed = false;
          }
          if (parsed) parseStrictJson(text, "test");
          else expect(() => parseStrictJson(text, "test")).toThrow(AttestationError);
        },
      ),
      { numRuns: 2000 },
    );
  });

  test("keeps the exact text of a member, without surrounding whitespace", () => {
    expect(objectOf('{ "a" :\t{ "b": 1.0 } \n, "c": 2 }').required("a").raw).toBe('{ "b": 1.0 }');
  });

  test("enforces size and depth limits", () => {
    expect(() => parseStrictJson("[".repeat(40) + "]".repeat(40), "test")).toThrow(serde);
    expect(() => parseStrictJson(`${" ".repeat(1 << 20)}1`, "test")).toThrow(serde);
  });

  test("rejects a duplicate member if it is requested", () => {
    const object = objectOf('{"a": 1, "b": 2, "\\u0061": 3}');
    expect(object.unsigned("b", 5)).toBe(2);
    expect(() => object.required("a")).toThrow(serde);
    expect(() => object.optional("a")).toThrow(serde);
    expect(() => object.required("c")).toThrow(serde);
    expect(object.optional("c")).toBeUndefined();
  });

  test.each(["-1", "1.0", "1e0", "6", '"1"', "null"])("rejects %s as an integer from 0 to 5", (text) => {
    expect(() => objectOf(`{"a": ${text}}`).unsigned("a", 5)).toThrow(serde);
  });

  test.each(['"abc"', '"abcg"', '"ab"', "1"])("rejects %s as two hex bytes", (text) => {
    expect(() => objectOf(`{"a": ${text}}`).hex("a", 2)).toThrow(serde);
    expect(objectOf('{"a": "aBCd"}').hex("a", 2)).toEqual(Uint8Array.of(0xab, 0xcd));
  });
});

test("the size and depth limits are exact", () => {
  expect(parseStrictJson("1".padEnd(2 ** 20), "test").raw).toBe("1");
  const nest = (depth: number) => `${'{"a":'.repeat(depth)}1${"}".repeat(depth)}`;
  expect(parseStrictJson(nest(32), "test").kind).toBe("object");
  expect(() => parseStrictJson(nest(33), "test")).toThrow(serde);
});

test.each(['{"a":1', '{"a" 1}', "[1", '"\\u1"'])("rejects the incomplete value %s", (text) => {
  expect(() => parseStrictJson(text, "test")).toThrow(serde);
});

test("a reader checks the type of each value, and accepts the maximum integer", () => {
  expect(() => objectOf("[]")).toThrow(serde);
  expect(() => objectOf('{"a": 5}').string("a")).toThrow(serde);
  expect(() => objectOf('{"a": 5}').list("a", plainOf)).toThrow(serde);
  expect(objectOf('{"a": 5}').unsigned("a", 5)).toBe(5);
});

test("parses empty containers and every number notation", () => {
  expect(plainOf(parseStrictJson("[{},[],1.25,1e2,1E-12]", "test"))).toEqual([{}, [], 1.25, 100, 1e-12]);
});
