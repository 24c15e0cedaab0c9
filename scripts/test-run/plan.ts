/** Decides which tests and checks a command line runs. */
import { relative, resolve } from "node:path";
import { findChanges, GitError } from "./changed-files.ts";
import { formatChangedTests, selectChangedTests } from "./changed-tests.ts";
import { type Options, STATIC, UsageError } from "./options.ts";
import { type Checks, createChangedChecks, SLOW_CHECKS, STATIC_CHECKS } from "./static-checks.ts";
import { isTier, OFFLINE_TIERS, TIERS, type Tier } from "./tiers.ts";

export interface Plan {
  /** The tiers whose test files run. If it is empty, no tests run. */
  readonly tiers: readonly Tier[];
  /** A test file runs if its path contains one of these strings, or if there are none. */
  readonly files: readonly string[];
  /** The checks that run next to the tests, by tier. */
  readonly checks: Readonly<Record<string, Checks>>;
  /** The lines to print before the run. */
  readonly notice: string;
}

/** Returns the default tiers of a FILE or -t. The upstream tier may use the network, so a FILE must name its tests. */
function findFilteredTiers(files: readonly string[]): readonly Tier[] {
  const namesUpstream = files.some((file) => /conformance[/\\]upstream|\.upstream\./.test(file));
  return TIERS.filter((tier) => tier !== "upstream" || namesUpstream);
}

/** Returns the plan for the repository at `root`. Throws `UsageError` if `--changed` cannot run as requested. */
export function createPlan(root: string, options: Options): Plan {
  const { namedTiers, files, isFiltered, shard } = options;
  const tiers: readonly string[] =
    namedTiers.length > 0 ? namedTiers : isFiltered ? findFilteredTiers(files) : [STATIC, "unit"];
  if (options.changed) return planChanged(root, options, tiers.includes(STATIC));
  const runsChecks = shard === undefined || shard.index === 1;
  return {
    tiers: tiers.filter(isTier),
    files,
    checks: {
      [STATIC]: runsChecks && tiers.includes(STATIC) ? STATIC_CHECKS : {},
      slow: runsChecks && tiers.includes("slow") && !isFiltered ? SLOW_CHECKS : {},
    },
    notice:
      shard === undefined || shard.count === 1 ? "" : `Running shard ${shard.index} of ${shard.count}.\n`,
  };
}

function planChanged(
  root: string,
  { namedTiers, files, testNamePattern, watch }: Options,
  isStatic: boolean,
): Plan {
  const changes = findChangesOrReject(root);
  const tiers = namedTiers.length > 0 ? namedTiers.filter(isTier) : undefined;
  const nearby = selectChangedTests(changes, tiers);
  const isNamed = (path: string) => files.length === 0 || files.some((file) => matchesFile(root, path, file));
  const selected = nearby.selected.filter(isNamed);
  const notice = formatChangedTests(changes, {
    ...nearby,
    selected,
    omitted: nearby.omitted.filter(isNamed),
  });

  const unmatched = files.find((file) => !selected.some((path) => matchesFile(root, path, file)));
  if (unmatched !== undefined)
    throw new UsageError(`${notice}--changed selects no test file that matches ${unmatched}`);
  if (selected.length === 0 && (watch || testNamePattern !== undefined))
    throw new UsageError(`${notice}--changed selects no test file for ${watch ? "--watch" : "-t"}`);
  const runsChecks = isStatic && !watch && changes.modified.length + changes.deleted.length > 0;
  return {
    tiers: selected.length > 0 ? (tiers ?? OFFLINE_TIERS) : [],
    files: selected,
    checks: runsChecks ? { [STATIC]: createChangedChecks(root, changes.modified) } : {},
    notice:
      runsChecks || selected.length === 0
        ? notice
        : `${notice}Not run (npm test -- --changed static): lint and types\n`,
  };
}

function findChangesOrReject(root: string) {
  try {
    return findChanges(root);
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    throw new UsageError(
      `--changed needs a Git clone, but ${error.message}\nName a directory instead: npm test -- unit DIRECTORY`,
      { cause: error },
    );
  }
}

/** Returns whether a FILE argument selects a path. Like Vitest, it ignores case and a line number, and accepts absolute paths. */
export function matchesFile(root: string, path: string, file: string): boolean {
  const part = relative(root, resolve(root, file.replace(/:\d+$/, ""))).replaceAll("\\", "/");
  const suffix = file.endsWith("/") && part !== "" ? "/" : "";
  return path.toLowerCase().includes(part.toLowerCase() + suffix) || path.includes(file);
}
