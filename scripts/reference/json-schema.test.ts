import { expect, test } from "vitest";
import { formatFields, formatType, type JsonSchema } from "./json-schema.ts";

test.each<[JsonSchema, string]>([
  [{ type: ["string", "null"], pattern: "^[0-9]+$" }, "decimal or null"],
  [{ type: "string", pattern: "^([0-9a-f]{2})*$" }, "hex"],
  [{ type: "string", enum: ["a", "b"] }, '`"a"`, `"b"`'],
  [{ anyOf: [{ $ref: "#/components/schemas/Txo" }, { type: "null" }] }, "[Txo](#txo) or null"],
  [
    { type: "array", items: { prefixItems: [{ type: "string" }, { type: "integer" }] } },
    "array of (string, integer)",
  ],
  [{ type: "object", additionalProperties: { type: "boolean" } }, "map of boolean"],
])("the type of %j is %s", (schema, expected) => {
  expect(formatType(schema)).toBe(expected);
});

test("nested fields are listed under their path, and optional ones are marked", () => {
  const item = { type: "object", properties: { id: { type: "string" } } };
  const schema = { properties: { txos: { type: "array", items: item } }, required: ["txos"] };
  expect(formatFields(schema).split("\n").slice(2)).toEqual([
    "| `txos` | array of object |",
    "| `txos[].id?` | string |",
  ]);
});
