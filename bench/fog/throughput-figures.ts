import { spawn } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { readPrivateMemory } from "../../test/testkit/runs/process-tree.ts";
import type { Figure } from "./figure.ts";
import { openSessions } from "./load-generator.ts";
import { listEnclaves, readCpuTimes } from "./process-usage.ts";
import type { ServerAddress } from "./throughput-server.ts";

const SERVER = fileURLToPath(new URL("./throughput-server.ts", import.meta.url));

/** The number of wallets that query concurrently when peak throughput is measured. */
const WALLETS = 16;
const WARM_UP_SECONDS = 2;
const PEAK_TIMEOUT_MS = 60_000;

/** A number of wallets that keeps a partitioned map's batches full. */
export const BUSY_WALLETS = 96;

/** The number of search keys in an idle phone's query. */
export const SMALL_QUERY_KEYS = 10;
const SINGLE_QUERIES = 200;

/** The share of a map's capacity that is filled. */
const LOAD = 0.75;

/** A share that loads quickly but still causes a bulk load, after which memory and lookup time follow the capacity. */
const SPARSE_LOAD = 0.07;

const OVERLOAD_FACTOR = 5;
/** The time after which a wallet gives up during the overload. */
const OVERLOAD_TIMEOUT_MS = 2_000;

/** An upper bound on the lookups per second of two cores, which determines how many queries are built. */
const MAX_LOOKUPS_PER_SECOND = 300_000;

/** A number of lookups that exceeds the capacity of the server's queue. */
const OVERFLOWING_LOOKUPS = 30_000;

type RunningServer = ServerAddress & { readonly pid: number };

interface Deployment {
  /** The cores that the servers may use, in the syntax of `taskset`. */
  readonly cores: string;
  readonly partitions?: number;
  readonly capacity?: number;
  /** The number of stores behind a router. By default, one process is both router and store. */
  readonly replicas?: number;
}

/**
 * Compares Fog view with one, two and four partitions: its throughput, memory and CPU time under load, and the response
 * time of a single query. The load generator runs in this process, so on a machine with two cores it competes with the
 * server. Its CPU time is therefore reported too. Requires Linux, for `taskset` and `/proc`.
 *
 * @param seconds The duration of each measurement under load.
 * @param keys The number of search keys per query.
 */
export async function partitionFigures(capacity: number, seconds: number, keys: number): Promise<Figure[]> {
  const figures: Figure[] = [];
  const report = (name: string, value: number, unit: string) =>
    figures.push({ name: `throughput.partitions.${name}`, value, unit });
  const measure = async (partitions: number, cores: string) => {
    const records = Math.ceil(capacity * SPARSE_LOAD);
    await using server = await startDeployment(records, { cores, partitions, capacity });
    const { rate, generatorLoad, cpuPerQuery } = await peakRate(server, seconds, keys, BUSY_WALLETS);
    const memory = readPrivateMemory(listEnclaves(server.pid));
    const [small, large] = [
      await timeSingleQuery(server, SMALL_QUERY_KEYS),
      await timeSingleQuery(server, keys),
    ];
    report(`${partitions}.rate`, rate, "queries/s");
    report(`${partitions}.generator-cpu`, 100 * generatorLoad, "% of a core");
    report(`${partitions}.enclave-memory`, memory / 1e6, "MB");
    report(`${partitions}.host-cpu`, cpuPerQuery.host / keys, "µs per key");
    report(`${partitions}.enclave-cpu`, cpuPerQuery.enclave / keys, "µs per key");
    report(`${partitions}.enclave-main-thread-cpu`, cpuPerQuery.mainThread / keys, "µs per key");
    report(`${partitions}.single-query.${SMALL_QUERY_KEYS}`, small, "ms");
    report(`${partitions}.single-query.${keys}`, large, "ms");
    return {
      rate,
      memory,
      cpu: cpuPerQuery.enclave,
      totalCpu: cpuPerQuery.enclave + cpuPerQuery.host,
      small,
      large,
    };
  };
  const [one, two, four] = [await measure(1, "0"), await measure(2, "0,1"), await measure(4, "0,1")];
  report("second-core", two.rate / one.rate, "x (target: at least 1.6)");
  // The load generator takes CPU time from the server on two cores, but not from the server on one.
  report("second-core-by-cpu-time", (2 * one.totalCpu) / two.totalCpu, "x (estimate for two whole cores)");
  report("second-core-memory", two.memory / one.memory, "x (target: at most 1.2)");
  report("four-partitions-cpu", four.cpu / one.cpu, "x (target: at most 1.5)");
  report("single-query", Math.max(two.small / one.small, two.large / one.large), "x (target: at most 1.5)");
  return figures;
}

/** Measures how the throughput of a Fog view router grows with a second replica. */
export async function replicaFigures(records: number, seconds: number, keys: number): Promise<Figure[]> {
  const figures: Figure[] = [];
  const report = (name: string, value: number, unit: string) =>
    figures.push({ name: `throughput.replicas.${name}`, value, unit });
  const measure = async (replicas: number): Promise<number> => {
    await using server = await startDeployment(records, { cores: "0,1", replicas });
    const { rate, generatorLoad } = await peakRate(server, seconds, keys);
    report(`${replicas}.rate`, rate, "queries/s");
    report(`${replicas}.generator-cpu`, 100 * generatorLoad, "% of a core");
    return rate;
  };
  const [one, two] = [await measure(1), await measure(2)];
  report("second-replica", two / one, "x");
  return figures;
}

/** Measures the share of Fog view's peak throughput that is served in time when five times as much is offered. */
export async function overloadFigures(records: number, seconds: number, keys: number): Promise<Figure[]> {
  await using server = await startDeployment(records, { cores: "0,1" });
  const { rate: peak } = await peakRate(server, seconds, keys);
  const { offered, served, generatorLoad } = await overloadRates(
    server,
    seconds,
    keys,
    OVERLOAD_FACTOR * peak,
  );
  return [
    { name: `overload.${keys}.offered`, value: offered / peak, unit: "x peak" },
    { name: `overload.${keys}.served`, value: (100 * served) / peak, unit: "% of peak" },
    { name: `overload.${keys}.generator-cpu`, value: 100 * generatorLoad, unit: "% of a core" },
  ];
}

async function startDeployment(
  records: number,
  { cores, partitions = 1, capacity = Math.ceil(records / LOAD), replicas = 0 }: Deployment,
): Promise<RunningServer & AsyncDisposable> {
  process.stderr.write(
    `starting Fog view on cores ${cores}: ${partitions} partition(s), ${replicas} replica(s)\n`,
  );
  const command = [
    process.execPath,
    ...process.execArgv,
    SERVER,
    ...[records, capacity, partitions, replicas].map(String),
  ];
  const child = spawn("taskset", ["--cpu-list", cores, ...command], {
    stdio: ["ignore", "ignore", "inherit", "ipc"],
    serialization: "advanced",
  });
  const exited = new Promise<number | null>((resolve) => child.once("exit", resolve));
  const address = await new Promise<ServerAddress>((resolve, reject) => {
    child.once("message", resolve).once("error", reject);
    void exited.then((code) => reject(new Error(`the server exited with code ${code} before it was ready`)));
  });
  return {
    ...address,
    pid: child.pid!,
    async [Symbol.asyncDispose]() {
      if (child.connected) child.disconnect();
      await exited;
    },
  };
}

/** Returns the number of queries to build for each session. */
function queriesPerSession(sessions: number, seconds: number, keys: number): number {
  return Math.ceil((MAX_LOOKUPS_PER_SECOND * seconds) / (keys + 10) / sessions) + 10;
}

/** Measures the queries per second when each wallet sends its next query as soon as it has a response. */
export async function peakRate(server: RunningServer, seconds: number, keys: number, sessions = WALLETS) {
  const queries = queriesPerSession(sessions, WARM_UP_SECONDS + seconds, keys);
  using open = await openSessions(server, { sessions, queries, keys });
  const run = async (duration: number) => {
    const [start, cpuBefore] = [performance.now(), process.cpuUsage()];
    const before = readCpuTimes(server.pid);
    let served = 0;
    await Promise.all(
      open.sessions.map(async (session) => {
        while (performance.now() < start + duration * 1000) {
          if ((await session.query(PEAK_TIMEOUT_MS)) === "served") served += 1;
        }
      }),
    );
    const elapsed = (performance.now() - start) / 1000;
    const { user, system } = process.cpuUsage(cpuBefore);
    const after = readCpuTimes(server.pid);
    const cpuPerQuery = {
      host: (after.host - before.host) / served,
      enclave: (after.enclave - before.enclave) / served,
      mainThread: (after.mainThread - before.mainThread) / served,
    };
    return { rate: served / elapsed, cpuPerQuery, generatorLoad: (user + system) / 1e6 / elapsed };
  };
  await run(WARM_UP_SECONDS);
  return await run(seconds);
}

/** Returns the median response time of an otherwise idle server, in milliseconds. */
export async function timeSingleQuery(server: ServerAddress, keys: number): Promise<number> {
  using open = await openSessions(server, { sessions: 1, queries: SINGLE_QUERIES, keys });
  const times: number[] = [];
  while (times.length < SINGLE_QUERIES) {
    const start = performance.now();
    const outcome = await open.sessions[0]!.query(PEAK_TIMEOUT_MS);
    if (outcome !== "served") throw new Error(`expected an idle server to serve a query, got ${outcome}`);
    times.push(performance.now() - start);
  }
  return times.sort((a, b) => a - b)[SINGLE_QUERIES / 2]!;
}

/** Sends queries at a fixed rate, and measures the rates at which they are sent and are served before their timeout. */
async function overloadRates(server: ServerAddress, seconds: number, keys: number, rate: number) {
  const sessions = Math.ceil(OVERFLOWING_LOOKUPS / keys) + WALLETS;
  const queries = queriesPerSession(sessions, WARM_UP_SECONDS + seconds, keys);
  using open = await openSessions(server, { sessions, queries, keys });
  const idle = [...open.sessions];
  const pending: Promise<void>[] = [];
  const [start, cpuBefore] = [performance.now(), process.cpuUsage()];
  const [from, until] = [start + WARM_UP_SECONDS * 1000, start + (WARM_UP_SECONDS + seconds) * 1000];
  const isMeasuring = () => performance.now() >= from && performance.now() < until;
  let [offered, served] = [0, 0];
  for (let due = start; performance.now() < until; await sleep(2)) {
    for (const now = performance.now(); due <= now; due += 1000 / rate) {
      const session = idle.shift();
      if (session === undefined) continue;
      if (isMeasuring()) offered += 1;
      const query = session.query(OVERLOAD_TIMEOUT_MS).then((outcome) => {
        if (outcome === "served" && isMeasuring()) served += 1;
        if (outcome !== "timedOut") idle.push(session);
      });
      // A failure is reported when all queries are awaited below.
      query.catch(() => undefined);
      pending.push(query);
    }
  }
  const { user, system } = process.cpuUsage(cpuBefore);
  await Promise.all(pending);
  return {
    offered: offered / seconds,
    served: served / seconds,
    generatorLoad: (user + system) / 1000 / (until - start),
  };
}
