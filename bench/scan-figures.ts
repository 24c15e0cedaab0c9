/**
 * The cost of scanning a ledger with a non-Fog wallet, relative to bare checks of the same outputs.
 *
 * Bare checks use the same number of threads, and only run `scanTxOuts` on outputs in memory. CPU time covers all
 * threads, including the reader and their startup. A scan can be faster than bare checks, because the wallet rules out
 * other accounts' outputs by their amounts before it computes their subaddress.
 */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { AccountKey } from "@mobilecoin-ts/account";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { memoryStore, type NetworkState, openWallet, type ProposeOutcome } from "@mobilecoin-ts/sdk";
import { nodeThreads, StoreAccess } from "@mobilecoin-ts/sdk/files";
import { growLedger } from "../test/testkit/ledger/synthetic-ledger.ts";

export interface ScanFigure {
  readonly name: string;
  readonly outputsPerSecond: number;
  /** The elapsed time and CPU time, relative to bare checks on the same number of threads. */
  readonly time: number;
  readonly processorTime: number;
}

const OUTPUTS_PER_BLOCK = 10;
const THREADS = [1, 2];
const ROUNDS = 2;

/** A read-only ledger on disk. */
class BenchLedger extends StoreAccess {
  readonly store: LedgerStore;
  override readonly scanThreads;

  constructor(store: LedgerStore, threads: number) {
    super();
    this.store = store;
    this.scanThreads = nodeThreads(threads);
  }

  async networkState(): Promise<NetworkState> {
    return { ...(await this.heights()), blockVersion: 4, minimumFees: new Map() };
  }

  async propose(): Promise<ProposeOutcome> {
    throw new Error("the benchmark ledger does not accept transactions");
  }
}

/** Measures scanning at each ledger size. `sizes` lists output counts in ascending order. */
export async function scanFigures(sizes: readonly number[]): Promise<ScanFigure[]> {
  const directory = mkdtempSync(join(tmpdir(), "bench-scan-"));
  try {
    const measurements: ScanFigure[] = [];
    for (const size of sizes) {
      const shape = { outputsPerBlock: OUTPUTS_PER_BLOCK, scannableOutputs: size, secondsPerBlock: 1n };
      await growLedger(directory, size, (line) => process.stderr.write(`${line}\n`), shape);
      await using store = LedgerStore.open(directory);
      for (const threads of THREADS) measurements.push(await measureScan(store, size, threads));
    }
    return measurements;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

async function measureScan(store: LedgerStore, size: number, threads: number): Promise<ScanFigure> {
  const name = `scan.${size}.threads.${threads}`;
  process.stderr.write(`${name} ...\n`);
  let scan = NEVER;
  let bare = NEVER;
  for (let round = 0; round < ROUNDS; round++) {
    bare = leastOf(bare, await bareChecks(size / threads, threads));
    await using wallet = await openWallet({
      store: memoryStore(),
      account: AccountKey.random(),
      network: new BenchLedger(store, threads),
    });
    const start = performance.now();
    const before = process.cpuUsage();
    await wallet.sync();
    const { user, system } = process.cpuUsage(before);
    scan = leastOf(scan, { time: performance.now() - start, processorTime: (user + system) / 1000 });
  }
  return {
    name,
    outputsPerSecond: Math.round((1000 * size) / scan.time),
    time: Number((scan.time / bare.time).toFixed(2)),
    processorTime: Number((scan.processorTime / bare.processorTime).toFixed(2)),
  };
}

/** A measured cost, in milliseconds. */
interface Cost {
  readonly time: number;
  /** The total CPU time of all threads. */
  readonly processorTime: number;
}

const NEVER: Cost = { time: Number.POSITIVE_INFINITY, processorTime: Number.POSITIVE_INFINITY };

function leastOf(a: Cost, b: Cost): Cost {
  return { time: Math.min(a.time, b.time), processorTime: Math.min(a.processorTime, b.processorTime) };
}

/** Measures `threads` concurrent threads that each check `count` outputs. */
async function bareChecks(count: number, threads: number): Promise<Cost> {
  const workers = Array.from(
    { length: threads },
    () => new Worker(new URL("./bare-checks.ts", import.meta.url)),
  );
  const next = async (worker: Worker): Promise<Cost> => (await once(worker, "message"))[0];
  await Promise.all(workers.map(next));
  const costs = workers.map(next);
  for (const worker of workers) worker.postMessage(count);
  const all = await Promise.all(costs);
  await Promise.all(workers.map((worker) => worker.terminate()));
  return {
    time: Math.max(...all.map(({ time }) => time)),
    processorTime: all.reduce((sum, { processorTime }) => sum + processorTime, 0),
  };
}
