/** Converts the wallet service's OpenRPC and OpenAPI documents to the types of its client. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { compile } from "json-schema-to-typescript";
import { z } from "zod";

export const TYPES_FILE = fileURLToPath(
  new URL("../../packages/wallet/client/src/service/api-types.ts", import.meta.url),
);
const BIOME = fileURLToPath(import.meta.resolve("@biomejs/biome/bin/biome"));

const BANNER = "// Generated from the wallet service's schemas. To update it, run: npm run generate";

/** The JSON-RPC methods that the client calls. */
const METHODS = [
  "create_account",
  "import_account",
  "get_account_status",
  "get_accounts",
  "assign_address_for_account",
  "get_addresses",
  "build_and_submit_transaction",
  "build_and_submit_sweep",
  "cancel_transaction",
  "get_transaction_log",
  "get_transaction_logs",
  "version",
];

const schema = z.record(z.string(), z.unknown());
const parameters = z.array(z.object({ name: z.string(), required: z.boolean().optional(), schema }));
const body = z
  .object({ content: z.object({ "application/json": z.object({ schema }) }) })
  .transform(({ content }) => content["application/json"].schema);
const operation = z.object({
  parameters: parameters.default([]),
  requestBody: body.optional(),
  responses: z.object({ 200: body }),
});
const openApi = z.object({ paths: z.record(z.string(), z.record(z.string(), operation)) });
const openRpc = z.object({
  methods: z.array(z.object({ name: z.string(), params: parameters, result: z.object({ schema }) })),
  components: z.object({ schemas: schema }),
});

/** Returns the source of `TYPES_FILE`. */
export async function generateTypes(rpcDocument: unknown, httpDocument: unknown): Promise<string> {
  const { methods, components } = openRpc.parse(rpcDocument);
  const calls = methods
    .filter(({ name }) => METHODS.includes(name))
    .map(({ name, params, result }) => describeCall(name, toObject(params), result.schema));
  const routes = Object.entries(openApi.parse(httpDocument).paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([verb, { parameters, requestBody, responses }]) =>
      describeCall(`${verb.toUpperCase()} ${path}`, requestBody ?? toObject(parameters), responses[200]),
    ),
  );
  // Each schema with a title becomes one named type.
  const $defs = rewrite(components.schemas, isolateReference);
  const source = { Methods: toObject(calls), Routes: toObject(routes) };
  const named = rewrite(source, (one) => {
    const { title, description, ...rest } = one;
    if (typeof title !== "string") return isolateReference(one);
    $defs[title] ??= rest;
    return isolateReference({ $ref: `#/$defs/${title}`, description });
  });
  const root = {
    anyOf: Object.keys(named).map((name) => ({ $ref: `#/$defs/${name}` })),
    $defs: { ...$defs, ...named },
  };
  const types = await compile(
    JSON.parse(JSON.stringify(root).replaceAll("#/components/schemas/", "#/$defs/")),
    "Api",
    {
      additionalProperties: false,
      bannerComment: BANNER,
      format: false,
      ignoreMinAndMaxItems: true,
    },
  );
  return execFileSync(process.execPath, [BIOME, "format", `--stdin-file-path=${TYPES_FILE}`], {
    input: types.replace(/^export type Api .*\n/m, ""),
    encoding: "utf8",
  });
}

type Schema = z.output<typeof schema>;

/** Separates a reference from its description. The compiler would otherwise declare a copy of the type for each field. */
function isolateReference(one: Schema): Schema {
  const { $ref, description } = one;
  return $ref === undefined || description === undefined ? one : { description, allOf: [{ $ref }] };
}

function describeCall(name: string, params: Schema, result: Schema) {
  // The client converts numbers to the decimal strings that the service expects.
  const widened = rewrite(params, (one) =>
    String(one.pattern).startsWith("^[0-9]") ? { ...one, tsType: "string | number | bigint" } : one,
  );
  const parts = Object.entries({ params: widened, result }).map(([name, schema]) => ({
    name,
    required: true,
    schema,
  }));
  return { name, required: true, schema: toObject(parts) };
}

function toObject(fields: z.output<typeof parameters>): Schema {
  return {
    type: "object",
    properties: Object.fromEntries(fields.map(({ name, schema }) => [name, schema])),
    required: fields.filter(({ required }) => required).map(({ name }) => name),
  };
}

/** Returns a copy in which `change` has replaced every object, innermost first. */
function rewrite(value: Schema, change: (one: Schema) => Schema): Schema {
  const revive = (_: string, member: unknown) => {
    const { data } = schema.safeParse(member);
    return data === undefined ? member : change(data);
  };
  return schema.parse(JSON.parse(JSON.stringify(value), revive));
}
