/**
 * Measures `fog run` as it starts on a complete ledger, and then the lookups of a payment. Runs only on Linux.
 *
 * The chain has 2.5 outputs and 1.7 key images per block. With 10 million outputs, it takes three minutes of CPU time
 * to generate, and 4.6 GB in `.state`. Each run creates a host with the default settings and an empty database, so view
 * has no records. The host plans its own capacities, so the results depend on the machine's memory. One client then
 * sends attested queries in sequence, and verifies every result and proof.
 *
 * | Result | Measurement |
 * |---|---|
 * | `cpu`, `ready` | The process tree's CPU time without PostgreSQL, and the elapsed time. The file cache is not cleared. |
 * | `load-average` | The machine's mean load average during the start, to which the host adds at most about two |
 * | `memory` | The process tree's peak private memory, sampled every 200 ms |
 * | `capacity`, `planned-memory` | The ledger's capacity and the memory in the plan that `fog run` prints |
 * | `rings`, `rings-cpu` | The median response time and the mean CPU time for 22 random ring members |
 * | `key-images`, `key-images-cpu` | Those times per key image, in queries of 100, of which half are spent |
 */
import { mkdirSync, mkdtempDisposableSync, symlinkSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { blockCodec } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { grpcTransport } from "@mobilecoin-ts/service";
import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { listSiteFiles } from "../../packages/operations/src/fog-host/config/site-files.ts";
import type { RunningCommand } from "../../test/testkit/cli/running-command.ts";
import { temporaryPostgres } from "../../test/testkit/postgres/temporary-postgres.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { listProcessTree, readCpuMs, readPrivateMemory, sum } from "../../test/testkit/runs/process-tree.ts";
import { serveChain } from "../ledger/first-sync/servers.ts";
import { initFogHost, parseFogPlan } from "../ledger/first-sync/tasks.ts";
import type { Figure } from "./figure.ts";
import { RestartChain } from "./restart-chain.ts";
import { launch } from "./server-commands.ts";
import { connectKeyImages, connectOutputs, type Query, repeatQuery } from "./startup-client.ts";

const SAMPLE_MS = 200;
/** The number of key images per query. About half of them are spent. */
const KEYS = 100;

/**
 * Returns the costs of a start with `outputCount` outputs, and of queries that run for `seconds` each. The generated
 * chain is cached in .state/bench/fog.
 */
export async function restartFigures(outputCount: number, seconds: number): Promise<Figure[]> {
  const chain = new RestartChain(outputCount);
  const data = await chain.prepare(join(process.cwd(), ".state/bench/fog"));
  await using resources = new AsyncDisposableStack();
  const { site, responderId, root, chainId, merkleRoot } = await prepareHost(resources, data);

  const host = launch(resources, `fog run --dir ${site}`, process.env);
  const pid = host.pid!;
  const start = await measureStart(host, pid);
  const { capacity, plannedBytes } = parseFogPlan(host.readLog());

  const uri = ServiceUri.fromResponderId("fogLedger", responderId, false);
  const server = { responderId, root, transport: resources.use(grpcTransport(uri, { chainId })) };
  const measureQueries = async (query: Query, size: number, limit: number) => {
    // The first run lets V8 optimize the code.
    await repeatQuery(query, { size, limit, seconds });
    const before = readCpuMs(pid);
    const times = await repeatQuery(query, { size, limit, seconds });
    return { ms: median(times), cpuMs: (readCpuMs(pid) - before) / times.length };
  };
  const queryOutputs = await connectOutputs(server, merkleRoot, (index) => chain.createOutput(index));
  await queryOutputs([0, outputCount - 1]);
  const rings = await measureQueries(queryOutputs, 2 * RING_SIZE, outputCount);
  const { keyImageCount } = chain;
  const queryKeyImages = await connectKeyImages(server, keyImageCount, (index) => chain.createSpend(index));
  await queryKeyImages([0, keyImageCount - 1, keyImageCount]);
  const keyImages = await measureQueries(queryKeyImages, KEYS, 2 * keyImageCount);

  const memory = Math.max(start.peakBytes, readPrivateMemory(listProcessTree(pid)));
  return [
    { name: "cpu", value: start.cpuMs / 1000, unit: "s" },
    { name: "ready", value: start.ms / 1000, unit: "s" },
    { name: "load-average", value: start.loadAverage, unit: "tasks" },
    { name: "memory", value: memory / 1e6, unit: "MB" },
    { name: "planned-memory", value: plannedBytes / 1e6, unit: "MB" },
    { name: "capacity", value: capacity, unit: "outputs" },
    { name: "rings", value: rings.ms, unit: "ms" },
    { name: "rings-cpu", value: rings.cpuMs, unit: "ms" },
    { name: "key-images", value: (1000 * keyImages.ms) / KEYS, unit: "µs/key" },
    { name: "key-images-cpu", value: (1000 * keyImages.cpuMs) / KEYS, unit: "µs/key" },
  ].map((figure) => ({ ...figure, name: `restart.${outputCount}.${figure.name}` }));
}

/** Creates a host whose ledger and block times are those in `data`, with PostgreSQL and nodes that serve the latest header. */
async function prepareHost(resources: AsyncDisposableStack, data: string) {
  await using ledger = LedgerStore.open(join(data, "ledger"), { readOnly: true });
  const end = Number(ledger.blockCount());
  const headers = [blockCodec.encode(ledger.latestBlock(), "wire")];
  const servers = resources.use(await serveChain({ first: end - 1, end, headers }));
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "fog-restart-"))).path;
  const { url } = resources.use(temporaryPostgres());

  // `init` also bundles the enclaves, so the start does not include that.
  const host = await initFogHost({ servers, directory }, url);
  const files = listSiteFiles(host.site);
  mkdirSync(dirname(files.ledger), { recursive: true });
  symlinkSync(join(data, "ledger"), files.ledger);
  symlinkSync(join(data, "watcher"), files.watcher);
  return { ...host, merkleRoot: ledger.rootElement().hash };
}

/** Waits until a host is ready, and returns what its process tree has used. */
async function measureStart(host: RunningCommand, pid: number) {
  const startedAt = performance.now();
  const loads: number[] = [];
  let peakBytes = 0;
  const sampler = setInterval(() => {
    peakBytes = Math.max(peakBytes, readPrivateMemory(listProcessTree(pid)));
    loads.push(loadavg()[0]!);
  }, SAMPLE_MS);
  await host.says(/Fog is ready/).finally(() => clearInterval(sampler));
  const ms = performance.now() - startedAt;
  return { ms, cpuMs: readCpuMs(pid), peakBytes, loadAverage: sum(loads) / loads.length };
}
