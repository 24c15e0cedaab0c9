/** Selects tests by directory. Selection by import graph would select almost every test, because of barrel files. */
import { posix } from "node:path";
import type { Changes } from "./changed-files.ts";
import { findTiers, TEST_DIRECTORIES, type Tier } from "./tiers.ts";

/** The tests of the documentation, the manifests and the other files that have no tests next to them. */
const REPOSITORY_CHECKS = "scripts/checks";

export interface ChangedTests {
  readonly selected: readonly string[];
  /** The tests in the changed directories that belong to other tiers. */
  readonly omitted: readonly string[];
  /** The changed directories whose code has no tests nearby. */
  readonly untested: readonly string[];
}

/**
 * Returns the tests in the changed directories that are in one of `tiers`. By default, it selects the unit tests, and each
 * slow test that has changed, is named after a changed file, or is in a changed directory that has no unit test.
 */
export function selectChangedTests(changes: Changes, tiers?: readonly Tier[]): ChangedTests {
  const changed = [...changes.modified, ...changes.deleted];
  const tests = Map.groupBy(
    changes.allFiles.filter((path) => findTiers(path).length > 0),
    (path) => posix.dirname(path),
  );
  const packages = new Set(
    changes.allFiles
      .filter((path) => posix.basename(path) === "package.json")
      .map((path) => posix.dirname(path)),
  );
  const directories = [
    ...new Set(changed.filter((path) => !path.endsWith(".md")).map((path) => posix.dirname(path))),
  ];
  const nearby = new Map(
    directories.map((directory) => [directory, findNearbyTests(directory, tests, packages)]),
  );
  const untested = directories.filter((directory) => nearby.get(directory)?.length === 0);
  const needsRepositoryChecks = untested.length > 0 || changed.some((path) => path.endsWith(".md"));
  const candidates = new Set(
    [...nearby.values(), needsRepositoryChecks ? (tests.get(REPOSITORY_CHECKS) ?? []) : []].flat(),
  );

  const stems = new Set(changed.map(removeEnding));
  const hasUnitTest = (directory: string) =>
    tests.get(directory)?.some((path) => findTiers(path).includes("unit"));
  const isClosest = (path: string) =>
    stems.has(removeEnding(path)) || (nearby.has(posix.dirname(path)) && !hasUnitTest(posix.dirname(path)));
  const isSelected = (path: string): boolean =>
    findTiers(path).some(
      (tier) => tiers?.includes(tier) ?? (tier === "unit" || (tier === "slow" && isClosest(path))),
    );
  const sorted = [...candidates].sort();
  return {
    selected: sorted.filter(isSelected),
    omitted: sorted.filter((path) => !isSelected(path)),
    untested,
  };
}

/**
 * Returns a directory's own tests. If it has none, returns all tests under the nearest directory that contains any, without
 * leaving its package or top-level directory.
 */
function findNearbyTests(
  directory: string,
  tests: ReadonlyMap<string, readonly string[]>,
  packages: ReadonlySet<string>,
): readonly string[] {
  if (!TEST_DIRECTORIES.includes(directory.split("/")[0] ?? "")) return [];
  const own = tests.get(directory);
  if (own !== undefined) return own;
  const allTests = [...tests.values()].flat();
  for (let parent = directory; parent !== "."; parent = posix.dirname(parent)) {
    const found = allTests.filter((path) => path.startsWith(`${parent}/`));
    if (found.length > 0 || packages.has(parent)) return found;
  }
  return [];
}

function removeEnding(path: string): string {
  return path.replace(/\.[^/]*$/, "");
}

const MAX_LISTED_NAMES = 5;

/** Returns the lines that report the changed files, the selected tests and the omitted tests. */
export function formatChangedTests(
  { base, modified, deleted }: Changes,
  { selected, omitted, untested }: ChangedTests,
): string {
  const count = modified.length + deleted.length;
  if (count === 0) return `No files have changed since ${base}.\n`;
  const byTier = Map.groupBy(omitted, (path) => findTiers(path)[0]);
  return [
    `${countFiles(count)} changed since ${base}. Test files to run: ${selected.length}.`,
    ...(untested.length > 0 ? [`No tests are near these directories: ${listNames(untested)}`] : []),
    ...[...byTier].map(([tier, paths]) => `Not run (npm test -- --changed ${tier}): ${listNames(paths)}`),
    "",
  ].join("\n");
}

function countFiles(count: number): string {
  return count === 1 ? "1 file" : `${count} files`;
}

function listNames(names: readonly string[]): string {
  const rest = names.length - MAX_LISTED_NAMES;
  return names.slice(0, MAX_LISTED_NAMES).join(", ") + (rest > 0 ? ` and ${rest} more` : "");
}
