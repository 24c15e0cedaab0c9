/**
 * `npm run simulate -- exchange`: simulates an exchange that uses every wallet service API while the service crashes
 * repeatedly. A bookkeeper audits the exchange's records.
 */
import { parseArgs } from "node:util";
import { setEnvironmentData } from "node:worker_threads";
import { runSeeds, type SeedRun } from "../testkit/runs/run-seeds.ts";
import type { ExchangeDay } from "./exchange/exchange-day.ts";
import { MUTATIONS } from "./exchange/mutations.ts";
import { POSTGRES_SERVER, type Setup, selectSetup, setupChoice } from "./exchange/setup.ts";
import { checkMutations } from "./mutations/check-mutations.ts";

const USAGE = `usage: npm run -s simulate -- exchange [--customers N] [--deposits N] [--withdrawals N] [--kills N] [--seed N] [--json]
       npm run -s simulate -- exchange --seeds N [--from SEED] [--workers N] [--json]
       npm run -s simulate -- exchange --mutations [NAME...]

An exchange takes deposits and pays withdrawals through JSON-RPC v1 and v2, mobilecoind's gRPC API and its JSON gateway, while
the wallet service crashes, nodes fail and restricted API keys try to overspend. A bookkeeper then reads the ledger and checks
every customer balance and every key's limits.

Every form accepts --network and --database. By default the seed selects them, and six consecutive seeds cover all combinations.

  --network KIND   ledger, archive (a local ledger that lags and has no timestamps), fog,
                   or verified (verified blocks, with a Fog that lies)
  --database KIND  sqlite, or postgres on the server that MOBILECOIN_TEST_POSTGRES names
  --customers N    the number of customers, each with an address (default: 10000, or 50 over Fog)
  --deposits N     the number of scheduled deposits (default: 5000)
  --withdrawals N  the number of payments; a batch pays several customers (default: 2000)
  --kills N        the number of crashes, each followed by a restart, a failover or a restore (default: 50)
  --seed N         selects the operations and faults (default: random)
  --sample         default to the small workload of --seeds and --mutations
  --json           print the result as one JSON value
  --seeds N        run the small workload with N seeds
  --mutations      reintroduce known bugs, and check that the small workload finds each one
`;

const COMMAND = "exchange";
const WORKER = new URL("./exchange/exchange-worker.ts", import.meta.url);
const FULL_DAY = { customers: 10_000, deposits: 5_000, withdrawals: 2_000, kills: 50 };
/** Over Fog, each address adds queries to every sync. */
const FOG_CUSTOMERS = 50;
const PROGRESS_MS = 5_000;

const { args, choice } = takeSetupOptions();
setEnvironmentData("setup", choice);
if (args[0] === "--mutations") {
  await checkMutations(
    { command: COMMAND, worker: WORKER, mutations: MUTATIONS, maxSeeds: 20 },
    args.slice(1),
  );
} else if (args.some((arg) => arg.startsWith("--seeds"))) {
  runSeeds<ExchangeDay & SeedRun>({
    command: COMMAND,
    args,
    worker: WORKER,
    counts: ({ violations, setup, counts }) => ({
      failed: Math.min(violations.length, 1),
      [nameSetup(setup)]: 1,
      ...counts,
    }),
    listRepeatOptions: (seed) => ["--database", selectSetup(seed, choice).database],
    describeFailure: (run) =>
      run.violations.length === 0 ? undefined : [nameSetup(run.setup), ...problemsOf(run)].join("\n    "),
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
  const integer = (name: keyof typeof defaults, minimum: number, fallback = defaults[name]): number => {
    const text = values[name] ?? String(fallback);
    if (/^\d{1,9}$/.test(text) && Number(text) >= minimum) return Number(text);
    return exitWithUsageError(`--${name} must be an integer of at least ${minimum}, got "${text}"`);
  };
  const seed = integer("seed", 0);
  const setup = selectSetup(seed, choice);
  const workload = {
    customers: integer(
      "customers",
      1,
      setup.network === "fog" ? Math.min(defaults.customers, FOG_CUSTOMERS) : undefined,
    ),
    deposits: integer("deposits", 1),
    withdrawals: integer("withdrawals", 0),
    kills: integer("kills", 0),
  };
  console.error(`seed ${seed}, ${nameSetup(setup)}`);
  const start = performance.now();
  let reportedAt = start;
  const day = await exchangeDay({
    ...{ seed, setup, ...workload },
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

/** Reads the options that all forms of the command share, and returns them with the remaining arguments. */
function takeSetupOptions() {
  const all = process.argv.slice(2);
  const options = { network: { type: "string" }, database: { type: "string" } } as const;
  const { values, tokens } = parseArgs({ args: all, options, strict: false, tokens: true });
  const choice = setupChoice.safeParse(values).data;
  if (choice === undefined)
    return exitWithUsageError(
      "--network must be ledger, archive, fog or verified, and --database must be sqlite or postgres",
    );
  if (POSTGRES_SERVER === undefined) {
    if (choice.database === "postgres")
      exitWithUsageError("--database postgres needs MOBILECOIN_TEST_POSTGRES");
    if (choice.database === undefined)
      console.error("skipping PostgreSQL: MOBILECOIN_TEST_POSTGRES is not set");
  }
  const taken = tokens.flatMap((token) =>
    token.kind === "option" && token.name in options
      ? [token.index, token.index + (token.inlineValue ? 0 : 1)]
      : [],
  );
  return { choice, args: all.filter((_, index) => !taken.includes(index)) };
}

function nameSetup({ network, database }: Setup): string {
  return `${network}+${database}`;
}

function readOptions() {
  const [text, flag] = [{ type: "string" }, { type: "boolean" }] as const;
  const sizes = { customers: text, deposits: text, withdrawals: text, kills: text };
  try {
    const options = { ...sizes, seed: text, sample: flag, json: flag, help: { ...flag, short: "h" } };
    return parseArgs({ args, options }).values;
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
