/** Converts the wallet service's OpenRPC and OpenAPI documents to the types of its client, and the fields that it accepts. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { compile } from "json-schema-to-typescript";
import { z } from "zod";

export const TYPES_FILE = fileURLToPath(
  new URL("../../packages/wallet/client/src/service/api-types.ts", import.meta.url),
);
export const FIELDS_FILE = fileURLToPath(
  new URL("../../packages/wallet/client/src/service/api-fields.ts", import.meta.url),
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

/** The calls whose parameters the client takes from its caller. */
const CHECKED_CALLS = [
  "create_account",
  "import_account",
  "assign_address_for_account",
  "get_addresses",
  "build_and_submit_transaction",
  "build_and_submit_sweep",
  "cancel_transaction",
  "get_transaction_log",
  "get_transaction_logs",
  "GET /statement",
  "POST /invoices",
  "GET /invoices",
  "POST /webhooks",
];

/** The parameters that the client sets itself, because a list reads all of its pages. */
const PAGING = ["offset", "limit"];

/** The responses that a caller may pass back to the client. */
const WHOLE_RESPONSES = [
  "Account",
  "Address",
  "Deposit",
  "Invoice",
  "TransactionLog",
  "Webhook",
  "WithdrawalEvent",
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

/** Returns the schemas of all calls, and the named schemas to which they refer. */
function readSchemas(rpcDocument: unknown, httpDocument: unknown) {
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
  return { calls: [...calls, ...routes], named, $defs };
}

/** Returns the source of `TYPES_FILE`. */
export async function generateTypes(rpcDocument: unknown, httpDocument: unknown): Promise<string> {
  const { named, $defs } = readSchemas(rpcDocument, httpDocument);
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
      ignoreMinAndMaxItems: true,
    },
  );
  return format(TYPES_FILE, types.replace(/^export type Api .*\n/m, ""));
}

/** The keywords that determine a parameter's type. */
const node = z.object({
  $ref: z.string().optional(),
  allOf: z.array(schema).optional(),
  anyOf: z.array(schema).optional(),
  type: z.union([z.string(), z.array(z.string())]).optional(),
  tsType: z.string().optional(),
  properties: z.record(z.string(), schema).optional(),
});

/** Returns the source of `FIELDS_FILE`. */
export function generateFields(rpcDocument: unknown, httpDocument: unknown): string {
  const { calls, $defs } = readSchemas(rpcDocument, httpDocument);
  const toType = (source: unknown): string | object => {
    const { $ref, allOf, anyOf, type, tsType, properties } = node.parse(source);
    if ($ref !== undefined) return toType($defs[$ref.replace(/.*\//, "")]);
    // A union has one type, and then null.
    const [inner] = allOf ?? anyOf ?? [];
    if (inner !== undefined) return toType(inner);
    if (properties !== undefined)
      return Object.fromEntries(
        Object.entries(properties)
          .filter(([name]) => !PAGING.includes(name))
          .map(([name, field]) => [name, toType(field)]),
      );
    return tsType === undefined ? z.string().parse([type].flat()[0]) : "integer";
  };
  const findParams = (call: string) =>
    node.parse(calls.find(({ name }) => name === call)?.schema).properties?.params;
  const parameters = CHECKED_CALLS.map((call) => [call, toType(findParams(call))]);
  const responses = WHOLE_RESPONSES.map((name) => [
    name,
    Object.keys(node.parse($defs[name]).properties ?? {}).join(" "),
  ]);
  return format(
    FIELDS_FILE,
    `${BANNER}

/** The types of each call's parameters. */
export const PARAMETERS = ${JSON.stringify(Object.fromEntries(parameters))} as const;

/** The fields of the responses that a caller may pass back, separated by spaces. */
export const RESPONSE_FIELDS = ${JSON.stringify(Object.fromEntries(responses))} as const;
`,
  );
}

function format(file: string, input: string): string {
  return execFileSync(process.execPath, [BIOME, "format", `--stdin-file-path=${file}`], {
    input,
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
