import * as z from "zod/mini";
import type { ResponseOf } from "../api-types.ts";
import * as responses from "./response-schemas.ts";
import { registry } from "./schema-registry.ts";

/** A JSON Schema (draft 2020-12), as used by OpenAPI 3.1. */
export type JsonSchema = Readonly<Record<string, unknown>>;

/** The JSON Schema for values of type `T`. */
export interface Schema<T> {
  readonly json: JsonSchema;
  /** The components that `json` refers to directly or indirectly, keyed by name. */
  readonly parts: Readonly<Record<string, JsonSchema>>;
  /** A marker property that ties the schema to its type. It is never set. */
  readonly typed?: (value: T) => T;
}

const COMPONENTS_PATH = "#/components/schemas/";
const REFERENCE = new RegExp(`(?<=${COMPONENTS_PATH})\\w+`, "g");

/** The JSON Schemas of all named responses and their parts, by name. */
export const COMPONENTS: Readonly<Record<string, JsonSchema>> = Object.fromEntries(
  Object.entries(
    // Input schemas allow unknown members, which later versions of the API may add.
    z.toJSONSchema(registry, { metadata: registry, io: "input", uri: (id) => COMPONENTS_PATH + id }).schemas,
  ).map(([name, { $schema, $id, id, ...schema }]) => [name, withSingleTypes(schema)]),
);

/** Rewrites zod's `type: ["string", "null"]` as `anyOf`, so that consumers need to understand only one form. */
function withSingleTypes(schema: JsonSchema): JsonSchema {
  return JSON.parse(JSON.stringify(schema), (_, value) => {
    if (!Array.isArray(value?.type)) return value;
    const { type: types, ...rest } = value;
    return { ...rest, anyOf: types.map((type: string) => ({ type })) };
  });
}

/** Returns a reference to a named schema's OpenAPI component, together with the components that it depends on. */
export function jsonSchemaOf<T extends z.ZodMiniType>(schema: T): Schema<ResponseOf<T>> {
  const name = registry.get(schema)?.id;
  if (name === undefined) throw new Error("a response schema must be created with named()");
  // Iterating over a set also visits entries that are added during the iteration.
  const names = new Set([name]);
  for (const part of names) {
    for (const [other] of JSON.stringify(COMPONENTS[part]).matchAll(REFERENCE)) names.add(other);
  }
  return {
    json: { $ref: COMPONENTS_PATH + name },
    parts: Object.fromEntries(Object.entries(COMPONENTS).filter(([part]) => names.has(part))),
  };
}

export const blockPageSchema = jsonSchemaOf(responses.blockPage);
export const blockSchema = jsonSchemaOf(responses.block);
export const blockSummarySchema = jsonSchemaOf(responses.blockSummary);
export const blockVersionsSchema = jsonSchemaOf(responses.blockVersions);
export const chainSeriesSchema = jsonSchemaOf(responses.chainSeries);
export const errorSchema = jsonSchemaOf(responses.error);
export const networkSchema = jsonSchemaOf(responses.network);
export const searchSchema = jsonSchemaOf(responses.search);
export const signedBlockPageSchema = jsonSchemaOf(responses.signedBlockPage);
export const statusSchema = jsonSchemaOf(responses.status);
export const tokenHistorySchema = jsonSchemaOf(responses.tokenHistory);
export const tokenListSchema = jsonSchemaOf(responses.tokenList);
export const tokenSchema = jsonSchemaOf(responses.token);
export const tokenSeriesSchema = jsonSchemaOf(responses.tokenSeries);
