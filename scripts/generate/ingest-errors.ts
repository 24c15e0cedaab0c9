/** Builds the operator manual's table of ingest errors from the comments on `IngestErrorCode`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "../..");
const MARKER = "<!-- The rest of this page is generated. To update it, run: npm run generate -->";
export const MESSAGES_PAGE = join(ROOT, "docs/operators/fog-alerts.md");
export const ERROR_SOURCE = join(ROOT, "packages/fog/ingest/src/error.ts");

interface DocumentedError {
  readonly code: string;
  readonly messages: readonly string[];
  readonly remedy: string;
}

/** Returns the members of the union of error codes in `source`. Throws if one has no remedy. */
export function parseErrors(source: string): DocumentedError[] {
  const members = source.matchAll(/(?:\/\*\*((?:(?!\*\/).)*)\*\/\s*)?\| "(\w+)"/gs);
  return [...members].map(([, comment = "", code = ""]) => {
    const [, ...tags] = comment
      .replace(/\n\s*\*/g, "")
      .trim()
      .split(" @");
    const readTags = (name: string) =>
      tags.filter((tag) => tag.startsWith(`${name} `)).map((tag) => tag.slice(name.length + 1));
    const [remedy] = readTags("remedy");
    if (remedy === undefined) throw new Error(`the error code ${code} needs a docstring with a @remedy tag`);
    return { code, messages: readTags("message"), remedy };
  });
}

/** Returns the page's handwritten part, followed by the current table. Throws if the page has no marker. */
export function buildMessagesPage(): string {
  const [handwritten, table] = readFileSync(MESSAGES_PAGE, "utf8").split(MARKER);
  if (table === undefined)
    throw new Error(`expected this line before the table in ${MESSAGES_PAGE}: ${MARKER}`);
  const rows = parseErrors(readFileSync(ERROR_SOURCE, "utf8")).map(
    ({ code, messages, remedy }) =>
      `| \`${code}\` | ${messages.map((message) => `\`${message}\``).join(", ")} | ${remedy} |\n`,
  );
  return `${handwritten}${MARKER}\n\n| Code | Message contains | Response |\n|---|---|---|\n${rows.join("")}`;
}
