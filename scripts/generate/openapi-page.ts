/** Renders an OpenAPI document as a reference page: a section for each tag, and then each named schema once. */
import { formatFields, formatType, type JsonSchema } from "../reference/json-schema.ts";
import { formatAnchor, formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";
import { type Content, type Operation, openApiSchema } from "./openapi-document.ts";
import { formatProse, prepareSchema } from "./openapi-schemas.ts";

const JSON_TYPE = "application/json";

const LEGEND = "A name that ends with `?` is optional. The types `decimal` and `hex` are strings.";

type NamedSchemas = Map<string, JsonSchema>;

interface Entry {
  readonly heading: string;
  readonly operation: Operation;
}

/**
 * Returns the page, with `preface` before the document's own description.
 *
 * @throws Error if the document is malformed, an operation has an undeclared tag, or two headings have the same anchor.
 */
export function formatOpenApiPage(title: string, preface: string, source: unknown): string {
  const { info, tags, paths, webhooks, components } = openApiSchema.parse(source);
  const entries = [
    ...listEntries(paths, (path, method) => `\`${method.toUpperCase()} ${path}\``),
    ...listEntries(webhooks, (topic) => `Webhook topic \`${topic}\``),
  ];
  const byTag = Map.groupBy(entries, ({ operation }) => operation.tags[0]);
  for (const tag of byTag.keys())
    if (!tags.some(({ name }) => name === tag))
      throw new Error(`${title}: the document does not declare the tag ${tag}`);

  const named: NamedSchemas = new Map();
  for (const [name, schema] of Object.entries(components.schemas))
    named.set(name, prepareSchema(schema, named));
  const contents = tags.map(({ name }) => [
    formatHeadingLink(name),
    (byTag.get(name) ?? []).map(({ heading }) => formatHeadingLink(heading)).join(", "),
  ]);
  const sections = tags.flatMap(({ name, description }) => [
    `## ${name}`,
    formatProse(description),
    ...(byTag.get(name) ?? []).map((entry) => formatEntry(entry, named)),
  ]);
  const page = formatGeneratedPage(
    title,
    preface,
    formatProse(info.description),
    LEGEND,
    formatTable(["Section", "Routes"], contents),
    ...sections,
    "## Schemas",
    ...formatNamedSchemas(named),
  );
  requireUniqueAnchors(title, page);
  return page;
}

function listEntries(
  items: Readonly<Record<string, Record<string, Operation>>>,
  formatHeading: (name: string, method: string) => string,
): Entry[] {
  return Object.entries(items).flatMap(([name, operations]) =>
    Object.entries(operations).map(([method, operation]) => ({
      heading: formatHeading(name, method),
      operation,
    })),
  );
}

function formatHeadingLink(heading: string): string {
  return `[${heading}](#${formatAnchor(heading)})`;
}

function formatEntry({ heading, operation }: Entry, named: NamedSchemas): string {
  const { summary, description, security, parameters, requestBody, responses } = operation;
  const scopes = security.flatMap((requirement) => Object.values(requirement).flat());
  const parameterTables = Array.from(
    Map.groupBy(parameters, (parameter) => parameter.in),
    ([place, group]) => {
      const fields = group.map(
        ({ name, schema, description = schema.description }) => [name, { ...schema, description }] as const,
      );
      const required = group.filter((parameter) => parameter.required).map(({ name }) => name);
      const label = `${place.charAt(0).toUpperCase()}${place.slice(1)} parameter`;
      return formatFields(prepareSchema({ properties: Object.fromEntries(fields), required }, named), label);
    },
  );

  const successes = Object.entries(responses).filter(([status]) => status.startsWith("2"));
  const failures = Object.entries(responses).filter(([status]) => !status.startsWith("2"));
  return joinParagraphs(
    `### ${heading}`,
    formatProse(summary),
    scopes.length === 0 ? "" : `**Scope:** ${scopes.map((scope) => `\`${scope}\``).join(", ")}.`,
    formatProse(description),
    ...parameterTables,
    requestBody === undefined ? "" : formatContent("Request body", requestBody.content, named),
    ...successes.map(([status, { description, content }]) =>
      Object.keys(content).length === 0
        ? `**Response ${status}:** ${formatProse(description)}`
        : formatContent(`Response ${status}`, content, named),
    ),
    formatFailures(failures, named),
  );
}

function formatContent(label: string, content: Content, named: NamedSchemas): string {
  const json = prepareSchema(content[JSON_TYPE]?.schema ?? {}, named);
  const types = Object.keys(content).map((type) =>
    type === JSON_TYPE ? `JSON ${formatType(json)}` : `\`${type}\``,
  );
  return joinParagraphs(`**${label}:** ${types.join(" or ")}.`, formatFields(json));
}

/** Returns the type of an operation's errors, and a row for each paragraph that describes a specific status. */
function formatFailures(
  failures: readonly [string, Operation["responses"][string]][],
  named: NamedSchemas,
): string {
  const first = failures[0]?.[1];
  if (first === undefined) return "";
  const rows = failures
    .filter(([status]) => status !== "default")
    .flatMap(([status, { description }]) =>
      description.split("\n\n").map((cause) => [status, formatProse(cause)]),
    );
  return joinParagraphs(
    formatContent("Errors", first.content, named),
    formatTable(["Status", "Cause"], rows),
  );
}

function formatNamedSchemas(named: NamedSchemas): string[] {
  const sections = Array.from(named, ([name, schema]) =>
    joinParagraphs(`### ${name}`, schema.description ?? "", formatFields(schema)),
  );
  return sections.sort();
}

function requireUniqueAnchors(title: string, page: string): void {
  const anchors = Array.from(page.matchAll(/^#+ (.+)/gm), ([, heading = ""]) => formatAnchor(heading));
  const repeated = anchors.find((anchor, index) => anchors.indexOf(anchor) !== index);
  if (repeated !== undefined)
    throw new Error(`${title}: two headings have the anchor #${repeated}, so rename a tag or a schema`);
}
