import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listProcessTree, sum } from "../../testkit/runs/process-tree.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import { BundledSources } from "./bundled-sources.ts";
import { temporaryDirectory } from "./cleanup.ts";
import type { NodeProgram } from "./node-programs.ts";
import type { RunningNode } from "./start-network.ts";

/** A thread's V8 CPU profile, as returned by the inspector. */
interface Profile {
  readonly nodes: readonly {
    readonly id: number;
    readonly callFrame: { readonly functionName: string; readonly url: string; readonly lineNumber: number };
    readonly children?: readonly number[];
  }[];
  readonly samples: readonly number[];
  /** The time since the previous sample, in microseconds. */
  readonly timeDeltas: readonly number[];
}

/**
 * Patterns that assign functions to categories. They match a function's name, a space and its module's path in the
 * installed package. A callee inherits its caller's category unless it matches a pattern itself. Enclave functions are
 * matched by name, because the enclave's bundle does not name its modules.
 */
export type Parts = readonly (readonly [part: string, functions: RegExp])[];

const PARTS: Parts = [
  ["garbage collection", /^\(garbage collector\)/],
  ["validation", /^validateTransactions /],
  ["hashing of transactions", /^(txHash|deriveFeeOutputs) /],
  ["decoding of transactions", /^(takeIn|decodeProposedTx) /],
  ["forming of blocks", /^formBlock /],
  ["ledger", /\/(ledger-store|lmdb)\//],
  ["consensus", /\/lib\/(scp\/|consensus\/(messages|document|node\/worker))/],
  ["enclave calls", /^(handleCall|postMessage) |\/lib\/enclave\/host\//],
  ["RPC", /\/(@connectrpc|@bufbuild)\/|\/lib\/service\/|node:(internal\/)?(http2|net|stream|streams)/],
];

/** Matches idle time and profiler overhead, which are not counted. */
const NOT_COUNTED = /^\(idle\)|node:inspector/;

/** The time allowed for nodes to start profiling or to write their profiles, in milliseconds. */
const TIMEOUT_MS = 120_000;

/** A node's threads: its main thread, the enclave's main thread and the enclave's workers. */
const THREAD_KINDS = ["main", "enclave", "workers"] as const;
export type ThreadKind = (typeof THREAD_KINDS)[number];

export interface ThreadProfile {
  readonly kind: ThreadKind;
  readonly profile: Profile;
}

/** Profiles every JavaScript thread of the nodes that run its `program`. */
export class NodeProfiler implements Disposable {
  readonly #directory = temporaryDirectory(join(tmpdir(), "network-profiles-"));
  readonly #sources = new BundledSources();
  /** The installed program, with the profiling module preloaded. */
  readonly program: NodeProgram;
  /** The profiles that the last call of `stop` collected. */
  threads: readonly ThreadProfile[] = [];
  #processes: readonly { readonly pid: number; readonly isEnclave: boolean }[] = [];

  constructor(installed: NodeProgram) {
    const env = {
      ...installed.env,
      NODE_PROFILES: this.#directory.path,
      NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --import ${new URL("./profile-node.ts", import.meta.url)}`,
    };
    this.program = { ...installed, env };
  }

  async start(nodes: readonly RunningNode[]): Promise<void> {
    this.#processes = nodes.flatMap((node) =>
      // A node may have other children, such as the bundler's service, which are not Node.js processes.
      listProcessTree(node.pid)
        .filter((pid) => existsSync(this.#path(pid, "pid")))
        .map((pid) => ({ pid, isEnclave: pid !== node.pid })),
    );
    await this.#signal("running");
  }

  async stop(): Promise<void> {
    const outputs = await this.#signal("profiles");
    this.threads = this.#processes.flatMap(({ isEnclave }, i) => {
      const profiles: Profile[] = JSON.parse(outputs[i]!);
      const first: ThreadKind = isEnclave ? "enclave" : "main";
      return profiles.map((profile, thread) => ({ kind: thread === 0 ? first : "workers", profile }));
    });
  }

  /** Replaces `directory` with one .cpuprofile file per thread. */
  save(directory: string): void {
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { recursive: true });
    for (const [i, { kind, profile }] of this.threads.entries()) {
      writeFileSync(join(directory, `${i}-${kind}.cpuprofile`), JSON.stringify(profile));
    }
  }

  /** Returns each category's fraction of the non-idle time, by thread and largest first. */
  breakDown(): Record<string, number> {
    const spent = THREAD_KINDS.flatMap((kind) =>
      [...this.timesOn(kind, PARTS)].map(([part, time]) => [`${kind}: ${part}`, time] as const),
    );
    const total = sum(spent.map(([, time]) => time));
    return Object.fromEntries(
      spent.toSorted(([, a], [, b]) => b - a).map(([part, time]) => [part, time / total]),
    );
  }

  /** Returns the non-idle time of one kind of thread, in microseconds per category. */
  timesOn(kind: ThreadKind, parts: Parts): Map<string, number> {
    const spent = new Map<string, number>();
    for (const thread of this.threads)
      if (thread.kind === kind) addTimes(thread.profile, this.#sources, parts, spent);
    return spent;
  }

  [Symbol.dispose](): void {
    this.#directory[Symbol.dispose]();
  }

  #path(pid: number, extension: string): string {
    return join(this.#directory.path, `${pid}.${extension}`);
  }

  /** Signals every process, and returns the contents of the files that they write in response. */
  async #signal(extension: string): Promise<string[]> {
    const files = this.#processes.map(({ pid }) => this.#path(pid, extension));
    for (const file of files) rmSync(file, { force: true });
    for (const { pid } of this.#processes) process.kill(pid, "SIGUSR2");
    const haveResponded = () => files.every((file) => existsSync(file));
    await waitUntil("the nodes to respond to the profiling signal", haveResponded, { timeoutMs: TIMEOUT_MS });
    return files.map((file) => readFileSync(file, "utf8"));
  }
}

/** Adds a thread's non-idle time to `spent`, in microseconds per category. */
function addTimes(
  { nodes, samples, timeDeltas }: Profile,
  sources: BundledSources,
  partsOfFunctions: Parts,
  spent: Map<string, number>,
): void {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parts = new Map<number, string | undefined>();
  const visit = (id: number, caller: string): void => {
    const node = byId.get(id)!;
    const name = `${node.callFrame.functionName} ${sources.findModule(node.callFrame)}`;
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
