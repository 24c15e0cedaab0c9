/** Checks that a tier runs every test and simulation, and that no test file needs more than its name states. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { BENCHMARKS } from "../programs/benchmarks.ts";
import { type Catalog, listParts } from "../programs/program.ts";
import { SIMULATIONS } from "../programs/simulations.ts";
import { ENDINGS, findTiers, TEST_DIRECTORIES, TIERS, type Tier } from "../test-run/tiers.ts";

const TEST_FILES = "**/*.{test,spec}.*";
const PROGRAM_FILES = ["test/simulations/*.ts", "test/simulations/*/main.ts", "bench/**/main.ts"];
const IGNORED = ["**/node_modules", "dist", "lib", "devnet-data"];
/** `.ci/run nightly` has 90 minutes, including its setup. */
const NIGHTLY_MINUTES = 87;

/** The source text that shows what a test needs. */
const NEEDS: readonly { readonly tier: Tier; readonly pattern: RegExp }[] = [
  { tier: "browser", pattern: /\b(findChromium|launchChromium|startChromium)\(/ },
  { tier: "postgres", pattern: /process\.env\.MOBILECOIN_TEST_POSTGRES|\bhasPostgres\(/ },
  { tier: "network", pattern: /\b(Devnet\.start|createDevnet|useDevnet|serveApps)\(/ },
];

/** Returns a message for each violation in the repository. */
export function checkTiers(root: string): string[] {
  const list = (pattern: string | readonly string[]): string[] =>
    globSync(pattern, { cwd: root, exclude: IGNORED }).map((path) => path.replaceAll("\\", "/"));
  const programs = list(PROGRAM_FILES).filter((path) => !path.endsWith(".test.ts"));
  const listed = [SIMULATIONS, BENCHMARKS].flatMap(({ programs }) => Object.values(programs));
  return [
    ...list(TEST_FILES).flatMap((path) => checkTestFile(root, path)),
    ...programs
      .filter((path) => !listed.some(({ entry }) => entry === path))
      .map((path) => `${path} is in no tier: add it to a catalog in scripts/programs`),
    ...checkGateWorkflow(root),
    ...checkWorkflow(root, "nightly", Object.keys(SIMULATIONS.programs)),
    ...checkWorkflow(
      root,
      "weekly",
      listParts(SIMULATIONS, "weekly").map(({ name }) => name),
    ),
    ...checkNightlyBudget(SIMULATIONS),
  ];
}

/** Returns a message for each program that has no nightly budget, and one if the budgets add up to too much. */
export function checkNightlyBudget({ programs }: Pick<Catalog, "programs">): string[] {
  const budgets = Object.entries(programs).map(([name, { tiers }]) => ({
    name,
    minutes: tiers.nightly?.minutes,
  }));
  const problems = budgets
    .filter(({ minutes }) => minutes === undefined)
    .map(({ name }) => `${name} needs a nightly part with a time budget`);
  const total = budgets.reduce((sum, { minutes = 0 }) => sum + minutes, 0);
  if (total > NIGHTLY_MINUTES)
    problems.push(
      `expected nightly budgets of at most ${NIGHTLY_MINUTES} minutes, got ${total}: move a run to the weekly tier`,
    );
  return problems;
}

function checkTestFile(root: string, path: string): string[] {
  const [tier] = findTiers(path);
  if (tier === undefined) {
    const endings = [...new Set(Object.values(ENDINGS).flat())].join(", ");
    return [
      `${path} is in no tier: expected a file under ${TEST_DIRECTORIES.join(", ")} whose name ends in ${endings}`,
    ];
  }
  const source = readFileSync(join(root, path), "utf8");
  if (source.includes('inject("isFullSize")') && !findTiers(path).includes("long"))
    return [`${path} has a full size that no tier runs: add .soak before .test.ts in its name`];
  const need = NEEDS.find(({ pattern }) => pattern.test(source));
  if (need === undefined || TIERS.indexOf(need.tier) <= TIERS.indexOf(tier)) return [];
  return [`${path} needs more than the ${tier} tier provides: end its name in .${need.tier}.test.ts`];
}

const workflowSchema = z.object({
  jobs: z.object({ test: z.object({ strategy: z.object({ matrix: z.unknown() }) }) }),
});
const partsSchema = z.object({ part: z.array(z.string()) });
const jobsSchema = z.array(z.object({ part: z.string(), shard: z.string() }));
const shardsSchema = partsSchema.extend({
  shard: z.array(z.string()),
  exclude: jobsSchema,
  include: jobsSchema,
});

function checkWorkflow(root: string, name: string, expected: readonly string[]): string[] {
  const path = `.github/workflows/${name}.yml`;
  return compareLists(
    `${path}: expected the parts`,
    expected,
    partsSchema.parse(readMatrix(root, path)).part,
  );
}

/** Checks that the jobs for a pull request cover every tier of `.ci/run`, and every shard of each tier. */
function checkGateWorkflow(root: string): string[] {
  const path = ".github/workflows/ci.yml";
  const matrix = shardsSchema.parse(readMatrix(root, path));
  const combined = matrix.part
    .flatMap((part) => matrix.shard.map((shard) => ({ part, shard })))
    .filter((job) => !matrix.exclude.some(({ part, shard }) => part === job.part && shard === job.shard));
  const jobs = Map.groupBy([...combined, ...matrix.include], ({ part }) => part);
  const tiers = ["static", ...TIERS.filter((tier) => tier !== "long")];
  return [
    ...compareLists(`${path}: expected the parts`, tiers, [...jobs.keys()]),
    ...[...jobs].flatMap(([part, rows]) =>
      compareLists(
        `${path}: expected ${part} to have the shards`,
        rows.map((_, i) => `${i + 1}/${rows.length}`),
        rows.map(({ shard }) => shard),
      ),
    ),
  ];
}

function readMatrix(root: string, path: string): unknown {
  return workflowSchema.parse(parse(readFileSync(join(root, path), "utf8"))).jobs.test.strategy.matrix;
}

function compareLists(problem: string, expected: readonly string[], actual: readonly string[]): string[] {
  return actual.toSorted().join() === expected.toSorted().join()
    ? []
    : [`${problem} ${expected.join(", ")}, got ${actual.join(", ")}`];
}
