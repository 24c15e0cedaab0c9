/** `npm run simulate -- fog`: pays Fog accounts while injecting faults into every Fog service. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import pg from "pg";
import { onStopSignal } from "../../packages/node/service/src/run/stop-signals.ts";
import { runScenarios, selectScenarios } from "./fog/failover/run-scenarios.ts";
import { type FogPaymentsReport, fogPayments } from "./fog/fog-payments.ts";
import { createHostsScenario } from "./fog/hosts/scenario.ts";

const USAGE = `usage: npm run -s simulate -- fog [--only payments|failover|hosts] [--seed N] [--json] [options of each part]

  --only PART     run only this part (default: all)
  --seed N        selects the faults and their timing (default: random)
  --json          print the result as one JSON value

The payments part pays Fog accounts on a local network whose Fog servers stop, lag, rotate keys and restart. Every balance that a wallet reports
must be correct for the block it is synced to, and every payment must eventually be found. Half of the wallets use routers whose
replicas stop and restart, and none of their queries may fail. Each account is also synced with the rules of the Android and iOS SDKs.
  --payments N    the number of payments (default: 1000, which takes several minutes)
  --accounts N    the number of recipient accounts (default: 50)
  --database URL  store Fog's records on this PostgreSQL server, and drop its connections occasionally

The failover part kills and freezes ingest servers at each step of a takeover, a rotation and a restore. It needs PostgreSQL's programs.
  --scenario TEXT  run only the scenarios whose names contain this text; can be repeated
  --sample N       run N scenarios, which the seed selects (default: all)
  --concurrency N  the number of scenarios that run at the same time (default: 3)

The hosts part runs two hosts of mobilecoin fog run with TLS behind HAProxy. It restarts each host, kills and partitions each host
and both, kills one part, rotates the key and restores a dump. It needs PostgreSQL's programs and HAProxy.
`;

const { values } = parseArgs({
  options: {
    payments: { type: "string", default: "1000" },
    accounts: { type: "string", default: "50" },
    seed: { type: "string", default: String(Math.floor(Math.random() * 1e9)) },
    database: { type: "string" },
    only: { type: "string" },
    scenario: { type: "string", multiple: true, default: [""] },
    sample: { type: "string" },
    concurrency: { type: "string", default: "3" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}

const payments = wholeNumber("payments", 1);
const accounts = wholeNumber("accounts", 1);
const seed = wholeNumber("seed", 0);
const concurrency = wholeNumber("concurrency", 1);
const sample = values.sample === undefined ? undefined : wholeNumber("sample", 1);
if (![undefined, "payments", "failover", "hosts"].includes(values.only))
  rejectArguments(`--only must be payments, failover or hosts, got "${values.only}"`);
const scenarios = selectScenarios(values.scenario, sample, seed);
if (scenarios.length === 0)
  rejectArguments(`no scenario's name contains "${values.scenario.join('" or "')}"`);

const interrupted = new AbortController();
using _ = onStopSignal((again) => (again ? process.exit(130) : interrupted.abort()));
process.stderr.write(`seed ${seed}\n`);

const dataDir = mkdtempSync(join(tmpdir(), "fog-test-"));
// An interrupted PostgreSQL server exits the process, which skips `finally` blocks.
process.once("exit", () => rmSync(dataDir, { recursive: true, force: true }));
const { signal } = interrupted;
const print = (line: string) => (values.json ? process.stderr : process.stdout).write(`${line}\n`);
const isSelected = (part: string) => (values.only ?? part) === part && !signal.aborted;
const run = (part: string, selected: typeof scenarios) =>
  isSelected(part)
    ? runScenarios(selected, {
        dataDir: mkdtempSync(join(dataDir, `${part}-`)),
        seed,
        concurrency,
        signal,
        print,
      })
    : [];
const paid = isSelected("payments") ? await runPayments() : undefined;
const failover = await run("failover", scenarios);
const hosts = await run("hosts", [createHostsScenario(print)]);
const wrong = [
  ...(paid?.wrong ?? []),
  ...[...failover, ...hosts].flatMap((result) => result.wrong.map((problem) => `${result.name}: ${problem}`)),
];

if (values.json)
  process.stdout.write(`${JSON.stringify({ ...paid, failover, hosts, wrong }, undefined, 2)}\n`);
else print(wrong.length === 0 ? "all checks passed" : `FAILED:\n  ${wrong.join("\n  ")}`);
process.exit(signal.aborted ? 130 : wrong.length > 0 ? 1 : 0);

async function runPayments(): Promise<FogPaymentsReport> {
  const { database: databaseUrl } = values;
  const report = await fogPayments({
    dataDir: mkdtempSync(join(dataDir, "payments-")),
    payments,
    accounts,
    seed,
    replicas: true,
    signal,
    ...(databaseUrl === undefined ? {} : { databaseUrl, dropDatabase: () => dropConnections(databaseUrl) }),
    onProgress: (done) => {
      if (done % 50 === 0) process.stderr.write(`${done} of ${payments} payments\n`);
    },
  });
  const happened = Object.entries(report.events).map(([name, count]) => `${name} ${count} times`);
  print(`${report.payments} payments in ${report.blocks} blocks, ${report.checks} balance checks`);
  print(happened.join(", "));
  return report;
}

/** Terminates all other connections to the database, as a server shutdown would. */
async function dropConnections(url: string): Promise<void> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client
    .query(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()",
    )
    .finally(() => client.end());
}

function wholeNumber(
  name: "payments" | "accounts" | "seed" | "sample" | "concurrency",
  least: number,
): number {
  const text = values[name] ?? "";
  if (/^\d{1,9}$/.test(text) && Number(text) >= least) return Number(text);
  return rejectArguments(`--${name} must be an integer of at least ${least}, got "${text}"`);
}

function rejectArguments(problem: string): never {
  process.stderr.write(`${problem}\n`);
  process.exit(2);
}
