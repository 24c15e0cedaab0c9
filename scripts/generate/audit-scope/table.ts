/** Builds the table of security-critical code in docs/internals/audit-scope.md. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { replaceGeneratedPart } from "../../../deploy/generated-part.ts";
import type { Area, Scope } from "./areas.ts";

export const AUDIT_PAGE = "docs/internals/audit-scope.md";

/** Counts are rounded to a multiple of this number, so that few commits change the table. */
export const ROUNDING = 1000;

const SOURCES = "{packages,apps}/**/src/**/*.{ts,tsx}";
const NOT_PRODUCT_CODE = ["**/{node_modules,gen,generated,testing}", "**/*.test.{ts,tsx}", "**/testing.ts"];

/**
 * Returns the page with the current table.
 *
 * @throws Error if the scope names a path that does not exist, or does not classify a source file.
 */
export function buildAuditPage(root: string, scope: Scope): string {
  const directories = [...scope.areas.flatMap((area) => area.directories), ...Object.keys(scope.omitted)];
  const checks = scope.areas.flatMap((area) => Object.values(area.checks));
  const missing = [...directories, ...checks].filter(
    (path) => !existsSync(join(root, path.replace(/#.*/, ""))),
  );
  if (missing.length > 0)
    throw new Error(`cannot find ${missing.join(", ")}: update scripts/generate/audit-scope/areas.ts`);

  const lines = countLines(root, directories);
  const table = [
    "| Code, and what a bug can do | Directories | Lines | Proofs and tests |",
    "|---|---|--:|---|",
    ...scope.areas.map((area) => formatRow(area, scope, lines)),
  ];
  const text = readFileSync(join(root, AUDIT_PAGE), "utf8");
  return replaceGeneratedPart(AUDIT_PAGE, text, "table", table.join("\n"));
}

/** Returns each directory's lines of product code. A file counts for the innermost directory that contains it. */
function countLines(root: string, directories: readonly string[]): ReadonlyMap<string, number> {
  const innermostFirst = directories.toSorted((a, b) => b.length - a.length);
  const lines = new Map<string, number>();
  for (const path of globSync(SOURCES, { cwd: root, exclude: NOT_PRODUCT_CODE })) {
    const file = path.replaceAll("\\", "/");
    const directory = innermostFirst.find((candidate) => file.startsWith(`${candidate}/`));
    if (directory === undefined)
      throw new Error(`${file} is not classified: add its package to scripts/generate/audit-scope/areas.ts`);
    const count = readFileSync(join(root, file), "utf8").split("\n").length - 1;
    lines.set(directory, (lines.get(directory) ?? 0) + count);
  }
  return lines;
}

function formatRow(area: Area, scope: Scope, lines: ReadonlyMap<string, number>): string {
  const listed = scope.areas.flatMap(({ directories }) => directories);
  const total = area.directories.reduce((sum, directory) => sum + (lines.get(directory) ?? 0), 0);
  const rounded = (Math.round(total / ROUNDING) * ROUNDING).toLocaleString("en-US");
  const checks = Object.entries(area.checks).map(([label, path]) => formatLink(label, path));
  return `| **${area.name}**: ${area.risk} | ${formatDirectories(area.directories, listed)} | ${rounded} | ${checks.join(", ")} |`;
}

/** Returns a link from the page to a path in the repository. */
function formatLink(label: string, path: string): string {
  return `[${label}](${posix.relative(posix.dirname(`/${AUDIT_PAGE}`), `/${path}`)})`;
}

/** Returns one line of links per parent directory. A directory that contains another row's is marked as the rest. */
function formatDirectories(directories: readonly string[], listed: readonly string[]): string {
  const formatDirectory = (directory: string) => {
    const isRest = listed.some((other) => other.startsWith(`${directory}/`));
    return `${formatLink(posix.basename(directory), directory)}${isRest ? " (rest)" : ""}`;
  };
  return Array.from(
    Map.groupBy(directories, (directory) => posix.dirname(directory)),
    ([parent, children]) =>
      `${parent.replace(/^packages\//, "")}: ${children.map(formatDirectory).join(", ")}`,
  ).join("<br>");
}
