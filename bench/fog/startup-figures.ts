import { join } from "node:path";
import { sleep } from "@mobilecoin-ts/service";
import { median } from "../../test/testkit/runs/median.ts";
import type { Figure } from "./figure.ts";
import { readCpuTimes, readServerMemory } from "./process-usage.ts";
import { connectKeyImages, connectView, repeatQuery } from "./startup-client.ts";
import { prepareLedger, spendAt } from "./startup-ledger.ts";
import { prepareDatabase } from "./startup-records.ts";
import { type ServerKind, startServer } from "./startup-server.ts";

/** The number of keys per query. About half of them are in the map. */
const KEYS = 100;

export interface StartupOptions {
  readonly kind: ServerKind;
  /** The number of records or key images, which is also the map's capacity. */
  readonly records: number;
  /** The duration of the query measurement. */
  readonly seconds: number;
}

/**
 * Runs the command of a Fog view or Fog ledger server, and measures its startup time, its peak memory and the time per key
 * of attested queries. Runs only on Linux. The generated data is cached in .state/bench/fog.
 */
export async function startupFigures(prefix: string, options: StartupOptions): Promise<Figure[]> {
  const { kind, records, seconds } = options;
  const cacheDirectory = join(process.cwd(), ".state/bench/fog");
  await using stack = new AsyncDisposableStack();
  const source =
    kind === "view"
      ? `--database-url=${await prepareDatabase(cacheDirectory, records, stack)}`
      : `--ledger-db=${await prepareLedger(cacheDirectory, records)}`;
  const server = stack.use(await startServer(kind, [source, `--omap-capacity=${records}`]));
  const startup = readCpuTimes(server.pid);
  // A key image store can be ready up to 100 blocks early.
  await sleep(1000);

  const query = await (kind === "view"
    ? connectView(server, records)
    : connectKeyImages(server, records, spendAt));
  await query([0, records - 1, records]);
  const queryRandomKeys = () => repeatQuery(query, { size: KEYS, limit: 2 * records, seconds });
  // The first run lets V8 optimize the code.
  await queryRandomKeys();
  const before = readCpuTimes(server.pid);
  const times = await queryRandomKeys();
  const after = readCpuTimes(server.pid);
  const keys = times.length * KEYS;
  const memory = Math.max(server.peakMemory, readServerMemory(server.pid));
  return [
    { name: "ready", value: server.readySeconds, unit: "s" },
    { name: "cpu", value: (startup.host + startup.enclave) / records, unit: "µs/record" },
    { name: "memory", value: memory / 1e6, unit: "MB" },
    { name: "query", value: (1000 * median(times)) / KEYS, unit: "µs/key" },
    { name: "query-cpu", value: (after.enclave - before.enclave) / keys, unit: "µs/key" },
    { name: "query-host-cpu", value: (after.host - before.host) / keys, unit: "µs/key" },
  ].map((figure) => ({ ...figure, name: prefix + figure.name }));
}
