/**
 * Runs checks and tests, then prints the skips, the failures and a one-line summary. The tests' own output is printed only
 * if one of them fails.
 *
 * - `npm test` runs the static checks and all tests except the slow and end-to-end ones.
 * - `npm test -- FILE... -t NAME` runs any tests whose path contains a FILE and whose name matches NAME.
 * - `--watch` reruns the affected tests whenever a file changes. `--verbose` lists every test and shows all output.
 * - `npm run test:e2e` runs the slow and end-to-end tests, and `npm run test:long` runs those that are too slow for CI.
 * - `npm run test:conformance` runs the conformance vectors.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { findVectorsDirectory } from "../apps/cli/src/commands/demo/vectors-directory.ts";
import { CliError } from "../apps/cli/src/core/cli-error.ts";
import { checkEnclaveImports } from "./checks/enclave-imports.ts";
import { checkImportCycles } from "./checks/import-cycles.ts";
import { checkLayers } from "./checks/layers.ts";
import { showProgress } from "./test-run/progress.ts";
import { type Failure, readReport, type Skip } from "./test-run/report.ts";
import { formatSummary } from "./test-run/summary.ts";

const USAGE = `Usage: npm test -- [FILE...] [options]

Runs the test files whose path contains a FILE (default: the static checks, and all tests except the slow and end-to-end ones).

  -t PATTERN   run only the tests whose name matches this regular expression
  --watch      rerun the affected tests whenever a file changes
  --verbose    list every test, and show the logs of passing tests
`;

const root = fileURLToPath(new URL("..", import.meta.url));
const { values: options, positionals: filters } = parseArguments();
const files = options.conformance && filters.length === 0 ? ["conformance"] : filters;
const isWhole = filters.length === 0 && options.testNamePattern === undefined;

let passed = 0;
const skipped: Skip[] = [];
const failures: Failure[] = [];

if (options.help) {
  process.stdout.write(USAGE);
} else if (!checkEnvironment()) {
  finish();
} else if (options.watch) {
  await watchTests();
} else {
  const tests = runTests();
  if (!options.conformance && !options.e2e && !options.long && isWhole) await runStaticChecks();
  await tests;
  finish();
}

/** Parses the command line. If it is invalid, prints the usage and exits with status 2. */
function parseArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        conformance: { type: "boolean", default: false },
        e2e: { type: "boolean", default: false },
        help: { type: "boolean", short: "h", default: false },
        long: { type: "boolean", default: false },
        testNamePattern: { type: "string", short: "t" },
        verbose: { type: "boolean", default: false },
        watch: { type: "boolean", default: false },
      },
    });
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : error}\n\n${USAGE}`);
    process.exit(2);
  }
}

function finish(): void {
  process.stdout.write(formatSummary({ passed, skipped, failures }));
  process.exitCode = failures.length === 0 ? 0 : 1;
}

/** Returns whether the environment is valid. If not, records one failure instead of one per test file. */
function checkEnvironment(): boolean {
  try {
    findVectorsDirectory();
    return true;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    failures.push({ where: "the environment", reason: error.message });
    return false;
  }
}

async function runStaticChecks(): Promise<void> {
  // The checks inherit this priority, so they mostly use the CPU time that waiting tests leave idle.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  // Parallel checkers repeat part of the work, which takes CPU time from the tests.
  record("type check", await runTool("typescript/bin/tsc", ["-p", ".", "--checkers", "1"]));
  record("lint and format", await runTool("@biomejs/biome/bin/biome", ["check", "--error-on-warnings", "."]));
  record("unused code", await runTool("knip/bin/knip.js", []));
  record("layering", checkLayers(root).join("\n"));
  record("import cycles", checkImportCycles(root).join("\n"));
  record("enclave imports", checkEnclaveImports(root).join("\n"));
}

/** Records the result of a check. `problems` is empty on success. */
function record(check: string, problems: string): void {
  if (problems === "") passed += 1;
  else failures.push({ where: check, reason: problems });
}

/** Runs a tool, and returns its output if it fails or an empty string if it succeeds. */
function runTool(script: string, args: readonly string[]): Promise<string> {
  const path = join(root, "node_modules", script);
  return new Promise((resolve) => {
    execFile(process.execPath, [path, ...args], { cwd: root, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve(
        error === null ? "" : `${stdout}${stderr}`.trim() || `exited with ${error.signal ?? error.code}`,
      ),
    );
  });
}

/** Starts Vitest's watch mode, which keeps this process running until the user quits. */
async function watchTests(): Promise<void> {
  const { startVitest } = await import("vitest/node");
  const { testNamePattern, verbose } = options;
  await startVitest(files, {
    root,
    watch: true,
    project: [...projects()],
    reporters: [verbose ? "verbose" : "default"],
    ...(testNamePattern === undefined ? {} : { testNamePattern }),
  });
}

/** Starts the tests in a child process immediately, and records their results when it exits. */
async function runTests(): Promise<void> {
  const path = join(root, ".state/test-report.jsonl");
  const logPath = join(root, ".state/test-output.log");
  mkdirSync(join(root, ".state"), { recursive: true });
  rmSync(path, { force: true });
  const main = fileURLToPath(new URL("./test-run/main.ts", import.meta.url));
  const { testNamePattern = "", verbose } = options;
  // A file also captures the output of the processes that tests start, which Vitest cannot intercept.
  const log = openSync(logPath, "w");
  const child = spawn(
    process.execPath,
    [main, path, verbose ? "verbose" : "quiet", projects().join(), testNamePattern, ...files],
    { cwd: root, stdio: verbose ? "inherit" : ["ignore", log, log] },
  );
  closeSync(log);
  {
    using _progress = verbose ? undefined : showProgress(path);
    await once(child, "exit");
  }
  const { exitCode: status, signalCode: signal } = child;
  if (status !== 0) process.stdout.write(readFileSync(logPath));
  const report = readReport(path);
  passed += report.passed;
  skipped.push(...report.skipped);
  failures.push(...report.failures);
  if (!isWhole && passed + skipped.length + failures.length === 0) {
    failures.push({ where: "the test run", reason: "no tests match the given file and name" });
  }
  if (status === 0 || (status !== null && report.unfinished.length === 0 && report.failures.length > 0))
    return;
  const unfinished = report.unfinished.join(", ") || "none; see the output above";
  failures.push({
    where: "the test run",
    reason: `exited with ${signal ?? status}; files still running: ${unfinished}`,
  });
}

/** Returns the names of the projects in vitest.config.ts to run. */
function projects(): readonly string[] {
  if (options.e2e) return ["slow", "end to end"];
  if (options.long) return ["long"];
  return isWhole ? ["parts", "fresh modules"] : ["*"];
}
