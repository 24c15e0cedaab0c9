/** Builds the reference of the wallet service's JSON-RPC methods from their declarations. */
import { fileURLToPath } from "node:url";
import { z } from "zod";
import { openRpcDocument } from "../../packages/wallet/service/src/api/json-rpc/description.ts";
import type { Method } from "../../packages/wallet/service/src/api/json-rpc/method.ts";
import { METHODS_V2 } from "../../packages/wallet/service/src/api/json-rpc/methods-v2.ts";
import { METHODS_V1 } from "../../packages/wallet/service/src/api/json-rpc/v1/methods-v1.ts";
import { isLedgerCall } from "../../packages/wallet/service/src/api/shared/ledger-only.ts";
import { formatFields, formatType, type JsonSchema, jsonSchema } from "../reference/json-schema.ts";
import { formatAnchor, formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";
import { describeAccess } from "./access-sentence.ts";
import { COMMON_RULES, INTRODUCTION, V1_INTRODUCTION } from "./json-rpc-rules.ts";

export const JSON_RPC_PAGE = fileURLToPath(new URL("../../docs/reference/json-rpc.md", import.meta.url));

const ALL_METHODS = [...METHODS_V2, ...METHODS_V1];

const openRpc = z.object({
  methods: z.array(
    z.object({
      params: z.array(z.object({ name: z.string(), required: z.boolean(), schema: jsonSchema })),
      result: z.object({ schema: jsonSchema }),
    }),
  ),
  components: z.object({ schemas: z.record(z.string(), jsonSchema) }),
});

export function buildJsonRpcPage(): string {
  const objects = new Map(ALL_METHODS.flatMap((method) => Object.entries(readSchemas(method).objects)));
  const overview = METHODS_V2.map((method) => [
    formatMethodLink(method),
    `\`${method.scope}\``,
    method.summary,
  ]);
  return formatGeneratedPage(
    "Wallet service JSON-RPC API",
    INTRODUCTION,
    "## Methods",
    formatTable(["Method", "Scope", "Summary"], overview),
    ...METHODS_V2.map((method) => joinParagraphs(`### ${method.name}`, formatMethod(method))),
    "## Version 1 methods",
    V1_INTRODUCTION,
    ...METHODS_V1.map((method) => joinParagraphs(`### ${method.name} (v1)`, formatMethodV1(method))),
    COMMON_RULES,
    "## Objects",
    ...[...objects].sort(([a], [b]) => a.localeCompare(b, "en")).map(formatObject),
  );
}

/** Returns a method's schemas as its OpenRPC document has them, and the named objects to which they refer. */
function readSchemas(method: Method) {
  const document = openRpc.parse(openRpcDocument({ methods: new Map([[method.name, method]]) }, ""));
  const { params, result } = document.methods[0]!;
  return {
    params: {
      properties: Object.fromEntries(params.map(({ name, schema }) => [name, schema])),
      required: params.filter(({ required }) => required).map(({ name }) => name),
    },
    result: result.schema,
    objects: document.components.schemas,
  };
}

function formatMethodLink(method: Method): string {
  const heading = METHODS_V2.includes(method) ? method.name : `${method.name} (v1)`;
  return `[\`${method.name}\`](#${formatAnchor(heading)})`;
}

/** Returns only a link for a method that version 2 has too, or that is an alias. */
function formatMethodV1(method: Method): string {
  if (METHODS_V2.includes(method)) return `This is version 2's ${formatMethodLink(method)}.`;
  const original = METHODS_V1.find(({ call }) => call === method.call) ?? method;
  return original === method ? formatMethod(method) : `Deprecated alias of ${formatMethodLink(original)}.`;
}

function formatMethod(method: Method): string {
  const { params, result } = readSchemas(method);
  const differences = method.isStrict
    ? "full-service does not have this method."
    : method.differences.join(" ");
  return joinParagraphs(
    `${method.summary} ${describeAccess("It", method, isLedgerCall("jsonRpc", method.name))}`,
    formatFields(params, "Parameter") || "It has no parameters.",
    formatFields(result, "Result") || "The result is null.",
    ...method.details,
    differences && `**Difference from full-service:** ${differences}`,
  );
}

function formatObject([name, schema]: [string, JsonSchema]): string {
  const type = schema.properties === undefined ? `Type: ${formatType(schema)}.` : "";
  return joinParagraphs(`### ${name}`, type, formatFields(schema));
}
