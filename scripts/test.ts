/** `npm test`: runs checks and tests, then prints the skips, the failures and a one-line summary. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, mkdtempDisposableSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { constants, getPriority, setPriority, tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isDeclaredSkip, UNDECLARED_SKIP_FIX } from "./test-run/declared-skips.ts";
import { type Duration, formatSlowest, readDurations, recordDurations } from "./test-run/durations.ts";
import { type Options, parseOptions, USAGE, UsageError } from "./test-run/options.ts";
import { createPlan, matchesFile, type Plan } from "./test-run/plan.ts";
import { showProgress } from "./test-run/progress.ts";
import { type Failure, readReport, type Skip } from "./test-run/report.ts";
import type { TestRequest } from "./test-run/request.ts";
import { listMissing, TIER_NEEDS } from "./test-run/requirements.ts";
import { formatEvidence, formatSummary } from "./test-run/summary.ts";
import { prepareUpstreamFiles } from "./test-run/upstream/prepare-files.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const { options, plan } = readCommandLine();
/** The patterns of the projects in vitest.config.ts to run. */
let projects = plan.tiers.map((tier) => `${tier}*`);

let passed = 0;
const skipped: Skip[] = [];
const failures: Failure[] = [];
const durations: Duration[] = [];

if (options.slowest) {
  process.stdout.write(formatSlowest(readDurations().filter(isSelected)));
} else if (!checkEnvironment() || !(await prepareUpstream())) {
  finish();
} else if (options.watch) {
  process.stdout.write(plan.notice);
  await watchTests();
} else {
  process.stdout.write(plan.notice);
  const tests = projects.length > 0 ? runTests() : undefined;
  await runChecks();
  await tests;
  // The duration of part of a file would hide that of the whole file.
  if (options.testNamePattern === undefined) recordDurations(durations);
  finish();
}

/** Returns the options and their plan. Exits after it prints the help, or with status 2 if the command line is invalid. */
function readCommandLine(): { options: Options; plan: Plan } {
  try {
    const options = parseOptions(process.argv.slice(2), process.env.MOBILECOIN_TEST_SHARD);
    // A test that runs this script must not inherit the shard.
    delete process.env.MOBILECOIN_TEST_SHARD;
    if (!options.help) return { options, plan: createPlan(root, options) };
    process.stdout.write(USAGE);
    process.exit(0);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message}\n\nFor the tiers and options, run npm test -- --help\n`);
    process.exit(2);
  }
}

function isSelected({ tier, name }: Duration): boolean {
  const { namedTiers, files } = options;
  if (namedTiers.length > 0 && !namedTiers.includes(tier)) return false;
  if (name.endsWith(".test.ts") && !existsSync(join(root, name))) return false;
  return files.length === 0 || files.some((file) => matchesFile(root, name, file));
}

function finish(): void {
  process.stdout.write(formatSummary({ passed, skipped, failures }));
  process.exitCode = failures.length === 0 ? 0 : 1;
}

/** Returns whether the environment is valid. If not, records one failure instead of one per test file. */
function checkEnvironment(): boolean {
  // Selected files may need less than their tier, so only their skips can show what is missing.
  const isWholeTiers = !options.isFiltered && !options.changed;
  const needs = options.strict && isWholeTiers ? plan.tiers.flatMap((tier) => TIER_NEEDS[tier]) : [];
  const problems = listMissing(needs);
  if (problems.length > 0) failures.push({ where: "the environment", reason: problems.join("\n") });
  return problems.length === 0;
}

/** Provides the upstream tier's files if that tier runs. Returns false, and records a failure, if the run cannot continue. */
async function prepareUpstream(): Promise<boolean> {
  if (!plan.tiers.includes("upstream")) return true;
  const interrupted = new AbortController();
  const interrupt = () => interrupted.abort();
  // Ctrl-C arrives twice, from the terminal and from the launcher.
  process.on("SIGINT", interrupt);
  const problem = await prepareUpstreamFiles(interrupted.signal);
  if (interrupted.signal.aborted) process.exit(130);
  process.off("SIGINT", interrupt);
  if (problem === undefined) return true;

  if (!problem.isUnreachable || !options["skip-offline"]) {
    failures.push({ where: "the upstream files", reason: problem.reason });
    return false;
  }
  process.stdout.write(`${problem.reason}\n`);
  skipped.push({ file: "upstream", reason: "the files could not be downloaded" });
  projects = projects.filter((project) => project !== "upstream*");
  return true;
}

async function runChecks(): Promise<void> {
  // The checks inherit this priority, so they mostly use the CPU time that waiting tests leave idle. With --changed, they
  // usually finish last.
  if (!options.changed) setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  for (const [tier, checks] of Object.entries(plan.checks)) {
    for (const [name, check] of Object.entries(checks)) {
      const start = performance.now();
      const problems = await check();
      // The duration for a few files would hide that for the whole repository.
      if (!options.changed) durations.push({ tier, name, seconds: (performance.now() - start) / 1000 });
      if (problems === "") passed += 1;
      else failures.push({ where: name, reason: problems });
    }
  }
}

/** Starts Vitest's watch mode, which keeps this process running until the user quits. */
async function watchTests(): Promise<void> {
  const { startVitest } = await import("vitest/node");
  const { testNamePattern, verbose } = options;
  await startVitest([...plan.files], {
    root,
    watch: true,
    project: projects,
    reporters: [verbose ? "verbose" : "default"],
    ...(testNamePattern === undefined ? {} : { testNamePattern }),
  });
}

/** Starts the tests in a child process immediately, and records their results when it exits. */
async function runTests(): Promise<void> {
  // Several runs may share a checkout, as the nightly tier's parts do.
  using directory = mkdtempDisposableSync(join(tmpdir(), "mobilecoin-test-run-"));
  process.once("SIGINT", () => {
    directory.remove();
    process.kill(process.pid, "SIGINT");
  });
  const path = join(directory.path, "report.jsonl");
  const logPath = join(directory.path, "output.log");
  const main = fileURLToPath(new URL("./test-run/main.ts", import.meta.url));
  const { testNamePattern = "", verbose, shard } = options;
  const request: TestRequest = {
    report: path,
    verbose,
    projects,
    filters: plan.files,
    testNamePattern,
    shard,
  };
  const requestPath = join(directory.path, "request.json");
  writeFileSync(requestPath, JSON.stringify(request));
  // A file also captures the output of the processes that tests start, which Vitest cannot intercept.
  const log = openSync(logPath, "w");
  const child = spawn(process.execPath, [main, requestPath], {
    cwd: root,
    stdio: verbose ? "inherit" : ["ignore", log, log],
  });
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
  process.stdout.write(formatEvidence(report.evidence));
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
  const unmatched = plan.files.filter((file) => !started.some((name) => matchesFile(root, name, file)));
  if (unmatched.length > 0) {
    const reason = `no test file in the tiers ${plan.tiers.join(", ")} matches ${unmatched.join(" or ")}`;
    failures.push({ where: "the test run", reason });
  } else if (options.isFiltered && report.passed + report.skipped.length + report.failures.length === 0) {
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
