import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { nodeProcesses } from "./node-processes.ts";

/** A V8 profile of a thread, as the inspector gives it. */
export interface Profile {
  readonly nodes: readonly {
    readonly id: number;
    readonly callFrame: { readonly functionName: string; readonly url: string };
    readonly children?: readonly number[];
  }[];
  readonly samples: readonly number[];
  /** Microseconds before each sample. */
  readonly timeDeltas: readonly number[];
}

/**
 * What a function's time counts as, and that of what it calls, unless that is found here itself. A function of the
 * enclave, which is one file, is known by its name.
 */
export type Parts = readonly (readonly [part: string, functions: RegExp])[];

const PARTS: Parts = [
  ["garbage collection", /^\(garbage collector\)/],
  ["validation", /^validateTransactions /],
  ["hashing of transactions", /^(txHash|feeOutputs) /],
  ["decoding of transactions", /^(receiveTx|receiveTxList) /],
  ["forming of blocks", /^formBlock /],
  ["ledger", /\/(ledger\/src\/store|lmdb)\//],
  ["consensus", /\/(scp\/src|consensus\/src\/(messages|document|node\/worker))/],
  ["enclave calls", /^(answerCall|postMessage) |\/enclave\/src\/host\//],
  ["RPC", /\/(@connectrpc|@bufbuild)\/|\/service\/src\/|node:(internal\/)?(http2|net|stream|streams)/],
];

/** Not work of a node: waiting, and being profiled. */
const NOT_COUNTED = /^\(idle\)|node:inspector/;

/** How long nodes may take to begin or to write down, milliseconds. */
const PATIENCE_MS = 120_000;

/**
 * Profiles all nodes while `work` is under way.
 *
 * @param folder that of their `nodeEnvironment`
 * @returns shares of the time in which they were not idle, by part, the largest first
 */
export async function profileNodes(
  folder: string,
  work: () => Promise<unknown>,
): Promise<ReadonlyMap<string, number>> {
  const spent = new Map<string, number>();
  for (const profile of (await nodeProfiles(folder, work)).flat()) addTimes(profile, PARTS, spent);
  const total = [...spent.values()].reduce((sum, time) => sum + time, 0);
  return new Map([...spent].sort(([, a], [, b]) => b - a).map(([part, time]) => [part, time / total]));
}

/** Profiles of all threads of each node while `work` is under way: the main one first. */
export async function nodeProfiles(
  folder: string,
  work: () => Promise<unknown>,
): Promise<readonly (readonly Profile[])[]> {
  const pids = nodeProcesses(folder);
  const signal = async (kind: string): Promise<string[]> => {
    for (const pid of pids) process.kill(pid, "SIGUSR2");
    const files = pids.map((pid) => join(folder, `${pid}.${kind}`));
    const deadline = performance.now() + PATIENCE_MS;
    while (!files.every((file) => existsSync(file))) {
      if (performance.now() > deadline) throw new Error("a node did not answer the profiler");
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    return files;
  };
  const begun = await signal("running");
  await work();
  const written = await signal("profiles");
  const profiles = written.map((file): Profile[] => JSON.parse(readFileSync(file, "utf8")));
  for (const file of [...begun, ...written]) rmSync(file);
  return profiles;
}

/** Adds up, by part, the microseconds in which a thread was not idle. */
export function addTimes(
  { nodes, samples, timeDeltas }: Profile,
  partsOfFunctions: Parts,
  spent: Map<string, number>,
): void {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parts = new Map<number, string | undefined>();
  const visit = (id: number, caller: string): void => {
    const node = byId.get(id)!;
    const { functionName, url } = node.callFrame;
    const name = `${functionName} ${url}`;
    const part = partsOfFunctions.find(([, functions]) => functions.test(name))?.[0] ?? caller;
    parts.set(id, NOT_COUNTED.test(name) ? undefined : part);
    for (const child of node.children ?? []) visit(child, part);
  };
  visit(nodes[0]!.id, "other");
  for (const [i, id] of samples.entries()) {
    const part = parts.get(id);
    if (part !== undefined) spent.set(part, (spent.get(part) ?? 0) + Math.max(0, timeDeltas[i]!));
  }
}
