import * as z from "zod/mini";
import { registry } from "./schema-registry.ts";

/** A JSON Schema (draft 2020-12), as used by OpenAPI 3.1. */
export type JsonSchema = Readonly<Record<string, unknown>>;

const COMPONENTS_PATH = "#/components/schemas/";

/** Returns the JSON Schemas of all named responses and their parts, by name. */
export function listComponents(): Readonly<Record<string, JsonSchema>> {
  // Input schemas allow unknown members, which later versions of the API may add.
  const { schemas } = z.toJSONSchema(registry, {
    metadata: registry,
    io: "input",
    uri: (id) => COMPONENTS_PATH + id,
  });
  return Object.fromEntries(
    Object.entries(schemas).map(([name, { $schema, $id, id, ...schema }]) => [name, withSingleTypes(schema)]),
  );
}

/** Rewrites zod's `type: ["string", "null"]` as `anyOf`, so that consumers need to understand only one form. */
function withSingleTypes(schema: JsonSchema): JsonSchema {
  return JSON.parse(JSON.stringify(schema), (_, value) => {
    if (!Array.isArray(value?.type)) return value;
    const { type: types, ...rest } = value;
    return { ...rest, anyOf: types.map((type: string) => ({ type })) };
  });
}

/** Returns a reference to a named schema's OpenAPI component. */
export function referToComponent(schema: z.ZodMiniType): JsonSchema {
  const name = registry.get(schema)?.id;
  if (name === undefined) throw new Error("a response schema must be created with named()");
  return { $ref: COMPONENTS_PATH + name };
}
