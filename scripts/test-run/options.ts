/** The command line of `npm test`. Options that cannot work together are rejected, never ignored. */
import { parseArgs } from "node:util";
import { isTier } from "./tiers.ts";

export const USAGE = `Usage: npm test -- [TIER...] [FILE...] [options]

Runs the test files that are in a TIER and whose path contains a FILE. The default tiers are static and unit, or all tiers of
test files if you specify a FILE or -t. The upstream tier runs only if you name it or one of its files.

  static     the type checker, the linter, and the checks for layering and tiers
  unit       tests that need nothing else (*.test.ts)
  slow       unit tests that take over two seconds (*.slow.test.ts), and the check for unused code
  upstream   checks against about 250 kB of other projects' files, which it downloads (*.upstream.test.ts)
  network    tests that start servers or other processes (*.network.test.ts)
  postgres   tests that need PostgreSQL (*.postgres.test.ts)
  browser    tests that need Chromium (*.browser.test.ts)
  long       tests that take a long time (*.long.test.ts, *.long.weekly.test.ts), and soak tests at full size

  --changed    check all types, lint the files changed since main, and run the unit tests (or each TIER) next to them
  -t PATTERN   run only the tests whose name matches this regular expression
  --watch      rerun the affected tests whenever a file changes; runs no static checks
  --verbose    list every test, and show the logs of passing tests
  --strict     fail if a required program is missing, or if a test is skipped for an undeclared reason
  --skip-offline
               report the upstream tier as skipped, instead of failing, if a repository cannot be reached
  --slowest    list the slowest files of earlier runs, instead of running tests
  --mutate     test the tests with mutated sources; must come first (npm test -- --mutate --help)
`;

export const STATIC = "static";

export class UsageError extends Error {}

export type Options = ReturnType<typeof parseOptions>;

/** Parses the arguments and the value of `MOBILECOIN_TEST_SHARD`. Throws `UsageError` if they are invalid. */
export function parseOptions(args: readonly string[], shardVariable = "") {
  const { values, positionals } = parseArguments(args);
  const namedTiers: readonly string[] = positionals.filter((name) => name === STATIC || isTier(name));
  const files: readonly string[] = positionals.filter((name) => !namedTiers.includes(name));
  const shard = shardVariable === "" ? undefined : parseShard(shardVariable);
  const hasPattern = values.testNamePattern !== undefined;
  const isFiltered = files.length > 0 || hasPattern;
  if (isFiltered && namedTiers.length > 0 && !namedTiers.some(isTier))
    throw new UsageError("the static checks take no FILE or -t");

  const { changed, slowest, strict, verbose, watch } = values;
  if (values["skip-offline"]) {
    if (!namedTiers.includes("upstream")) throw new UsageError("--skip-offline needs the upstream tier");
    rejectAny("--skip-offline", { "--slowest": slowest, "--strict": strict, "--watch": watch });
  }
  if (watch) rejectAny("--watch", { "the static tier": namedTiers.includes(STATIC), "--strict": strict });
  if (slowest)
    rejectAny("--slowest", {
      "--changed": changed,
      "--strict": strict,
      "--verbose": verbose,
      "--watch": watch,
      "-t": hasPattern,
    });
  if (shard !== undefined)
    rejectAny("MOBILECOIN_TEST_SHARD", {
      "--changed": changed,
      "--watch": watch,
      "a FILE or -t": isFiltered,
    });
  return { ...values, namedTiers, files, isFiltered, shard };
}

function parseArguments(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        changed: { type: "boolean", default: false },
        help: { type: "boolean", short: "h", default: false },
        "skip-offline": { type: "boolean", default: false },
        slowest: { type: "boolean", default: false },
        strict: { type: "boolean", default: false },
        testNamePattern: { type: "string", short: "t" },
        verbose: { type: "boolean", default: false },
        watch: { type: "boolean", default: false },
      },
    });
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error), { cause: error });
  }
}

function parseShard(text: string): { readonly index: number; readonly count: number } {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count)
    throw new UsageError(`MOBILECOIN_TEST_SHARD: expected INDEX/COUNT, such as 1/2, got "${text}"`);
  return { index, count };
}

function rejectAny(option: string, others: Readonly<Record<string, boolean>>): void {
  const conflict = Object.keys(others).find((name) => others[name]);
  if (conflict !== undefined) throw new UsageError(`${option} cannot be combined with ${conflict}`);
}
