/** A test file's name states what it needs, and therefore which tier runs it. See CONTRIBUTING.md. */

/**
 * The tiers of test files. Each one may use the programs that the earlier ones use. Only `upstream` may read the files of other
 * projects, and it runs only if it is named, because it may have to download them.
 */
export const TIERS = ["unit", "slow", "upstream", "network", "postgres", "browser", "long"] as const;
export type Tier = (typeof TIERS)[number];

/** The directories in which the test runner looks for tests. */
export const TEST_DIRECTORIES = ["apps", "bench", "packages", "scripts", "test"];

/** The tiers whose tests need no server, and must not listen on a port. They differ only in their duration. */
export const OFFLINE_TIERS: readonly Tier[] = ["unit", "slow"];

/** The unit tier's settings for `expect.poll`. Its tests wait only for milliseconds of work, so a broken condition can fail early. */
export const UNIT_POLL = { timeout: 10_000, interval: 1 };

/** The ending of the long tests that `.ci/run weekly` runs. `.ci/run nightly` runs the other long tests. */
export const WEEKLY_ENDING = ".long.weekly.test.ts";

/**
 * The endings of each tier's file names. A `soak` test runs a sample in the unit or slow tier, and at full size in the long
 * tier. A `reload` test reloads or mocks modules.
 */
export const ENDINGS: Readonly<Record<Tier, readonly string[]>> = {
  unit: [".test.ts", ".soak.test.ts", ".reload.test.ts"],
  slow: [".slow.test.ts", ".slow.soak.test.ts", ".slow.reload.test.ts"],
  upstream: [".upstream.test.ts"],
  network: [".network.test.ts"],
  postgres: [".postgres.test.ts"],
  browser: [".browser.test.ts"],
  long: [".long.test.ts", WEEKLY_ENDING, ".soak.test.ts", ".slow.soak.test.ts"],
};

export function isTier(name: string): name is Tier {
  return TIERS.some((tier) => tier === name);
}

/** Returns the globs for either a tier's `reload` tests or its other tests, which need different module runners. */
export function createGlobs(tier: Tier, { reload = false } = {}): string[] {
  return ENDINGS[tier]
    .filter((ending) => ending.includes(".reload.") === reload)
    .map((ending) => `{${TEST_DIRECTORIES.join()}}/**/+([^.])${ending}`);
}

/** Returns the tiers that run a file, whose path is relative to the repository root. */
export function findTiers(path: string): Tier[] {
  if (!TEST_DIRECTORIES.some((directory) => path.startsWith(`${directory}/`))) return [];
  const ending = /\.[^/]*$/.exec(path)?.[0] ?? "";
  return TIERS.filter((tier) => ENDINGS[tier].includes(ending));
}
