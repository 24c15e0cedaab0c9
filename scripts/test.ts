/**
 * Runs checks and tests, then prints the failures again, followed by a one-line summary.
 *
 * - `npm test` runs the static checks and all tests except the end-to-end ones.
 * - `npm test -- FILE... -t NAME` runs any tests whose path contains a FILE and whose name matches NAME.
 * - `npm run test:e2e` runs the end-to-end tests, and `npm run test:long` runs those that are too slow for CI.
 * - `npm run test:conformance` runs the reference's vectors.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { checkEnclaveImports } from "./checks/enclave-imports.ts";
import { checkImportCycles } from "./checks/import-cycles.ts";
import { checkLayers } from "./checks/layers.ts";
import { type Failure, readReport } from "./test-run/report.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const { values: options, positionals: filters } = parseArgs({
  allowPositionals: true,
  options: {
    conformance: { type: "boolean", default: false },
    e2e: { type: "boolean", default: false },
    long: { type: "boolean", default: false },
    testNamePattern: { type: "string", short: "t" },
  },
});
const conformanceOnly = options.conformance;
const isWhole = filters.length === 0 && options.testNamePattern === undefined;

/** The maximum number of output lines from a failed check to repeat in the summary. */
const MAX_REPEATED_LINES = 40;

let passed = 0;
const skipped: string[] = [];
const failures: Failure[] = [];
/** The output of the static checks. It is printed after the tests, because Vitest redraws the terminal while it runs. */
let checkOutput = "";

const tests = runTests(conformanceOnly && filters.length === 0 ? ["conformance"] : filters);
if (!conformanceOnly && !options.e2e && !options.long && isWhole) {
  // The checks inherit this priority, so they mostly use the CPU time that waiting tests leave idle.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  check("type check", () => tool("typescript/bin/tsc", ["-p", "."]));
  check("lint and format", () => tool("@biomejs/biome/bin/biome", ["check", "--error-on-warnings", "."]));
  check("unused code", () => tool("knip/bin/knip.js", []));
  check("layering", () => checkLayers(root).join("\n"));
  check("import cycles", () => checkImportCycles(root).join("\n"));
  check("enclave imports", () => checkEnclaveImports(root).join("\n"));
}
await tests;

process.stdout.write(checkOutput);
for (const name of skipped) process.stdout.write(`skipped: ${name}\n`);
for (const { where, reason } of failures) {
  process.stdout.write(`\nFAILED ${where}\n${reason.replace(/^/gm, "  ")}\n`);
}
process.stdout.write(`\n${passed} passed, ${failures.length} failed, ${skipped.length} skipped\n`);
process.exitCode = failures.length === 0 ? 0 : 1;

/**
 * Runs a check and records its result. The callback returns a description of the problems, or an empty string on
 * success.
 */
function check(name: string, findProblems: () => string): void {
  const start = performance.now();
  const found = findProblems();
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  checkOutput += `${found === "" ? "ok    " : "FAILED"} ${name} (${seconds} s)\n`;
  if (found === "") {
    passed += 1;
    return;
  }
  checkOutput += `${found}\n`;
  failures.push({ where: name, reason: found.split("\n").slice(0, MAX_REPEATED_LINES).join("\n") });
}

/** Runs a tool, and returns its output if it fails or an empty string if it succeeds. */
function tool(script: string, args: readonly string[]): string {
  const path = join(root, "node_modules", script);
  const { status, signal, stdout, stderr } = spawnSync(process.execPath, [path, ...args], {
    cwd: root,
    encoding: "utf8",
    maxBuffer: 2 ** 26,
  });
  return status === 0 ? "" : `${stdout}${stderr}`.trim() || `exited with ${signal ?? status}`;
}

/** Starts the tests in a child process immediately, and records their results when it exits. */
async function runTests(only: readonly string[]): Promise<void> {
  const path = join(root, ".state/test-report.jsonl");
  mkdirSync(join(root, ".state"), { recursive: true });
  rmSync(path, { force: true });
  const main = fileURLToPath(new URL("./test-run/main.ts", import.meta.url));
  const child = spawn(
    process.execPath,
    [main, path, projects().join(), options.testNamePattern ?? "", ...only],
    {
      cwd: root,
      stdio: "inherit",
    },
  );
  await once(child, "exit");
  const { exitCode: status, signalCode: signal } = child;
  const report = readReport(path);
  passed += report.passed;
  skipped.push(...report.skipped);
  failures.push(...report.failures);
  if (!isWhole && passed + skipped.length + failures.length === 0) {
    failures.push({ where: "the test run", reason: "no tests match the given file and name" });
  }
  if (status === 0 || (status !== null && report.unfinished.length === 0 && report.failures.length > 0))
    return;
  const files = report.unfinished.join(", ") || "none; see the output above";
  failures.push({
    where: "the test run",
    reason: `exited with ${signal ?? status}; files still running: ${files}`,
  });
}

/** Returns the names of the projects in vitest.config.ts to run. */
function projects(): readonly string[] {
  if (options.e2e) return ["end to end"];
  if (options.long) return ["long"];
  return isWhole ? ["parts", "fresh modules"] : ["*"];
}
