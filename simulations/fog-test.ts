/** `npm run simulate -- fog`: pays Fog accounts while injecting faults into every Fog service. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import pg from "pg";
import { onStopSignal } from "../packages/node/service/src/run/stop-signals.ts";
import { fogPayments } from "./fog/fog-payments.ts";

const USAGE = `usage: npm run -s simulate -- fog [--payments N] [--accounts N] [--seed N] [--database URL] [--json]

Pays Fog accounts on a local network whose Fog servers stop, lag, rotate keys and restart. Every balance that a wallet reports
must be correct for the block it is synced to, and every payment must eventually be found. Half of the wallets use routers whose
replicas stop and restart, and none of their queries may fail. Each account is also synced with the rules of the Android and iOS SDKs.
  --payments N    the number of payments (default: 1000, which takes several minutes)
  --accounts N    the number of recipient accounts (default: 50)
  --seed N        selects the faults and their timing (default: random)
  --database URL  store Fog's records on this PostgreSQL server, and drop its connections occasionally
  --json          print the result as one JSON value
`;

const { values } = parseArgs({
  options: {
    payments: { type: "string", default: "1000" },
    accounts: { type: "string", default: "50" },
    seed: { type: "string", default: String(Math.floor(Math.random() * 1e9)) },
    database: { type: "string" },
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

const interrupted = new AbortController();
using _ = onStopSignal((again) => (again ? process.exit(130) : interrupted.abort()));
process.stderr.write(`seed ${seed}\n`);

const dataDir = mkdtempSync(join(tmpdir(), "fog-test-"));
const { database: databaseUrl } = values;
const { wrong, events, ...report } = await fogPayments({
  dataDir,
  payments,
  accounts,
  seed,
  replicas: true,
  signal: interrupted.signal,
  ...(databaseUrl === undefined ? {} : { databaseUrl, dropDatabase: () => dropConnections(databaseUrl) }),
  onProgress: (done) => {
    if (done % 50 === 0) process.stderr.write(`${done} of ${payments} payments\n`);
  },
}).finally(() => rmSync(dataDir, { recursive: true, force: true }));

if (values.json) process.stdout.write(`${JSON.stringify({ ...report, events, wrong }, undefined, 2)}\n`);
else {
  const happened = Object.entries(events).map(([name, count]) => `${name} ${count} times`);
  process.stdout.write(
    `${report.payments} payments in ${report.blocks} blocks, ${report.checks} balance checks\n` +
      `${happened.join(", ")}\n` +
      (wrong.length === 0 ? "all checks passed\n" : `FAILED:\n  ${wrong.join("\n  ")}\n`),
  );
}
process.exit(interrupted.signal.aborted ? 130 : wrong.length > 0 ? 1 : 0);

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

function wholeNumber(name: "payments" | "accounts" | "seed", least: number): number {
  const text = values[name];
  if (/^\d{1,9}$/.test(text) && Number(text) >= least) return Number(text);
  process.stderr.write(`--${name} must be an integer of at least ${least}, got "${text}"\n`);
  process.exit(2);
}
