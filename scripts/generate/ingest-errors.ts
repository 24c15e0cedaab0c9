/** Reads the remedies for ingest errors from the comments on `IngestErrorCode`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export const ERROR_SOURCE = join(import.meta.dirname, "../../packages/fog/ingest/src/error.ts");

interface DocumentedError {
  readonly code: string;
  readonly cause: string;
  readonly messages: readonly string[];
  readonly remedy: string;
}

/** Returns the members of the union of error codes in `source`. Throws if one has no remedy. */
export function parseErrors(source = readFileSync(ERROR_SOURCE, "utf8")): DocumentedError[] {
  const members = source.matchAll(/(?:\/\*\*((?:(?!\*\/).)*)\*\/\s*)?\| "(\w+)"/gs);
  return [...members].map(([, comment = "", code = ""]) => {
    const [cause = "", ...tags] = comment
      .replace(/\n\s*\*/g, "")
      .trim()
      .split(" @");
    const readTags = (name: string) =>
      tags.filter((tag) => tag.startsWith(`${name} `)).map((tag) => tag.slice(name.length + 1));
    const [remedy] = readTags("remedy");
    if (remedy === undefined) throw new Error(`the error code ${code} needs a docstring with a @remedy tag`);
    return { code, cause, messages: readTags("message"), remedy };
  });
}
