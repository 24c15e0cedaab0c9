import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Devnet, NetworkAccess, type NetworkPlan, type NodePlan } from "@mobilecoin-ts/devnet";
import { payUnderLoad, RUN_PAYMENTS, warmUp } from "./network-run.ts";
import { privateMemory } from "./node-processes.ts";
import { prepareLedger } from "./prepare-ledger.ts";
import type { PreparedLedger } from "./prepared-ledger.ts";
import { validatorCommand } from "./validator-command.ts";

const MAIN = fileURLToPath(new URL("../../apps/cli/src/main.ts", import.meta.url));

/** The unit of the CPU times in `/proc/PID/stat`, in milliseconds. */
const TICK_MS = 10;

export interface MemoryRun {
  /** The highest private memory usage of any node and its enclave after the load, in bytes. */
  readonly memory: number;
  readonly cpuMsPerPaymentAndNode: number;
  readonly perSecond: number;
}

export interface ComparedMemory {
  readonly nodes: number;
  /** The results with the node's own memory settings. */
  readonly tuned: MemoryRun;
  /** The results with `MC_TUNE_MEMORY=0`. */
  readonly untuned: MemoryRun;
}

/** Loads a network of `mobilecoin consensus-node` processes without their memory settings, and then with them. Linux only. */
export async function compareMemory(nodes: number, log: (line: string) => void): Promise<ComparedMemory> {
  const ledger = await prepareLedger(RUN_PAYMENTS, log);
  log(`${nodes} nodes: without the memory settings`);
  const untuned = await measure(nodes, ledger, "0");
  log(`${nodes} nodes: with the memory settings`);
  return { nodes, untuned, tuned: await measure(nodes, ledger, "1") };
}

async function measure(nodes: number, prepared: PreparedLedger, tuning: "0" | "1"): Promise<MemoryRun> {
  await using directory = await mkdtempDisposable(join(tmpdir(), "memory-bench-"));
  const topology = nodes === 1 ? "single" : `dense${nodes}`;
  prepared.giveTo(directory.path, topology);
  // The devnet only writes the configuration files.
  const devnet = await Devnet.start(directory.path, { topology, anyPorts: true });
  const { plan } = devnet;
  await devnet.close();
  await using running = new AsyncDisposableStack();
  const pids: number[] = [];
  for (const node of plan.nodes) pids.push(await startNode(plan, node, tuning, running));
  await using ledger = await NetworkAccess.open(plan);
  const status = async () => pids.map((pid) => ({ cpuMs: totalOf(pid, cpuMsOf) }));
  const network = { devnet: { plan, ledger, store: ledger.store, status } };
  const payments = prepared.payments();
  await warmUp(network, payments);
  const load = await payUnderLoad(network, payments);
  return {
    memory: Math.max(...pids.map((pid) => totalOf(pid, privateMemory))),
    cpuMsPerPaymentAndNode: load.cpuMs / load.payments / nodes,
    perSecond: load.perSecond,
  };
}

/** Starts a node, which stops when `running` is disposed, and returns its process id once it is listening. */
async function startNode(
  plan: NetworkPlan,
  node: NodePlan,
  tuning: string,
  running: AsyncDisposableStack,
): Promise<number> {
  const child = spawn(process.execPath, [MAIN, ...validatorCommand(plan, node), "--log", "error"], {
    env: { ...process.env, MC_TUNE_MEMORY: tuning },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  running.defer(async () => {
    child.kill();
    await exited;
  });
  await Promise.race([once(child.stdout, "data"), exited]);
  if (child.pid === undefined || child.exitCode !== null) throw new Error(`${node.name} did not start`);
  return child.pid;
}

/** Adds up a measurement for a node's process and its enclave's process. */
function totalOf(pid: number, read: (pid: number) => number | undefined): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
  return [pid, ...children.map(Number)].reduce((sum, member) => sum + (read(member) ?? 0), 0);
}

function cpuMsOf(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  // The user and system times are fields 14 and 15. Field 2 is the name, which may contain spaces.
  const [user, system] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ")
    .slice(11, 13);
  return (Number(user) + Number(system)) * TICK_MS;
}
