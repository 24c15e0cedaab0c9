/**
 * `npm run reference` generates the API reference in `docs/reference/sdk`. With `--check`, it only reports whether the
 * reference is up to date. Both fail if a docstring that the client package needs is missing.
 */
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { formatContents } from "./contents-page.ts";
import { formatErrorPage } from "./error-page.ts";
import { findGaps } from "./gaps.ts";
import { PAGES } from "./pages.ts";
import { root } from "./program.ts";
import type { ShownTables } from "./sections.ts";
import { formatTaskPage } from "./task-page.ts";

const directory = join(root, "docs/reference/sdk");
const { values } = parseArgs({ options: { check: { type: "boolean", default: false } } });

const shown: ShownTables = [];
const wanted = new Map([
  ["README.md", formatContents()],
  ["errors.md", formatErrorPage()],
  ...PAGES.map((page) => [page.path, formatTaskPage(page, shown)] as const),
]);
const existing = new Map(
  globSync("**/*.md", { cwd: directory }).map((path) => [
    path.replaceAll("\\", "/"),
    readFileSync(join(directory, path), "utf8"),
  ]),
);
const stale = [...new Set([...existing.keys(), ...wanted.keys()])].filter(
  (path) => existing.get(path) !== wanted.get(path),
);

const problems = [...findGaps()];
if (!values.check) stale.forEach(updatePage);
else if (stale.length > 0)
  problems.push(`${stale.join(", ")} in docs/reference/sdk are out of date: run \`npm run generate\``);
for (const problem of problems) process.stderr.write(`${problem}\n`);
if (problems.length > 0) process.exitCode = 1;

function updatePage(path: string): void {
  const file = join(directory, path);
  const text = wanted.get(path);
  mkdirSync(dirname(file), { recursive: true });
  if (text === undefined) rmSync(file);
  else writeFileSync(file, text);
}
