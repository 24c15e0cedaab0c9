/** A test file's name states what it needs, and therefore which tier runs it. See CONTRIBUTING.md. */

/** The tiers of test files. Each one may use everything that the earlier ones use. */
export const TIERS = ["unit", "network", "postgres", "browser", "long"] as const;
export type Tier = (typeof TIERS)[number];

/** The directories in which the test runner looks for tests. */
export const TEST_DIRECTORIES = [
  "apps",
  "bench",
  "conformance",
  "integration",
  "packages",
  "scripts",
  "simulations",
  "testkit",
];

/** The ending of a unit test that reloads or mocks modules. */
export const RELOAD_ENDING = ".reload.test.ts";

/** The endings of each tier's file names. A `soak` test runs a sample in the unit tier, and at full size in the long tier. */
export const ENDINGS: Readonly<Record<Tier, readonly string[]>> = {
  unit: [".test.ts", ".soak.test.ts", RELOAD_ENDING],
  network: [".network.test.ts"],
  postgres: [".postgres.test.ts"],
  browser: [".browser.test.ts"],
  long: [".long.test.ts", ".soak.test.ts"],
};

export function isTier(name: string): name is Tier {
  return TIERS.some((tier) => tier === name);
}

/** Returns a glob for the test files that have exactly this ending. */
export function createGlob(ending: string): string {
  return `{${TEST_DIRECTORIES.join()}}/**/+([^.])${ending}`;
}

/** Returns the tiers that run a file, whose path is relative to the repository root. */
export function findTiers(path: string): Tier[] {
  if (!TEST_DIRECTORIES.some((directory) => path.startsWith(`${directory}/`))) return [];
  const ending = /\.[^/]*$/.exec(path)?.[0] ?? "";
  return TIERS.filter((tier) => ENDINGS[tier].includes(ending));
}
