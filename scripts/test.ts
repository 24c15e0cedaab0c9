/** `npm test`: runs checks and tests, then prints the skips, the failures and a one-line summary. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { findVectorsDirectory } from "../apps/cli/src/commands/demo/vectors-directory.ts";
import { CliError } from "../apps/cli/src/core/cli-error.ts";
import { isDeclaredSkip, UNDECLARED_SKIP_FIX } from "./test-run/declared-skips.ts";
import { type Duration, formatSlowest, readDurations, recordDurations } from "./test-run/durations.ts";
import { showProgress } from "./test-run/progress.ts";
import { type Failure, readReport, type Skip } from "./test-run/report.ts";
import { listMissing, TIER_NEEDS } from "./test-run/requirements.ts";
import { type Checks, SLOW_CHECKS, STATIC_CHECKS } from "./test-run/static-checks.ts";
import { formatSummary } from "./test-run/summary.ts";
import { isTier, TIERS } from "./test-run/tiers.ts";

const USAGE = `Usage: npm test -- [TIER...] [FILE...] [options]

Runs the test files that are in a TIER and whose path contains a FILE. The default tiers are static and unit, or all tiers of
test files if you specify a FILE or -t.

  static     the type checker, the linter, and the checks for layering and tiers
  unit       tests that need nothing else (*.test.ts)
  slow       such tests that take more than two seconds (*.slow.test.ts), and the check for unused code
  network    tests that start servers or other processes (*.network.test.ts)
  postgres   tests that need PostgreSQL (*.postgres.test.ts)
  browser    tests that need Chromium (*.browser.test.ts)
  long       tests that take a long time (*.long.test.ts), and soak tests at full size

  -t PATTERN   run only the tests whose name matches this regular expression
  --watch      rerun the affected tests whenever a file changes
  --verbose    list every test, and show the logs of passing tests
  --strict     fail if a required program is missing, or if a test is skipped for an undeclared reason
  --slowest    list the slowest files of earlier runs, instead of running tests
  --mutate     test the tests with mutated sources; must come first (npm test -- --mutate --help)
`;

const STATIC = "static";

const root = fileURLToPath(new URL("..", import.meta.url));
const { values: options, positionals } = parseArguments();
const namedTiers: readonly string[] = positionals.filter((name) => name === STATIC || isTier(name));
const files = positionals.filter((name) => !namedTiers.includes(name));
const isFiltered = files.length > 0 || options.testNamePattern !== undefined;
const defaultTiers = isFiltered ? TIERS : [STATIC, "unit"];
const tiers: readonly string[] = namedTiers.length > 0 ? namedTiers : defaultTiers;
/** The patterns of the projects in vitest.config.ts to run. */
const projects = tiers.filter(isTier).map((tier) => `${tier}*`);

let passed = 0;
const skipped: Skip[] = [];
const failures: Failure[] = [];
const durations: Duration[] = [];

if (options.help) {
  process.stdout.write(USAGE);
} else if (options.slowest) {
  process.stdout.write(formatSlowest(readDurations().filter(isSelected)));
} else if (isFiltered && projects.length === 0) {
  process.stderr.write(`the static checks take no FILE or -t\n\n${USAGE}`);
  process.exitCode = 2;
} else if (!checkEnvironment()) {
  finish();
} else if (options.watch) {
  await watchTests();
} else {
  const tests = projects.length > 0 ? runTests() : undefined;
  if (tiers.includes(STATIC)) await runChecks(STATIC, STATIC_CHECKS);
  if (tiers.includes("slow") && !isFiltered) await runChecks("slow", SLOW_CHECKS);
  await tests;
  // The duration of part of a file would hide that of the whole file.
  if (options.testNamePattern === undefined) recordDurations(durations);
  finish();
}

function isSelected({ tier, name }: Duration): boolean {
  if (namedTiers.length > 0 && !namedTiers.includes(tier)) return false;
  if (name.endsWith(".test.ts") && !existsSync(join(root, name))) return false;
  return files.length === 0 || files.some((file) => matches(name, file));
}

/** Returns whether a FILE argument selects a path. Like Vitest, it ignores case and a line number, and accepts absolute paths. */
function matches(path: string, file: string): boolean {
  const part = relative(root, resolve(root, file.replace(/:\d+$/, ""))).replaceAll("\\", "/");
  const suffix = file.endsWith("/") && part !== "" ? "/" : "";
  return path.toLowerCase().includes(part.toLowerCase() + suffix) || path.includes(file);
}

/** Parses the command line. If it is invalid, prints the usage and exits with status 2. */
function parseArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        help: { type: "boolean", short: "h", default: false },
        slowest: { type: "boolean", default: false },
        strict: { type: "boolean", default: false },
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
  // Selected files may need less than their tier, so only their skips can show what is missing.
  const needs = options.strict && !isFiltered ? tiers.filter(isTier).flatMap((tier) => TIER_NEEDS[tier]) : [];
  const problems = listMissing(needs);
  try {
    findVectorsDirectory();
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    problems.push(error.message);
  }
  if (problems.length > 0) failures.push({ where: "the environment", reason: problems.join("\n") });
  return problems.length === 0;
}

async function runChecks(tier: string, checks: Checks): Promise<void> {
  // The checks inherit this priority, so they mostly use the CPU time that waiting tests leave idle.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  for (const [name, check] of Object.entries(checks)) {
    const start = performance.now();
    const problems = await check();
    durations.push({ tier, name, seconds: (performance.now() - start) / 1000 });
    if (problems === "") passed += 1;
    else failures.push({ where: name, reason: problems });
  }
}

/** Starts Vitest's watch mode, which keeps this process running until the user quits. */
async function watchTests(): Promise<void> {
  const { startVitest } = await import("vitest/node");
  const { testNamePattern, verbose } = options;
  await startVitest(files, {
    root,
    watch: true,
    project: projects,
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
    [main, path, verbose ? "verbose" : "quiet", projects.join(), testNamePattern, ...files],
    { cwd: root, stdio: verbose ? "inherit" : ["ignore", log, log] },
  );
  closeSync(log);
  // If a time limit stops the run, the summary must still list the failures so far and the unfinished files.
  process.once("SIGTERM", () => child.kill());
  {
    using _progress = verbose ? undefined : showProgress(path);
    await once(child, "exit");
  }
  const { exitCode: status, signalCode: signal } = child;
  if (status !== 0) process.stdout.write(readFileSync(logPath));
  const report = readReport(path);
  passed += report.passed;
  for (const skip of report.skipped) {
    if (!options.strict || isDeclaredSkip(skip.reason)) skipped.push(skip);
    else
      failures.push({
        where: skip.file,
        reason: `skipped in strict mode, ${skip.reason}: ${UNDECLARED_SKIP_FIX}`,
      });
  }
  failures.push(...report.failures);
  durations.push(...report.durations);
  const started = [...report.durations.map(({ name }) => name), ...report.unfinished];
  const unmatched = files.filter((file) => !started.some((name) => matches(name, file)));
  if (unmatched.length > 0) {
    const reason = `no test file in the tiers ${tiers.join(", ")} matches ${unmatched.join(" or ")}`;
    failures.push({ where: "the test run", reason });
  } else if (isFiltered && report.passed + report.skipped.length + report.failures.length === 0) {
    failures.push({ where: "the test run", reason: "no tests match the given name" });
  }
  if (status === 0 || (status !== null && report.unfinished.length === 0 && report.failures.length > 0))
    return;
  const unfinished = report.unfinished.join(", ") || "none; see the output above";
  failures.push({
    where: "the test run",
    reason: `exited with ${signal ?? status}; files still running: ${unfinished}`,
  });
}
