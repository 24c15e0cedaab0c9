import type { z } from "zod";
import type { Json } from "../shared/values/json.ts";
import { describeParameter, jsonSchemaOf } from "../shared/values/json-schema.ts";
import type { JsonRpcApi } from "./api.ts";

/** Returns the API's OpenRPC document (https://spec.open-rpc.org), derived from the methods' schemas. */
export function openRpcDocument(api: Pick<JsonRpcApi, "methods">, version: string): Json {
  const schemas: Record<string, Json> = {};
  const described = (schema: z.ZodType) => withReferences(jsonSchemaOf(schema), schemas);
  const methods = Array.from(api.methods.values(), (method) => ({
    name: method.name,
    summary: method.summary,
    tags: [{ name: method.scope }],
    paramStructure: "by-name",
    params: method.params.map(({ name, isRequired, schema }) =>
      withReferences({ name, required: isRequired, ...describeParameter(schema) }, schemas),
    ),
    result: { name: "result", schema: described(method.result) },
  }));
  return {
    openrpc: "1.3.2",
    info: { title: "Wallet service", version },
    methods,
    components: { schemas },
  };
}

/**
 * Returns the help text for GET requests. It shows an example request and lists every method, with optional parameters
 * in brackets.
 */
export function helpText(api: JsonRpcApi, path: string): string {
  const methods = Array.from(api.methods.values(), (method) => {
    const params = method.params.map(({ name, isRequired }) => (isRequired ? name : `[${name}]`));
    return `${method.name} ${params.join(" ")}\n    ${method.summary}\n`;
  });
  return `Send a method and its parameters as JSON, for example

curl -s localhost:9090${path} -H 'Content-Type: application/json' \\
  -d '{"method": "${api.methods.keys().next().value}", "params": {}, "jsonrpc": "2.0", "id": 1}'

Methods:

${methods.join("\n")}`;
}

/** Moves every schema that has a title to `schemas`, and leaves a reference in its place. */
function withReferences(value: unknown, schemas: Record<string, Json>): Json {
  if (typeof value === "string" || typeof value === "number" || typeof value === "boolean") return value;
  if (typeof value !== "object" || value === null) return null;
  if (Array.isArray(value)) return value.map((item) => withReferences(item, schemas));
  const members = Object.entries(value).map(
    ([name, member]) => [name, withReferences(member, schemas)] as const,
  );
  const described = Object.fromEntries(members);
  // A description belongs to the field that refers to the schema.
  const { title, description, ...schema } = described;
  if (typeof title !== "string") return described;
  schemas[title] = schema;
  return { $ref: `#/components/schemas/${title}`, ...(description !== undefined && { description }) };
}
