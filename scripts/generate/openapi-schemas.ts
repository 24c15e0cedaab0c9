/** Prepares an OpenAPI document's schemas for tables of fields, so that a named schema is shown once and its uses link to it. */
import type { JsonSchema } from "../reference/json-schema.ts";

/** Larger maximums only state the width of an integer. */
const MAX_SHOWN_LIMIT = 2 ** 31;

/**
 * Returns a schema whose descriptions are ready to show. Each part that has a `title` is added to `named`, and is replaced
 * by a reference.
 *
 * @param variant The label of the union's alternative that contains the schema.
 */
export function prepareSchema(source: JsonSchema, named: Map<string, JsonSchema>, variant = ""): JsonSchema {
  const { title, anyOf = source.oneOf, items, properties, additionalProperties: values } = source;
  const description = `${variant} ${describeField(source)}`.trim();
  if (title !== undefined) {
    // The description belongs to this use of the schema.
    if (!named.has(title))
      named.set(title, prepareSchema({ ...source, title: undefined, description: undefined }, named));
    return { $ref: title, description };
  }

  const prepare = (part: JsonSchema, label = variant) => prepareSchema(part, named, label);
  const hasVariants = (anyOf ?? []).filter(({ type }) => type !== "null").length > 1;
  const fields = Object.entries(properties ?? {}).map(([name, field]) => [name, prepare(field)] as const);
  return {
    ...source,
    description,
    anyOf: anyOf?.map((one, index) => prepare(one, hasVariants ? `*Variant ${index + 1}.*` : variant)),
    items: typeof items === "object" ? prepare(items) : items,
    properties: properties && Object.fromEntries(fields),
    additionalProperties: typeof values === "object" ? prepare(values) : values,
  };
}

/** Returns Markdown that ends with a period, and in which `<` outside code does not start a tag. */
export function formatProse(text: string): string {
  const escaped = text.replace(/`[^`]*`|</g, (match) => (match === "<" ? "&lt;" : match));
  return /(^|[.|])$/.test(escaped) ? escaped : `${escaped}.`;
}

/** Returns a field's description, followed by the default and the limits that it does not state. */
function describeField(field: JsonSchema): string {
  // A nullable field can have its keywords on either level.
  const keywords = { ...field.anyOf?.[0], ...field };
  const { description = "", default: fallback, minimum = 0, maximum, maxLength, maxItems } = keywords;
  const isUnstated = (limit: number | undefined) =>
    limit !== undefined && limit < MAX_SHOWN_LIMIT && !description.includes(limit.toLocaleString("en"));
  const sentences = [
    formatProse(description),
    isUnstated(maximum) && `Range: ${minimum} to ${maximum}.`,
    isUnstated(maxLength) && `At most ${maxLength} characters.`,
    isUnstated(maxItems) && `At most ${maxItems} entries.`,
    fallback !== undefined && !/default/i.test(description) && `Default: \`${JSON.stringify(fallback)}\`.`,
  ];
  return sentences.filter(Boolean).join(" ");
}
