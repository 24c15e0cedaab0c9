/**
 * `npm run bench -- wallet-service`: measures the wallet service at the size of an exchange. It exits with status 1 if
 * a result exceeds the limit that it prints.
 *
 * It compares an account with a long history to one with a short history, both with 1,000 unspent outputs. It also
 * compares the cost of a block for many empty accounts, including the following second, with bare checks of its two
 * outputs with each view key.
 *
 * The service is real, runs on SQLite in its own process, and is called over HTTP. The unspent outputs and the measured
 * payments are real too. The ledger is in memory, and accepts each transaction immediately. Past withdrawals have no
 * stored transactions or audit entries, so a real database is larger, and the `spent` and `secreted` balances omit
 * them. The file cache is not cleared.
 *
 * Opening includes scrypt, and lasts until the service is synced. A withdrawal lasts until
 * `build_and_submit_transaction` returns, and a block until its deposit is in the feed. Times and memory are medians.
 * The event loop's delay is a maximum, which covers unpaged calls and a payment with 16 inputs and 16 outputs. A
 * withdrawal with a key makes about 100 index lookups, so its ratio can exceed the limit with a million payments.
 *
 * The default sizes need about 10 GB. `--directory` keeps the generated services, so delete it after a change to the
 * stored format.
 */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { prepareAccounts, prepareExchange } from "./generate.ts";
import { compareHistories, measureAccounts, type Result } from "./scale.ts";
import type { MemorySample } from "./soak.ts";
import { PAST_BLOCKS } from "./stored-ledger.ts";

const USAGE = `usage: npm run -s bench -- wallet-service [options]

Compares a long history with a short one, and the cost of a block for many accounts with the bare view-key checks. Exits
with status 1 if a target is missed. Run it on an idle machine.

  --history N          the number of past deposits, and of past withdrawals (default: 1000000; 0 skips the comparison)
  --baseline N         the number of each in the short history (default: 10000; at least 1000)
  --outputs N          the number of unspent outputs in both histories (default: 1000; at least 100)
  --accounts N         the number of empty accounts (default: 10000; 0 skips this measurement)
  --unpaged-seconds N  stop reading each unpaged list after this time (default: read all of it)
  --directory PATH     store the generated services here, and reuse those from an earlier run (default: a temporary directory)
  --generate-only      generate the services in --directory, and exit without measuring them
  --json               print the results as JSON
  --soak MINUTES       instead apply steady deposits, withdrawals and reads to a service on a one-node network, and print its
                       heap after garbage collection, its external memory and its resident memory over time, in MB
`;

const { values: options } = parseArgs({
  options: {
    history: { type: "string", default: "1000000" },
    baseline: { type: "string", default: "10000" },
    outputs: { type: "string", default: "1000" },
    accounts: { type: "string", default: "10000" },
    "unpaged-seconds": { type: "string", default: "Infinity" },
    directory: { type: "string" },
    "generate-only": { type: "boolean", default: false },
    soak: { type: "string" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
const history = Number(options.history);
const baseline = Number(options.baseline);
const outputs = Number(options.outputs);
const accounts = Number(options.accounts);
const unpagedMs = 1000 * Number(options["unpaged-seconds"]);
const minutes = Number(options.soak ?? 1);
const isValid =
  [history, baseline, outputs, accounts].every((count) => Number.isSafeInteger(count) && count >= 0) &&
  (history === 0 || (1000 <= baseline && baseline < history && history < PAST_BLOCKS && outputs >= 100)) &&
  (!options["generate-only"] || options.directory !== undefined) &&
  unpagedMs > 0 &&
  Number.isFinite(minutes) &&
  minutes > 0;
if (options.help || !isValid) {
  process.stdout.write(USAGE);
  process.exit(options.help ? 0 : 2);
}

if (options.soak !== undefined) {
  const { soak } = await import("./soak.ts");
  const samples: MemorySample[] = [];
  const printRow = (cells: readonly unknown[]) =>
    console.log(cells.map((cell) => String(cell).padStart(12)).join(""));
  await soak(minutes, (sample) => {
    samples.push(sample);
    if (options.json) return;
    if (samples.length === 1) printRow(Object.keys(sample));
    printRow(Object.values(sample));
  });
  if (options.json) console.log(JSON.stringify({ minutes, samples }));
  process.exit(0);
}

if (options["generate-only"]) {
  const root = resolve(options.directory!);
  if (history > 0) for (const count of [baseline, history]) await prepareExchange(root, count, outputs);
  if (accounts > 0) await prepareAccounts(root, accounts);
  process.exit(0);
}

const results: { history?: Result[]; accounts?: Result[] } = {};
{
  using temporary = mkdtempDisposableSync(join(tmpdir(), "wallet-service-"));
  const root = resolve(options.directory ?? temporary.path);
  if (history > 0) {
    const short = await prepareExchange(root, baseline, outputs);
    results.history = await compareHistories(
      [short, await prepareExchange(root, history, outputs)],
      unpagedMs,
    );
    printTable(
      [`${baseline.toLocaleString("en")} of each`, `${history.toLocaleString("en")} of each`],
      results.history,
    );
  }
  if (accounts > 0) {
    results.accounts = await measureAccounts(await prepareAccounts(root, accounts));
    printTable(["Baseline", `${accounts.toLocaleString("en")} accounts`], results.accounts);
  }
}
if (options.json) console.log(JSON.stringify({ history, baseline, outputs, accounts, results }));
if (Object.values(results).flat().some(isMissed)) process.exitCode = 1;

function isMissed({ baseline = 0, value, maxRatio, maxValue }: Result): boolean {
  if (maxValue !== undefined) return Math.max(baseline, value) >= maxValue;
  return maxRatio !== undefined && value > maxRatio * baseline;
}

function printTable(columns: readonly string[], rows: readonly Result[]): void {
  if (options.json) return;
  console.log(`\n| Measurement | ${columns.join(" | ")} | Ratio | Target |\n|---|---|---|---|---|`);
  for (const row of rows) {
    const { name, baseline, value, maxRatio, maxValue } = row;
    const ratio = maxRatio && baseline && (value / baseline).toFixed(2);
    const target = maxRatio ? `at most ${maxRatio}` : maxValue && `below ${maxValue}`;
    const cells = [
      name,
      baseline?.toFixed(1),
      value.toFixed(1),
      ratio,
      isMissed(row) ? `${target}: missed` : target,
    ];
    console.log(`| ${cells.join(" | ")} |`);
  }
}
