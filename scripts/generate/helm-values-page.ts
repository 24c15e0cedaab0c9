/** Builds the reference of the Helm chart's values from the comments in `values.yaml`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isMap, isNode, isScalar, type Node, parseDocument, stringify, type YAMLMap } from "yaml";
import { formatGeneratedPage, joinParagraphs } from "../reference/markdown.ts";

const ROOT = join(import.meta.dirname, "../..");
export const VALUES_FILE = join(ROOT, "deploy/helm/values.yaml");
export const HELM_VALUES_PAGE = join(ROOT, "docs/reference/helm-values.md");

/** Matches the comment that describes the whole file, which a blank line follows. */
const OPENING_COMMENT = /^(?:#.*\n)+\n/;
/**
 * Matches a key without a default, which the file lists in a comment because Helm treats null as a value. An example in
 * a comment matches as a whole, without groups.
 */
const KEY_WITHOUT_DEFAULT = /^ *# ```[\s\S]*?# ```$|^( *)# ([a-z]\w*:)$/gm;
/** Matches the path of a page of the manual, with an optional anchor. */
const CITATION = /\bdocs\/([\w/-]+\.md(?:#[\w-]+)?)/g;

interface Entry {
  /** The keys that lead to the value, such as `fog`, `view` and `capacity`. */
  readonly path: readonly string[];
  readonly comment: string;
  readonly value: Node;
}

/**
 * Returns the page for the text of a `values.yaml` file, whose comments are Markdown.
 *
 * @throws Error if a value has no comment.
 */
export function buildHelmValuesPage(text = readFileSync(VALUES_FILE, "utf8")): string {
  const opening = OPENING_COMMENT.exec(text)?.[0] ?? "";
  const values = text
    .slice(opening.length)
    .replace(KEY_WITHOUT_DEFAULT, (match, indent?: string, key?: string) =>
      key === undefined ? match : `${indent}${key} null`,
    );
  const { contents } = parseDocument(values);
  if (!isMap(contents)) throw new Error("values.yaml: expected a map of values");

  return formatGeneratedPage(
    "Helm chart values",
    "This page lists every value in the chart's [`values.yaml`](../../deploy/helm/values.yaml).",
    formatComment(opening.replace(/^#/gm, "")),
    ...listEntries(contents, []).map(formatEntry),
  );
}

function listEntries(map: YAMLMap, parent: readonly string[]): Entry[] {
  return map.items.map(({ key, value }, index) => {
    if (!isScalar(key) || !isNode(value)) throw new Error("values.yaml: expected plain keys with values");
    // The parser assigns the comment above a nested map's first key to the map.
    const comment = key.commentBefore ?? (index === 0 ? map.commentBefore : undefined) ?? "";
    return { path: [...parent, String(key.value)], comment, value };
  });
}

/** Formats a value with its default, or a section with its values. A map is a section if any of its keys has a comment. */
function formatEntry({ path, comment, value }: Entry): string {
  const name = path.join(".");
  if (comment === "") throw new Error(`values.yaml: ${name} has no description; add a comment above it`);

  const children = isMap(value) ? listEntries(value, path) : [];
  const isSection = children.some((child) => child.comment !== "");
  return joinParagraphs(
    `${path.length === 1 ? "##" : "###"} \`${name}\``,
    formatComment(comment),
    ...(isSection ? children.map(formatEntry) : [formatDefault(value)]),
  );
}

function formatComment(comment: string): string {
  return comment
    .replace(/^ /gm, "")
    .replace(CITATION, (citation, page: string) => `[${citation}](../${page})`)
    .trim();
}

function formatDefault(value: Node): string {
  if (isScalar(value) && value.value === null) return "It has no default.";
  const text = stringify(value, { lineWidth: 0 }).trim();
  return text.includes("\n") ? `Default:\n\n\`\`\`yaml\n${text}\n\`\`\`` : `Default: \`${text}\``;
}
