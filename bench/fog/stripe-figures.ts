import { join } from "node:path";
import { viewProgram } from "@mobilecoin-ts/fog-view";
import type { Figure } from "./figure.ts";
import { readCpuTimes, readServerMemory } from "./process-usage.ts";
import { connectView } from "./startup-client.ts";
import { prepareDatabase } from "./startup-records.ts";
import { startServer } from "./startup-server.ts";
import { BUSY_WALLETS, peakRate, SMALL_QUERY_KEYS, timeSingleQuery } from "./throughput-figures.ts";

const KEYS = 100;
/** The capacity relative to the records, as `fog run` plans it for 10 million with the minimum headroom. */
const CAPACITY_FACTOR = 1.1;

/**
 * Measures Fog view's start and its queries with two partitions, with one partition as the baseline. With 10 million
 * records, a single partition has two stripes. Runs only on Linux.
 */
export async function stripeFigures(records: number, seconds: number): Promise<Figure[]> {
  await using resources = new AsyncDisposableStack();
  const url = await prepareDatabase(join(process.cwd(), ".state/bench/fog"), records, resources);
  const { mrEnclave } = await viewProgram.identity();
  const flags = [`--database-url=${url}`, `--omap-capacity=${Math.round(CAPACITY_FACTOR * records)}`];

  const measure = async (partitions: number): Promise<Figure[]> => {
    await using server = await startServer("view", [...flags, `--partitions=${partitions}`]);
    const start = readCpuTimes(server.pid);
    const query = await connectView(server, records);
    await query([0, records - 1, records]);

    const address = { pid: server.pid, responderId: server.responderId, mrEnclave, rootDer: server.root.der };
    const { rate, cpuPerQuery } = await peakRate(address, seconds, KEYS, BUSY_WALLETS);
    return [
      { name: "ready", value: server.readySeconds, unit: "s" },
      { name: "cpu", value: (start.host + start.enclave) / 1e6, unit: "s" },
      { name: "enclave-main-thread-cpu", value: start.mainThread / 1e6, unit: "s" },
      { name: "memory", value: Math.max(server.peakMemory, readServerMemory(server.pid)) / 1e6, unit: "MB" },
      { name: "rate", value: rate, unit: "queries/s" },
      { name: "query-cpu", value: (cpuPerQuery.host + cpuPerQuery.enclave) / KEYS, unit: "µs/key" },
      { name: "query-main-thread-cpu", value: cpuPerQuery.mainThread / KEYS, unit: "µs/key" },
      { name: "single-query", value: await timeSingleQuery(address, SMALL_QUERY_KEYS), unit: "ms" },
    ];
  };
  const baselines = await measure(1);
  const figures = await measure(2);
  return figures.map((figure, i) => ({
    ...figure,
    name: `stripes.${figure.name}`,
    baseline: baselines[i]!.value,
  }));
}
