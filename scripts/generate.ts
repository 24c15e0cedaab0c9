/** Implements `npm run generate`, which updates the committed generated files. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { GENERATORS } from "./generate/generators.ts";
import { runGenerators } from "./generate/run-generators.ts";

const root = join(import.meta.dirname, "..");
const USAGE = `usage: npm run generate [-- NAME...]

Updates all committed generated files, or only those of the named generators:

${GENERATORS.map(({ name, files }) => `  ${name.padEnd(14)}${files.join(", ")}\n`).join("")}`;

// `.ci/run` installs Helm here if the machine has no suitable version.
const helmDirectory = join(root, ".state/helm/bin");
if (existsSync(helmDirectory)) process.env.PATH = `${helmDirectory}${delimiter}${process.env.PATH}`;

const names = process.argv.slice(2);
const unknown = names.find((name) => !GENERATORS.some((generator) => generator.name === name));
if (names.includes("--help")) {
  process.stdout.write(USAGE);
} else if (unknown !== undefined) {
  process.stderr.write(`unknown generator "${unknown}"\n${USAGE}`);
  process.exitCode = 2;
} else {
  const selected = GENERATORS.filter(({ name }) => names.length === 0 || names.includes(name));
  const hasSucceeded = runGenerators(root, selected, (text) => process.stdout.write(text));
  if (!hasSucceeded) process.exitCode = 1;
}
