import { createHash } from "node:crypto";
import { globSync, readFileSync, statSync } from "node:fs";
import { relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Instrumenter } from "@stryker-mutator/instrumenter";
import { parseAst } from "rolldown/parseAst";

export interface Mutant {
  /** The id under which the instrumented sources count executions of the mutated code, and activate the mutant. */
  readonly id: string;
  /** Identifies the mutant across runs, until its source file changes. */
  readonly key: string;
  readonly file: string;
  readonly line: number;
  readonly description: string;
  /** The whole mutated file, if the mutant is not part of the instrumented sources. */
  readonly source?: string;
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

/** The parts of Babel's `NodePath` that are used here. */
interface SyntaxPath {
  readonly node: { type: string; value?: unknown; quasis?: { value: { raw: string } }[] };
}

const NOT_PRODUCT_CODE = /\.(test|d)\.ts$|(^|[\\/])(testing|generated|node_modules)\b/;
const MAX_EXCERPT_LENGTH = 90;

/**
 * Creates the mutants for files, directories and `FILE:FIRST-LAST` line ranges. Returns them with the instrumented
 * sources, keyed by file URL. Throws if a path does not exist or is not TypeScript source.
 */
export async function createMutants(paths: readonly string[]) {
  const files = [...Map.groupBy(paths.flatMap(expandPath), ({ name }) => name)].map(([name, targets]) => ({
    name,
    content: readFileSync(name, "utf8"),
    mutate: targets.map(({ range }) => range),
  }));
  const instrumented = await new Instrumenter(logger).instrument(files, {
    plugins: null,
    legacyDecorators: false,
    excludedMutations: [],
    ignorers: [{ shouldIgnore: (path: SyntaxPath) => (isMessage(path) ? "message text" : undefined) }],
  });
  const mutants = files.flatMap(({ name, content }) =>
    instrumented.mutants
      .filter(({ fileName, status }) => fileName === name && status !== "Ignored")
      .flatMap(({ id, mutatorName, location, replacement }): Mutant[] => {
        const [start, end] = [findOffset(content, location.start), findOffset(content, location.end)];
        const removals = mutatorName === "LogicalOperator" ? removeOperands(content, start, end) : [];
        return [
          { id, ...describeEdit(name, content, { start, end, replacement }) },
          ...removals.map((edit) => ({
            id,
            ...describeEdit(name, content, edit),
            source: content.slice(0, edit.start) + edit.replacement + content.slice(edit.end),
          })),
        ];
      }),
  );
  const sources = new Map(instrumented.files.map(({ name, content }) => [pathToFileURL(name).href, content]));
  return { mutants, sources };
}

/**
 * Returns the edits that remove one operand of `a && b` or `a || b`. Stryker only does this for comparisons and nested
 * conditions, so it would miss an untested flag or function call.
 */
function removeOperands(content: string, start: number, end: number): Edit[] {
  const [statement] = parseAst(content.slice(start, end), { lang: "ts" }).body;
  const condition = statement?.type === "ExpressionStatement" ? statement.expression : undefined;
  if (condition?.type !== "LogicalExpression" || condition.operator === "??") return [];
  const replacement = String(condition.operator === "&&");
  return [condition.left, condition.right]
    .filter((operand) => !("operator" in operand && /^([!=]==?|[<>]=?|&&|\|\|)$/.test(operand.operator)))
    .map((operand) => ({ start: start + operand.start, end: start + operand.end, replacement }));
}

function describeEdit(file: string, content: string, edit: Edit) {
  return {
    key: createHash("sha256")
      .update(JSON.stringify([file, content, edit]))
      .digest("base64url"),
    file,
    line: content.slice(0, edit.start).split("\n").length,
    description: `${abbreviate(content.slice(edit.start, edit.end))}  →  ${abbreviate(edit.replacement)}`,
  };
}

function findOffset(content: string, { line, column }: { line: number; column: number }): number {
  return content.split("\n", line).reduce((offset, text) => offset + text.length + 1, column);
}

function expandPath(argument: string) {
  const [, path = argument, first, last = first] = /^(.+):(\d+)(?:-(\d+))?$/.exec(argument) ?? [];
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new Error(`${path} does not exist; paths are relative to the repository root`);
  const names = stats.isDirectory()
    ? globSync("**/*.ts", { cwd: path })
        .filter((name) => !NOT_PRODUCT_CODE.test(name))
        .map((name) => resolve(path, name))
    : [path].filter((name) => name.endsWith(".ts"));
  if (names.length === 0)
    throw new Error(`expected a .ts file or a directory that contains one, got ${path}`);
  const range = {
    start: { line: Number(first ?? 1) - 1, column: 0 },
    end: { line: Number(last ?? Infinity) - 1, column: Infinity },
  };
  return names.sort().map((name) => ({ name: relative("", name), range }));
}

/** Returns whether a node is a string with a space next to a word. Error codes and field names have no spaces. */
function isMessage({ node }: SyntaxPath): boolean {
  const text = node.quasis?.map(({ value }) => value.raw).join("") ?? node.value;
  return typeof text === "string" && /[a-z] | [a-z]/i.test(text);
}

function abbreviate(code: string): string {
  const line = code.replace(/\s+/g, " ");
  return line.length > MAX_EXCERPT_LENGTH ? `${line.slice(0, MAX_EXCERPT_LENGTH)}…` : line;
}

const logger = {
  isTraceEnabled: () => false,
  isDebugEnabled: () => false,
  isInfoEnabled: () => false,
  isWarnEnabled: () => true,
  isErrorEnabled: () => true,
  isFatalEnabled: () => true,
  trace: () => {},
  debug: () => {},
  info: () => {},
  warn: console.error,
  error: console.error,
  fatal: console.error,
};
