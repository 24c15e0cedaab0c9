import { parse, TomlError } from "smol-toml";
import { type Document, type DocumentPath, UNREADABLE } from "./document.ts";
import { DocumentError } from "./error.ts";
import type { ParseOptions } from "./json/parse-json.ts";
import { describeStrayCharacter } from "./stray-character.ts";

/** The maximum nesting depth of arrays and tables. */
const MAX_TOML_DEPTH = 128;

/** Matches a line that may start a statement: a table header, or a key followed by `=`. */
const STATEMENT = /^(?:\s*\[|(?:[\w.\s-]|"[^"]*"|'[^']*')+=)/;

/**
 * Parses TOML into a document.
 * @throws DocumentError `Malformed` or `LimitExceeded`, with the line and column.
 */
export function parseToml(text: string, options: ParseOptions = {}): Document {
  // The library does not recognize a bare carriage return as a line ending.
  const toml = text.replace(/\r\n?/g, "\n");
  try {
    return documentOf(parse(toml, { integersAsBigInt: true }), 0);
  } catch (cause) {
    if (!(cause instanceof TomlError)) throw cause;
    const { line, column } = cause;
    throw new DocumentError("Malformed", reasonOf(cause, toml), { name: options.name, line, column });
  }
}

/** Returns the library's error message without the excerpt that it quotes from the input. */
function reasonOf({ message, line, column }: TomlError, text: string): string {
  const rest = text.split("\n")[line - 1]?.slice(column - 1) ?? "";
  const [firstLine = ""] = message.split("\n");
  return describeStrayCharacter(rest) ?? firstLine.replace(/^Invalid TOML document: /, "");
}

/**
 * Returns the first line of the statement that defines the value at `path`, or its nearest existing ancestor. The
 * library does not report positions, so this searches for the shortest prefix of the text that contains the value.
 */
export function positionInToml(text: string, path: DocumentPath): { readonly line?: number } {
  const lines = text.split(/\r\n|\r|\n/);
  const depth = stepsFound(lines, lines.length, path) ?? 0;
  if (depth === 0) return {};
  const starts = [...lines.keys()].filter((i) => STATEMENT.test(lines[i]!));
  let [first, last] = [0, starts.length - 1];
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    // A prefix that ends inside a multiline string does not parse, and is treated as not containing the value.
    if ((stepsFound(lines, starts[middle + 1]!, path) ?? 0) < depth) first = middle + 1;
    else last = middle;
  }
  return { line: (starts[first] ?? 0) + 1 };
}

/** Returns how many steps of `path` exist in the first `count` lines, or undefined if those lines do not parse. */
function stepsFound(lines: readonly string[], count: number, path: DocumentPath): number | undefined {
  let value: unknown;
  try {
    value = parse(lines.slice(0, count).join("\n"));
  } catch {
    return undefined;
  }
  const end = path.findIndex((step) => {
    const isContainer = typeof value === "object" && value !== null && Object.hasOwn(value, step);
    if (isContainer) value = (value as Readonly<Record<string | number, unknown>>)[step];
    return !isContainer;
  });
  return end === -1 ? path.length : end;
}

function documentOf(value: unknown, depth: number): Document {
  if (depth > MAX_TOML_DEPTH) {
    throw new DocumentError("LimitExceeded", `TOML nesting exceeds the maximum depth of ${MAX_TOML_DEPTH}`);
  }
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "bigint":
      return Number.isSafeInteger(Number(value)) ? Number(value) : value;
    case "object":
      if (Array.isArray(value)) return value.map((item) => documentOf(item, depth + 1));
      if (value === null || value instanceof Date) return UNREADABLE;
      return new Map(Object.entries(value).map(([name, item]) => [name, documentOf(item, depth + 1)]));
    default:
      // This is a float, because integers are parsed as bigint.
      return UNREADABLE;
  }
}
