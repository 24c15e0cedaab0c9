/** Formats the JSON Schemas of an API's document as tables of fields. */
import { z } from "zod";
import { formatAnchor, formatTable } from "./markdown.ts";

/** The keywords that the reference pages show. */
export interface JsonSchema {
  readonly $ref?: string | undefined;
  readonly type?: string | string[] | undefined;
  readonly description?: string | undefined;
  readonly pattern?: string | undefined;
  readonly const?: unknown;
  readonly enum?: unknown[] | undefined;
  readonly anyOf?: JsonSchema[] | undefined;
  readonly oneOf?: JsonSchema[] | undefined;
  readonly items?: JsonSchema | boolean | undefined;
  readonly prefixItems?: JsonSchema[] | undefined;
  readonly properties?: Record<string, JsonSchema> | undefined;
  readonly additionalProperties?: JsonSchema | boolean | undefined;
  readonly required?: string[] | undefined;
  readonly title?: string | undefined;
  readonly default?: unknown;
  readonly minimum?: number | undefined;
  readonly maximum?: number | undefined;
  readonly maxLength?: number | undefined;
  readonly maxItems?: number | undefined;
}

export const jsonSchema: z.ZodType<JsonSchema> = z.lazy(() =>
  z.object({
    $ref: z.string().optional(),
    type: z.union([z.string(), z.array(z.string())]).optional(),
    description: z.string().optional(),
    pattern: z.string().optional(),
    const: z.unknown().optional(),
    enum: z.array(z.unknown()).optional(),
    anyOf: z.array(jsonSchema).optional(),
    oneOf: z.array(jsonSchema).optional(),
    items: z.union([jsonSchema, z.boolean()]).optional(),
    prefixItems: z.array(jsonSchema).optional(),
    properties: z.record(z.string(), jsonSchema).optional(),
    additionalProperties: z.union([jsonSchema, z.boolean()]).optional(),
    required: z.array(z.string()).optional(),
    title: z.string().optional(),
    default: z.unknown().optional(),
    minimum: z.number().optional(),
    maximum: z.number().optional(),
    maxLength: z.number().optional(),
    maxItems: z.number().optional(),
    allOf: z.never("the reference page does not support allOf").optional(),
  }),
);

/** Returns the name of a schema's type. A reference links to the heading with its name, on the same page. */
export function formatType(schema: JsonSchema): string {
  const { $ref, type = "any", pattern = "", items, prefixItems, additionalProperties: values } = schema;
  if ($ref !== undefined) {
    const name = $ref.replace(/.*\//, "");
    return `[${name}](#${formatAnchor(name)})`;
  }
  const constants = schema.const === undefined ? schema.enum : [schema.const];
  if (constants !== undefined) return constants.map((value) => `\`${JSON.stringify(value)}\``).join(", ");
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives !== undefined) return [...new Set(alternatives.map(formatType))].join(" or ");

  if (prefixItems !== undefined) return `(${prefixItems.map(formatType).join(", ")})`;
  if (typeof items === "object") return `array of ${formatType(items)}`;
  if (typeof values === "object" && schema.properties === undefined) return `map of ${formatType(values)}`;
  const stringType = pattern.startsWith("^[0-9]") ? "decimal" : pattern.includes("0-9a-f") ? "hex" : "string";
  return [type]
    .flat()
    .map((name) => (name === "string" ? stringType : name))
    .join(" or ");
}

/**
 * Returns the table of an object's fields, or an empty string if it has none. The fields of an unnamed nested object
 * follow their parent, under their path. An optional field's name ends with a question mark.
 */
export function formatFields(schema: JsonSchema, firstHeader = "Field"): string {
  return formatTable([firstHeader, "Type", "Description"], listRows(schema, ""));
}

function listRows(schema: JsonSchema, path: string): string[][] {
  const { properties = {}, required = [], items, additionalProperties: values } = schema;
  const rows = Object.entries(properties).flatMap(([name, field]) => {
    const fieldPath = path === "" ? name : `${path}.${name}`;
    const label = `\`${fieldPath}${required.includes(name) ? "" : "?"}\``;
    return [[label, formatType(field), field.description ?? ""], ...listRows(field, fieldPath)];
  });
  return [
    ...rows,
    ...(schema.anyOf ?? schema.oneOf ?? []).flatMap((alternative) => listRows(alternative, path)),
    ...(typeof items === "object" ? listRows(items, `${path}[]`) : []),
    ...(typeof values === "object" ? listRows(values, `${path}.*`) : []),
  ];
}
