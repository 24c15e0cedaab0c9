import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAst } from "rolldown/parseAst";
import { Visitor } from "rolldown/utils";

const ROOT = join(import.meta.dirname, "../..");
const SOURCES = ["{apps/*,packages/devnet,packages/operations,packages/*/*}/src/**/*.{ts,tsx}"];
/** Tests and their helpers, generated code, and the kernels, which have their own proofs. */
const EXEMPT = /\.(test|d)\.tsx?$|\/testing[/.-]|\/(kernel|generated|gen)\//;

/**
 * Returns each use of the matching names in a source, on one line. A call includes its receiver and arguments.
 * Aliases and computed accesses count as uses. Comments, declarations, and imports or exports that keep the name do not.
 */
export function findUses(source: string, names: RegExp, path = "source.ts"): string[] {
  if (!names.test(source)) return [];
  const wholeName = new RegExp(`^(?:${names.source})$`);
  const ignored = new Set<number | undefined>();
  /** Each call, by the position at which its callee ends. */
  const calls = new Map<number, { start: number; end: number }>();
  const uses = new Map<number, string>();
  const visitName = (node: { start: number; end: number }, name: unknown) => {
    if (typeof name !== "string" || ignored.has(node.start)) return;
    if (!wholeName.test(name)) return;
    const { start, end } = calls.get(node.end) ?? node;
    uses.set(
      node.start,
      source
        .slice(start, end)
        .replace(/\s+/g, " ")
        .replace(/(?<=[([]) |,? (?=[)\]])/g, ""),
    );
  };
  new Visitor({
    ImportSpecifier: ({ local }) => void ignored.add(local.start),
    ExportSpecifier: ({ exported }) => void ignored.add(exported.start),
    FunctionDeclaration: ({ id }) => void ignored.add(id?.start),
    MethodDefinition: ({ key }) => void ignored.add(key.start),
    CallExpression: (node) => void calls.set(node.callee.end, node),
    NewExpression: (node) => void calls.set(node.callee.end, node),
    MemberExpression: (node) => visitName(node, source.slice(node.start, node.end)),
    Identifier: (node) => visitName(node, node.name),
    Literal: (node) => visitName(node, node.value),
  }).visit(parseAst(source, { lang: path.endsWith("x") ? "tsx" : "ts" }));
  return [...uses.values()];
}

let sources: (readonly [path: string, source: string])[] | undefined;

/** Returns the path and the source of every module in the packages and apps. */
export function readProductSources(): readonly (readonly [path: string, source: string])[] {
  sources ??= globSync(SOURCES, { cwd: ROOT })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !EXEMPT.test(path))
    .map((path) => [path, readFileSync(join(ROOT, path), "utf8")]);
  return sources;
}

/** Returns the uses of the matching names in every package and app, by path. Files without any are omitted. */
export function findProductUses(names: RegExp, paths = /./): Record<string, string[]> {
  return Object.fromEntries(
    readProductSources()
      .filter(([path]) => paths.test(path))
      .map(([path, source]) => [path, findUses(source, names, path)] as const)
      .filter(([, uses]) => uses.length > 0),
  );
}

/** Returns the number of uses in each file that `findProductUses` finds. */
export function countProductUses(names: RegExp, paths?: RegExp): Record<string, number> {
  return Object.fromEntries(
    Object.entries(findProductUses(names, paths)).map(([path, uses]) => [path, uses.length]),
  );
}
