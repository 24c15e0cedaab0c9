import { expect, test } from "vitest";
import { z } from "zod";
import { openRpcDocument } from "./json-rpc/description.ts";
import type { Method } from "./json-rpc/method.ts";
import { METHODS_V2 } from "./json-rpc/methods-v2.ts";
import { METHODS_V1 } from "./json-rpc/v1/methods-v1.ts";
import { describeRoutes } from "./rest/openapi.ts";
import { ROUTES } from "./rest/routes.ts";
import { jsonSchemaOf } from "./shared/values/json-schema.ts";
import { described, integer, listOf, nullable, object, omitIfUndefined } from "./shared/values/results.ts";

const field = z.object({ description: z.string().optional() });
const parameters = z.array(field.extend({ name: z.string() }));
const owner = z.object({
  properties: z.record(z.string(), field).default({}),
  params: parameters.catch([]),
  parameters: parameters.default([]),
});

/** Returns the path and the description of every property and parameter in a document. */
function listDescriptions(node: unknown, path = ""): { path: string; description: string | undefined }[] {
  if (typeof node !== "object" || node === null) return [];
  const { properties, params, parameters } = owner.parse({ ...node });
  const fields = Object.entries(properties).map(([name, schema]) => ({ ...schema, name }));
  return [
    ...[...fields, ...params, ...parameters].map(({ name, description }) => ({
      path: `${path}/${name}`,
      description,
    })),
    ...Object.entries(node).flatMap(([key, member]) =>
      listDescriptions(member, `${path}/${member?.name ?? key}`),
    ),
  ];
}

function describeMethods(methods: readonly Method[]) {
  return openRpcDocument({ methods: new Map(methods.map((method) => [method.name, method])) }, "1.0.0");
}

test.each([
  ["OpenAPI", () => describeRoutes("Wallet service", ROUTES)],
  ["OpenRPC v2", () => describeMethods(METHODS_V2)],
  ["OpenRPC v1", () => describeMethods(METHODS_V1)],
])("every property and parameter in %s has a description", (_name, createDocument) => {
  const fields = listDescriptions(createDocument());
  expect(fields.length).toBeGreaterThan(100);
  expect(fields.filter(({ description }) => !description?.endsWith(".")).map(({ path }) => path)).toEqual([]);
});

test("a description survives wrappers, and does not change the published type", () => {
  const count = described(integer, "A count.");
  const { schema } = object({ a: count, b: nullable(count), c: omitIfUndefined(count), d: listOf(count) });
  const published = { type: "integer", description: "A count." };
  expect(jsonSchemaOf(schema)).toMatchObject({
    properties: { a: published, b: { description: "A count." }, c: published, d: { items: published } },
  });
});
