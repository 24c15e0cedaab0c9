import { expect, test } from "vitest";
import { z } from "zod";
import { findOpenApiBreaks } from "./openapi-comparison.ts";

const createBody = (schema: object) => ({ content: { "application/json": { schema } } });
const createDocument = (operation: object) => ({
  paths: { "/a": { post: { responses: {}, ...operation } } },
});
const text = z.string();
const [empty, required, optional] = [z.object({}), z.object({ id: text }), z.object({ id: text.optional() })];

test.each<[string, z.ZodType, z.ZodType, string[], string[]]>([
  ["a new optional field", empty, optional, [], []],
  ["a new required field", empty, required, [".id: now required"], []],
  ["a field that becomes optional", required, optional, [], [".id: now optional"]],
  ["a removed field in a list", z.array(required), z.array(empty), ["[].id: removed"], ["[].id: removed"]],
  [
    "a removed field in a map",
    z.record(text, required),
    z.record(text, empty),
    [".*.id: removed"],
    [".*.id: removed"],
  ],
  ["a new null", text, text.nullable(), [], [": may now be null"]],
  ["a removed null", text.nullable(), text, [": no longer null"], []],
  ["another type", text, z.number(), [": no longer string"], [": no longer string", ": may now be number"]],
  ["a new value", z.literal("a"), z.enum(["a", "b"]), [], []],
  ["a removed value", z.enum(["a", "b"]), z.literal("a"), [": value b removed"], [": value b removed"]],
  ["a new list of values", text, z.enum(["a"]), [": now limited to listed values"], []],
  ["tighter limits", text.max(9), text.min(1).max(8), [": lower maxLength", ": higher minLength"], []],
  ["looser limits", text.min(1).max(8), text.max(9), [], []],
  ["a reordered union", z.union([required, empty]), z.union([empty, required]), [], []],
])("classifies %s in requests, responses and webhooks", (_, before, now, sent, received) => {
  const useEverywhere = (schema: z.ZodType) => {
    const body = createBody(z.toJSONSchema(schema));
    return {
      ...createDocument({ requestBody: body, responses: { 200: body } }),
      webhooks: { event: { post: { requestBody: body, responses: {} } } },
    };
  };
  expect(findOpenApiBreaks(useEverywhere(before), useEverywhere(now))).toEqual([
    ...sent.map((line) => `POST /a body${line}`),
    ...received.map((line) => `POST /a 200${line}`),
    ...received.map((line) => `POST event body${line}`),
  ]);
});

const withQuery = (fields: object) => ({ parameters: [{ name: "id", in: "query", ...fields }] });

test.each([
  [": operationId changed", { operationId: "a" }, { operationId: "b" }],
  [": security changed", { security: [{ apiKey: ["read"] }] }, { security: [{ apiKey: ["manage"] }] }],
  [" query.id: removed", withQuery({}), {}],
  [" query.id: now required", withQuery({}), withQuery({ required: true })],
  [
    " query.id: value a removed",
    withQuery({ schema: { enum: ["a"] } }),
    withQuery({ schema: { enum: ["b"] } }),
  ],
  [" body: now required", {}, { requestBody: { required: true } }],
  [" 200: removed", { responses: { 200: {} } }, {}],
  [" 200: application/json removed", { responses: { 200: createBody({}) } }, { responses: { 200: {} } }],
])("reports POST /a%s", (line, before, now) => {
  expect(findOpenApiBreaks(createDocument(before), createDocument(now))).toEqual([`POST /a${line}`]);
});

test("accepts a new route or optional parameter, and reports a removed route", () => {
  expect(findOpenApiBreaks({ paths: {} }, createDocument({}))).toEqual([]);
  expect(findOpenApiBreaks(createDocument({}), createDocument(withQuery({})))).toEqual([]);
  expect(findOpenApiBreaks(createDocument({}), { paths: {} })).toEqual(["POST /a: removed"]);
});

test("compares a schema that has moved to the components", () => {
  const reference = { $ref: "#/components/schemas/A" };
  const compare = (schemas: object) =>
    findOpenApiBreaks(createDocument({ requestBody: createBody({ type: "string" }) }), {
      ...createDocument({ requestBody: createBody(reference) }),
      components: { schemas },
    });
  expect(compare({ A: { type: "string" } })).toEqual([]);
  expect(compare({ A: { type: "number" } })).toEqual(["POST /a body: no longer string"]);
  expect(() => compare({})).toThrow("does not define");
  expect(() => compare({ A: { allOf: [] } })).toThrow("allOf");
});

test("compares a recursive schema, including the member that refers to it", () => {
  const tree = { $ref: "#/components/schemas/Tree" };
  const id = { type: "string" };
  const createTree = (properties: object) => ({
    ...createDocument({ responses: { 200: createBody(tree) } }),
    components: { schemas: { Tree: { type: "object", properties } } },
  });
  const compare = (properties: object) =>
    findOpenApiBreaks(createTree({ id, parent: tree }), createTree(properties));
  expect(compare({ id, parent: tree, added: id })).toEqual([]);
  expect(compare({ parent: tree })).toEqual(["POST /a 200.id: removed"]);
  expect(compare({ id, parent: id })).toContain("POST /a 200.parent: may now be string");
});
