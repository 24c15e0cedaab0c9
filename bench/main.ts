/**
 * `npm run bench`: benchmarks this implementation against `@noble/curves` and libsodium's WebAssembly build in one run,
 * and counts field multiplications. `--json` prints one JSON object instead of the table.
 *
 * Point operations include decoding and encoding. libsodium has no variable-time multiplication, so `point.mul.public`
 * is compared with its constant-time one. The table's columns are:
 *
 * - "× noble" and "× sodium": the speedup over that baseline.
 * - "× SIMD": the speed of the kernels for engines without SIMD (`.plain`) or WebAssembly (`.javascript`), relative to
 *   this engine's.
 * - "in sodium mult.": the cost in libsodium's variable-base multiplications from the same run, which is comparable
 *   across machines.
 * - "field mult.": the two-lane field multiplications and squarings per operation, which set the lower bound on the
 *   cost.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { fieldMultiplications } from "@mobilecoin-ts/curve";
import { type AgainstResult, measureAgainst } from "./against.ts";
import { sodium } from "./baselines.ts";
import {
  type Baseline,
  type BenchCase,
  type BenchResult,
  type MeasureOptions,
  measureInterleaved,
} from "./harness.ts";
import { ledgerCases, rangeProofCases, ringCases, scanCases, transactionCases } from "./payment-cases.ts";
import { plainCases } from "./plain-cases.ts";
import { pointCases } from "./point-cases.ts";
import { type ScanFigure, scanFigures } from "./scan-figures.ts";

const { values: options } = parseArgs({
  options: {
    json: { type: "boolean", default: false },
    only: { type: "string" },
    against: { type: "string" },
    rounds: { type: "string" },
    quick: { type: "boolean", default: false },
    count: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});

if (options.help) {
  process.stdout.write(
    "usage: npm run bench [-- OPTIONS]\n\n" +
      "  --only PREFIX     run only the cases whose names start with PREFIX, such as point.\n" +
      "  --against COMMIT  report each case's cost relative to another commit or a release, such as 0.3\n" +
      "  --rounds N        the number of rounds per implementation (default: 9); use more on a shared machine\n" +
      "  --quick           use short rounds; the results are too noisy to quote\n" +
      "  --json            print one JSON object (use npm run -s)\n",
  );
  process.exit(0);
}

const rounds = Number(options.rounds ?? (options.quick ? 3 : 9));
if (!Number.isSafeInteger(rounds) || rounds < 1) {
  process.stderr.write(`--rounds must be a positive integer, got "${options.rounds}"\n`);
  process.exit(2);
}
const measure: MeasureOptions = { rounds, roundMilliseconds: options.quick ? 40 : 150 };

const ledger = ledgerCases();
const cases = [
  ...pointCases(),
  ...plainCases(),
  ...ringCases(),
  ...rangeProofCases(),
  ...transactionCases(),
  ...scanCases(),
  ...ledger.cases,
].filter(({ name }) => options.only === undefined || name.startsWith(options.only));

if (options.count) {
  process.stdout.write(JSON.stringify(Object.fromEntries(cases.map((entry) => [entry.name, count(entry)]))));
} else if (options.against !== undefined) {
  const names = cases.map(({ name }) => name);
  const results = await measureAgainst(options.against, names, measure);
  process.stdout.write(options.json ? `${JSON.stringify({ results })}\n` : againstLines(results));
} else {
  const counts = countInChild();
  const results = cases.map((entry) => run(entry, counts[entry.name]));
  const isScanWanted = options.only === undefined || options.only.startsWith("scan");
  const scans = isScanWanted ? await scanFigures(options.quick ? [25_000] : [25_000, 250_000]) : [];
  process.stdout.write(
    options.json ? `${JSON.stringify({ results, scans })}\n` : table(results) + scanLines(scans),
  );
}
await ledger.close();

/** Returns the number of field multiplications per operation. Requires the instrumented kernel. */
function count({ ours, operations = 1 }: BenchCase): number {
  ours();
  const before = fieldMultiplications() ?? 0;
  ours();
  return Math.round(((fieldMultiplications() ?? 0) - before) / operations);
}

/** Counts field multiplications in a child process, because the instrumented kernel is a different module. */
function countInChild(): Readonly<Record<string, number>> {
  process.stderr.write("counting field multiplications ...\n");
  const counting = fileURLToPath(new URL("../packages/base/curve/scripts/counting.ts", import.meta.url));
  const only = options.only === undefined ? [] : ["--only", options.only];
  const child = spawnSync(
    process.execPath,
    ["--import", counting, fileURLToPath(import.meta.url), "--count", ...only],
    { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] },
  );
  if (child.status !== 0) throw new Error("failed to count field multiplications");
  return JSON.parse(child.stdout);
}

function run(
  { name, ours, operations = 1, baselines = {} }: BenchCase,
  counted: number | undefined,
): BenchResult {
  process.stderr.write(`${name} ...\n`);
  const scalar = sodium.crypto_core_ristretto255_scalar_random();
  const point = sodium.crypto_core_ristretto255_random();
  const contestants = new Map<string, () => unknown>([
    ["ours", ours],
    ...Object.entries(baselines),
    ["unit", () => sodium.crypto_scalarmult_ristretto255(scalar, point)],
  ]);
  const seconds = measureInterleaved(contestants, measure);
  const perOperation = seconds.get("ours")! / operations;
  const versus = Object.fromEntries(
    Object.keys(baselines).map((baseline) => [
      baseline,
      round(seconds.get(baseline)! / seconds.get("ours")!),
    ]),
  ) as Partial<Record<Baseline, number>>;
  return {
    name,
    opsPerSecond: round(1 / perOperation),
    versus,
    sodiumMultiplications: round(perOperation / seconds.get("unit")!),
    ...(counted === undefined || counted === 0 ? {} : { fieldMultiplications: counted }),
  };
}

function round(value: number): number {
  return Number(value.toPrecision(4));
}

function againstLines(results: readonly AgainstResult[]): string {
  return results
    .map(
      ({ name, microseconds, cost }) =>
        `${name}: ${round(microseconds)} µs, ${cost} times the other commit's cost\n`,
    )
    .join("");
}

function scanLines(scans: readonly ScanFigure[]): string {
  return scans
    .map(
      ({ name, outputsPerSecond, time, processorTime }) =>
        `${name}: ${outputsPerSecond} outputs per second; relative to bare checks, ${time} times the elapsed time and ` +
        `${processorTime} times the CPU time\n`,
    )
    .join("");
}

function table(results: readonly BenchResult[]): string {
  const rows = results.map((result) => [
    result.name,
    `${result.opsPerSecond}`,
    `${round(1e6 / result.opsPerSecond)}`,
    `${result.versus.noble ?? ""}`,
    `${result.versus.sodium ?? ""}`,
    `${result.versus.simd ?? ""}`,
    `${result.sodiumMultiplications}`,
    `${result.fieldMultiplications ?? ""}`,
  ]);
  const head = ["", "per second", "µs", "× noble", "× sodium", "× SIMD", "in sodium mult.", "field mult."];
  const widths = head.map((title, i) => Math.max(title.length, ...rows.map((row) => row[i]!.length)));
  const line = (row: readonly string[]) =>
    `${row.map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!))).join("  ")}\n`;
  return line(head) + rows.map(line).join("");
}
