/**
 * `npm run exchange-test`: simulates an exchange that uses every wallet service API while the service crashes
 * repeatedly. A bookkeeper audits the exchange's records.
 */
import { parseArgs } from "node:util";
import type { ExchangeDay } from "./exchange/exchange-day.ts";
import { MUTATIONS } from "./exchange/mutations.ts";
import { checkMutations } from "./mutations/check-mutations.ts";
import { runSeeds, type SeedRun } from "./run-seeds.ts";

const USAGE = `usage: npm run -s exchange-test [-- --customers N] [--deposits N] [--withdrawals N] [--kills N] [--seed N] [--json]
       npm run -s exchange-test -- --seeds N [--from SEED] [--workers N] [--json]
       npm run -s exchange-test -- --mutations [NAME...]

An exchange takes deposits and pays withdrawals through JSON-RPC v1 and v2, mobilecoind's gRPC API and its JSON gateway, while
the wallet service crashes, nodes fail and restricted API keys try to overspend. A bookkeeper then reads the ledger and checks
every customer balance and every key's limits.

  --customers N    the number of customers, each with an address (default: 10000)
  --deposits N     the number of scheduled deposits (default: 5000)
  --withdrawals N  the number of payments; a batch pays several customers (default: 2000)
  --kills N        the number of crashes, each followed by a restart, a failover or a restore (default: 50)
  --seed N         selects the operations and faults (default: random)
  --sample         default to the small workload of \`npm test\`, --seeds and --mutations
  --json           print the result as one JSON value
  --seeds N        run the small workload with N seeds
  --mutations      reintroduce known bugs, and check that the small workload finds each one
`;

const COMMAND = "exchange-test";
const WORKER = new URL("./exchange/exchange-worker.ts", import.meta.url);
const FULL_DAY = { customers: 10_000, deposits: 5_000, withdrawals: 2_000, kills: 50 };
const PROGRESS_MS = 5_000;

const args = process.argv.slice(2);
if (args[0] === "--mutations") {
  await checkMutations(
    { command: COMMAND, worker: WORKER, mutations: MUTATIONS, maxSeeds: 20 },
    args.slice(1),
  );
} else if (args.some((arg) => arg.startsWith("--seeds"))) {
  runSeeds<ExchangeDay & SeedRun>({
    command: COMMAND,
    worker: WORKER,
    counts: ({ violations, counts }) => ({ failed: Math.min(violations.length, 1), ...counts }),
    describeFailure: (run) => (run.violations.length === 0 ? undefined : problemsOf(run).join("\n    ")),
  });
} else {
  process.exit(await runOneDay());
}

/** Simulates one trading day and returns the exit status. */
async function runOneDay(): Promise<number> {
  const values = readOptions();
  if (values.help) {
    process.stdout.write(USAGE);
    return 0;
  }
  const { exchangeDay, SAMPLE } = await import("./exchange/exchange-day.ts");
  const defaults = { ...(values.sample ? SAMPLE : FULL_DAY), seed: Math.floor(Math.random() * 1e9) };
  const integer = (name: keyof typeof defaults, minimum: number): number => {
    const text = values[name] ?? String(defaults[name]);
    if (/^\d{1,9}$/.test(text) && Number(text) >= minimum) return Number(text);
    return exitWithUsageError(`--${name} must be an integer of at least ${minimum}, got "${text}"`);
  };
  const seed = integer("seed", 0);
  const workload = {
    customers: integer("customers", 1),
    deposits: integer("deposits", 1),
    withdrawals: integer("withdrawals", 0),
    kills: integer("kills", 0),
  };
  console.error(`seed ${seed}`);
  const start = performance.now();
  let reportedAt = start;
  const day = await exchangeDay({
    ...{ seed, ...workload },
    onProgress({ deposits, withdrawals }) {
      if (performance.now() - reportedAt < PROGRESS_MS) return;
      reportedAt = performance.now();
      console.error(`${deposits} deposits credited, ${withdrawals} withdrawals finished`);
    },
  });
  const seconds = Math.round((performance.now() - start) / 100) / 10;
  const wrong = problemsOf(day);
  const { violations: _, ...report } = day;
  if (values.json) console.log(JSON.stringify({ seed, seconds, ...report, wrong }, undefined, 2));
  else {
    const { blocks, duration, kills, repeats, counts, faults } = day;
    console.log(
      `${blocks} blocks and ${duration} simulated seconds in ${seconds} s; ${kills} crashes, ${repeats} retries`,
    );
    console.log(`operations: ${listOf(counts)}\nfaults: ${listOf(faults)}`);
    console.log(wrong.length === 0 ? "the books agree with the ledger" : `FAILED:\n  ${wrong.join("\n  ")}`);
  }
  return wrong.length === 0 ? 0 : 1;
}

function readOptions() {
  const [text, flag] = [{ type: "string" }, { type: "boolean" }] as const;
  const sizes = { customers: text, deposits: text, withdrawals: text, kills: text };
  try {
    const options = { ...sizes, seed: text, sample: flag, json: flag, help: { ...flag, short: "h" } };
    return parseArgs({ options }).values;
  } catch (error) {
    return exitWithUsageError(error instanceof Error ? error.message : String(error));
  }
}

function problemsOf({ violations }: ExchangeDay): string[] {
  return violations.map(({ property, message }) => `${property}: ${message}`);
}

function listOf(counts: Readonly<Record<string, number>>): string {
  const entries = Object.entries(counts).map(([name, count]) => `${name} ${count}`);
  return entries.sort().join(", ");
}

function exitWithUsageError(message: string): never {
  console.error(`${COMMAND}: ${message}; see --help`);
  process.exit(2);
}
