/**
 * Compares `fog run` with separate servers. They run one after the other, on the same devnet and PostgreSQL server.
 *
 * Both run from the installed package with simulated enclaves. The seven separate servers include a backup ingest
 * server, which `fog run` has only on a second host, and have the default `--user-capacity`. `memory` is the
 * proportional set size (PSS) after 30 idle seconds, and `idle-cpu` covers the last 15 of them. Both include enclaves
 * and exclude PostgreSQL.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createClient } from "@connectrpc/connect";
import { grpcTransport, sleep } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus } from "@mobilecoin-ts/wire/gen/health_pb";
import pg from "pg";
import { freePorts } from "../../packages/node/service/src/run/free-ports.ts";
import type { SiteSettings } from "../../packages/operations/src/fog-host/config/site-settings.ts";
import {
  listProcessTree,
  readProportionalMemory,
  readThreadTimes,
  sum,
} from "../../test/testkit/runs/process-tree.ts";
import type { Figure } from "./figure.ts";
import { initHost } from "./host-setup.ts";
import { launch, run, serve } from "./server-commands.ts";

/** The capacity that `fog run` chooses for a new devnet. */
const CAPACITY = 65_536;
const POLL_INTERVAL_MS = 50;
const ADMIN_OPTION = "--admin-listen-uri insecure-mca://127.0.0.1:0/";
const UNITS = [
  ["ready", "s"],
  ["memory", "MB"],
  ["idle-cpu", "ms/s"],
  ["processes", "processes"],
] as const;

/** Returns the measurements of `fog run`, with those of the separate servers as their baselines. */
export async function hostFigures(idleSeconds: number): Promise<Figure[]> {
  await using resources = new AsyncDisposableStack();
  // `init` also bundles the enclaves, so neither start includes that.
  const { site, databaseUrl } = await initHost(resources, { useTls: false });
  const env = await prepareSeparateServers(site, databaseUrl);

  const host = await measure(idleSeconds, (servers) => serve(servers, "fog run --dir fog"));
  const separate = await measure(idleSeconds, (servers) => startSeparateServers(servers, env));
  return UNITS.map(([name, unit]) => ({
    name: `host.${name}`,
    value: host[name],
    baseline: separate[name],
    unit,
  }));
}

/** Measures the processes that `start` creates, including their descendants, and then stops them. */
async function measure(idleSeconds: number, start: (servers: AsyncDisposableStack) => Promise<void>) {
  await using servers = new AsyncDisposableStack();
  const others = new Set(listProcessTree(process.pid));
  const startedAt = performance.now();
  await start(servers);
  const ready = (performance.now() - startedAt) / 1000;

  // V8 collects the garbage from startup once a process is idle.
  await sleep(1000 * idleSeconds);
  const pids = listProcessTree(process.pid).filter((pid) => !others.has(pid));
  const readCpu = () =>
    sum(
      readThreadTimes(process.pid)
        .filter(({ pid }) => pids.includes(pid))
        .map(({ cpuMs }) => cpuMs),
    );
  const before = readCpu();
  await sleep(1000 * idleSeconds);
  return {
    ready,
    "idle-cpu": (readCpu() - before) / idleSeconds,
    memory: readProportionalMemory(pids) / 1e6,
    processes: pids.length,
  };
}

/** Creates the separate servers' database and files, and returns the options that they share. */
async function prepareSeparateServers(
  { chain, files }: SiteSettings,
  url: string,
): Promise<NodeJS.ProcessEnv> {
  const client = new pg.Client(url);
  await client.connect();
  await client.query("CREATE DATABASE separate").finally(() => client.end());

  const archive = join(process.cwd(), "devnet/nodes/node0/archive");
  writeFileSync("watcher.toml", `[[sources]]\ntx_source_url = "${archive}"\n`);
  const env = {
    ...process.env,
    DATABASE_URL: url.replace("/postgres?", "/separate?"),
    MC_CHAIN_ID: chain.id,
    MC_PEER: chain.peers.join(),
    MC_TX_SOURCE_URL: archive,
    MC_LEDGER_DB: "ledger",
    MC_WATCHER_DB: "watcher",
    MC_POLL_INTERVAL: "1",
    MC_DEVELOPMENT_ROOT: files.attestation,
    MC_SIGNING_CHAIN: files.reportChain,
    MC_SIGNING_KEY: files.reportKey,
    MC_SEAL_FOLDER: "seal",
    MC_OMAP_CAPACITY: `${CAPACITY}`,
    MC_PUBKEY_EXPIRY_WINDOW: "100",
  };
  await run("fog-sql-recovery-db-migrations", env);
  return env;
}

/** Starts the seven servers, concurrently where possible, and waits until ingest is active and wallets can sync. */
async function startSeparateServers(servers: AsyncDisposableStack, env: NodeJS.ProcessEnv): Promise<void> {
  const [view, ledger, active, backup, activePeer, backupPeer] = await freePorts(6);
  const start = (line: string) => serve(servers, `${line} ${ADMIN_OPTION}`, env);
  const startIngest = (client: number | undefined, peer: number | undefined) =>
    start(
      `fog-ingest-server --automatic-failover --state-file ${peer}.state --local-node-id localhost:${peer}
        --peers insecure-igp://localhost:${activePeer}/,insecure-igp://localhost:${backupPeer}/
        --peer-listen-uri insecure-igp://127.0.0.1:${peer}/ --client-listen-uri insecure-fog-ingest://127.0.0.1:${client}/`,
    );
  const startStore = async (line: string, kind: "fogView" | "fogLedger", address: string) => {
    const uri = ServiceUri.fromResponderId(kind, address, false);
    await start(`${line} --client-responder-id ${address} --client-listen-uri ${uri}`);
    using transport = grpcTransport(uri, {});
    const health = createClient(Health, transport);
    while ((await health.check({})).status !== HealthCheckResponse_ServingStatus.SERVING)
      await sleep(POLL_INTERVAL_MS);
  };

  await run("ledger-sync --once", env);
  // The ledger sync prints nothing when it has started, and no server waits for it.
  launch(servers, `ledger-sync ${ADMIN_OPTION}`, env);
  await start(
    "watcher serve --sources-path watcher.toml --client-listen-uri insecure-watcher://127.0.0.1:0/",
  );
  await Promise.all([
    Promise.all([startIngest(active, activePeer), startIngest(backup, backupPeer)]).then(() =>
      run(`fog-ingest-client --uri insecure-fog-ingest://localhost:${active}/ activate`, env),
    ),
    start("fog-report-server --client-listen-uri insecure-fog://127.0.0.1:0/"),
    startStore("fog-view", "fogView", `127.0.0.1:${view}`),
    startStore(`fog-ledger --oblivious-outputs ${CAPACITY}`, "fogLedger", `127.0.0.1:${ledger}`),
  ]);
}
