/**
 * `npm run simulate -- monitoring`: tests the alerts and dashboards against a real Prometheus server and a running network,
 * and compares the alerts and `doctor` with what wallets see.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { sleep } from "@mobilecoin-ts/runtime";
import { z } from "zod";
import { ALERTS, alertTests } from "../../deploy/monitoring/alerts.ts";
import { queriesOf } from "../../deploy/monitoring/dashboard.ts";
import { DASHBOARDS } from "../../deploy/monitoring/dashboards.ts";
import { scrapeConfig } from "../../deploy/monitoring/scrape-config.ts";
import { toYaml } from "../../deploy/yaml.ts";
import { freePorts } from "../../packages/node/service/src/run/free-ports.ts";
import { SeededRandom } from "../../packages/protocol/scp/src/simulator/random.ts";
import { findRuleTestFailures } from "../testkit/monitoring/rule-tests.ts";
import { checkSignals, type Injection } from "./monitoring/check-signals.ts";
import { FAULTS } from "./monitoring/faults.ts";
import { ObservedNetwork } from "./monitoring/observed-network.ts";

const USAGE = `usage: npm run -s simulate -- monitoring [options]

The "queries" part checks that each alert fires on sample data. Then it starts a local network with Fog, the wallet service, the
explorer, a watcher and ledger distribution, sends payments, and runs every dashboard and alert query on a Prometheus server that
scrapes them all. It fails if a dashboard query unexpectedly returns no data, or if an alert fires.

The "signals" part starts the operator manual's servers as processes, first with single view and ledger servers and then with shards.
While they are healthy, no alert may fire and doctor must pass. It then kills or freezes each component in turn. Wallets show whether
users are affected, the alerts and doctor must lead to the component, and both must clear after its recovery.

Requires prometheus, promtool, PostgreSQL and OpenSSL.

  --only PART    run only "queries" or "signals"
  --fault NAME   inject only this fault; may be repeated (${FAULTS.map(({ name }) => name).join(", ")})
  --mode MODE    kill, freeze or both (default: the seed chooses one for each fault)
  --sample N     inject only N faults, which the seed chooses (default: all)
  --seed N       seed for the modes and the sample (default: 1)
`;

/** The alert that is expected to fire, because a local network has only one ingest server. */
const EXPECTED_ALERT = "NoIngestBackup";

const { values } = parseArgs({
  options: {
    only: { type: "string" },
    fault: { type: "string", multiple: true },
    mode: { type: "string" },
    sample: { type: "string" },
    seed: { type: "string", default: "1" },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const options = z
  .object({
    only: z.enum(["queries", "signals"]).optional(),
    fault: z.array(z.enum(FAULTS.map(({ name }) => name))).optional(),
    mode: z.enum(["kill", "freeze", "both"]).optional(),
    sample: z.coerce.number().int().nonnegative().optional(),
    seed: z.coerce.number().int(),
  })
  .parse(values);
const rules = fileURLToPath(new URL("../../deploy/monitoring/alerts.yaml", import.meta.url));
const directory = mkdtempSync(join(tmpdir(), "monitoring-test-"));
const failures: string[] = [];
const log = (line: string): void =>
  void process.stderr.write(`${process.uptime().toFixed(0).padStart(4)} s  ${line}\n`);
try {
  if (options.only !== "signals") {
    testRules();
    await tryQueries();
  }
  if (options.only !== "queries")
    failures.push(...(await checkSignals(join(directory, "fog"), planInjections(), log)));
} finally {
  rmSync(directory, { recursive: true, force: true });
}
process.stdout.write(failures.length === 0 ? "all checks passed\n" : `${failures.join("\n")}\n`);
process.exitCode = failures.length === 0 ? 0 : 1;

function planInjections(): Injection[] {
  const random = new SeededRandom(options.seed);
  const modes = ["kill", "freeze"] as const;
  const sample = random.shuffled(FAULTS).slice(0, options.sample);
  // Draw a mode for every fault, so that selecting some faults does not change their modes.
  return FAULTS.flatMap((fault) => {
    const chosen = options.mode ?? random.pick(modes);
    return modes.filter((mode) => chosen === mode || chosen === "both").map((mode) => ({ fault, mode }));
  }).filter(({ fault }) => options.fault?.includes(fault.name) ?? sample.includes(fault));
}

function testRules(): void {
  const output = findRuleTestFailures(alertTests(rules));
  if (output !== undefined) failures.push(`some alerts did not fire on their sample data:\n${output}`);
  else log("each alert fires on its sample data");
}

async function tryQueries(): Promise<void> {
  await using network = await ObservedNetwork.start(join(directory, "net"));
  const config = join(directory, "prometheus.yaml");
  writeFileSync(config, toYaml(scrapeConfig({ jobs: network.jobs, rules, intervalSeconds: 1 })));
  const [port] = await freePorts(1);
  const address = `127.0.0.1:${port}`;
  const prometheus = spawn(
    "prometheus",
    [
      `--config.file=${config}`,
      `--storage.tsdb.path=${join(directory, "data")}`,
      `--web.listen-address=${address}`,
    ],
    { stdio: "ignore" },
  );
  const ended = once(prometheus, "exit");
  try {
    for (let round = 1; round <= 12; round++) {
      await network.work();
      await sleep(1_000);
    }
    const runQuery = async (query: string): Promise<unknown[]> => {
      const url = `http://${address}/api/v1/query?${new URLSearchParams({ query })}`;
      const response = await (await fetch(url)).json();
      if (response.status !== "success") throw new Error(`${query}: ${response.error}`);
      return response.data.result;
    };
    const down = await runQuery("up == 0");
    if (down.length > 0) failures.push(`unreachable servers: ${JSON.stringify(down)}`);
    const queries = DASHBOARDS.flatMap((dashboard) => queriesOf(dashboard, "10s"));
    for (const { title, query, isQuietWhenWell } of queries) {
      const found = await runQuery(query);
      if (found.length === 0 && !isQuietWhenWell) failures.push(`${title}: ${query} returned no data`);
    }
    log(`ran ${queries.length} dashboard queries`);
    for (const { name, when } of ALERTS.flatMap(({ alerts }) => alerts)) {
      const found = await runQuery(when);
      if (found.length > 0 && name !== EXPECTED_ALERT)
        failures.push(`${name} is firing on a healthy network: ${JSON.stringify(found)}`);
    }
  } finally {
    prometheus.kill("SIGTERM");
    await ended;
  }
}
