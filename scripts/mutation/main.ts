// `npm test -- --mutate`. See docs/internals/mutation-testing.md. Mutated sources exist only in memory.
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { dirname, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { MutantTester, type Outcome } from "./mutant-tester.ts";
import { createMutants, type Mutant } from "./mutants.ts";
import { TestProcess } from "./test-process.ts";
import { openTestProject } from "./test-project.ts";

const USAGE = `Usage: npm test -- --mutate PATH... [options]

PATH is a source file, a directory, or FILE:FIRST-LAST for a range of lines.

  --tests STRING   run test files whose path contains STRING; repeatable (default: the tests of each PATH's package)
  --max-tests N    run at most N tests per mutant, for a quick first pass
  --survivors      skip mutants that an earlier run killed; also resumes an interrupted run`;

/** One `KEY OUTCOME` line per tested mutant. The last line for a key applies. */
const OUTCOMES_FILE = ".state/mutation-outcomes.txt";
const PROGRESS_MS = 10_000;

let reportedAt = performance.now();

try {
  await main();
} catch (error) {
  console.error(`mutation testing: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 2;
}

async function main(): Promise<void> {
  const { values: options, positionals: paths } = parseArgs({
    allowPositionals: true,
    options: {
      // This flag selects this script instead of the test runner.
      mutate: { type: "boolean" },
      tests: { type: "string", multiple: true },
      "max-tests": { type: "string" },
      survivors: { type: "boolean" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (options.help) return console.log(USAGE);
  if (paths.length === 0) throw new Error(`expected at least one path\n\n${USAGE}`);
  const maxTests = Number(options["max-tests"] ?? Number.MAX_SAFE_INTEGER);
  if (!Number.isInteger(maxTests) || maxTests < 1) {
    throw new Error(`--max-tests: expected a positive integer, got ${options["max-tests"]}`);
  }
  const { mutants, sources } = await createMutants(paths);
  if (mutants.length === 0) throw new Error("found no code to mutate; select other files or more lines");
  const testFiles = await findTestFiles(options.tests ?? [...new Set(mutants.map(findPackageDirectory))]);
  const earlier = options.survivors ? readOutcomes() : undefined;
  const pending = mutants.filter(({ key }) => earlier?.get(key) !== "killed");
  console.error(`Testing ${pending.length} of ${mutants.length} mutants with ${testFiles.length} test files`);

  using testProcess = new TestProcess(sources);
  const tester = new MutantTester(testProcess, mutants);
  for (const [done, file] of testFiles.entries()) {
    reportProgress(`measured coverage of ${done} of ${testFiles.length} test files`);
    await tester.addTestFile(file);
  }
  mkdirSync(dirname(OUTCOMES_FILE), { recursive: true });
  const counts = new Map<Outcome, number>([["killed", mutants.length - pending.length]]);
  for (const [done, mutant] of pending.entries()) {
    reportProgress(`tested ${done} of ${pending.length} mutants`);
    const outcome = await tester.test(mutant, maxTests);
    appendFileSync(OUTCOMES_FILE, `${mutant.key} ${outcome}\n`);
    counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    if (outcome !== "killed") console.log(`${mutant.file}:${mutant.line} ${outcome}: ${mutant.description}`);
    if (outcome !== "killed" && outcome !== "timed out") process.exitCode = 1;
  }
  const summary = [...counts].map(([outcome, count]) => `${count} ${outcome}`).join(", ");
  console.log(
    `${mutants.length} mutants in ${sources.size} file${sources.size === 1 ? "" : "s"}: ${summary}`,
  );
}

function findPackageDirectory({ file }: Mutant): string {
  return dirname(findPackageJSON(pathToFileURL(file)) ?? file) + sep;
}

async function findTestFiles(filters: string[]): Promise<string[]> {
  const project = await openTestProject();
  const { testFiles } = await project.globTestFiles(filters).finally(() => project.vitest.close());
  if (testFiles.length === 0) throw new Error(`no test files match ${filters}; select some with --tests`);
  return testFiles.sort();
}

function readOutcomes(): Map<string | undefined, string | undefined> {
  const text = existsSync(OUTCOMES_FILE) ? readFileSync(OUTCOMES_FILE, "utf8") : "";
  return new Map(Array.from(text.matchAll(/^(\S+) (.+)$/gm), ([, key, outcome]) => [key, outcome]));
}

function reportProgress(message: string): void {
  if (performance.now() - reportedAt < PROGRESS_MS) return;
  reportedAt = performance.now();
  console.error(`  ${Math.round(reportedAt / 1000)} s: ${message}`);
}
