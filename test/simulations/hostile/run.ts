import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { clientResponderId } from "@mobilecoin-ts/devnet";
import { FuzzRandom } from "../fuzz/random.ts";
import { SHOT_KINDS } from "./attacks/index.ts";
import type { PortName, Shot } from "./attacks/shot.ts";
import { disorderlySession, HonestWallet } from "./honest-wallet.ts";
import { Pipeline } from "./pipeline.ts";
import { rawConnection } from "./raw-sockets.ts";
import { pickWeighted, spread, Tally } from "./tally.ts";
import { TargetNode } from "./target-node.ts";
import { describeFootprint, type Footprint, growthOf, leakedHandles } from "./target-process.ts";

const TOKEN_SECRET = "42".repeat(32);
/** The number of concurrent requests across all ports. */
const IN_FLIGHT = 192;
const CONNECTIONS_PER_PORT = 2;
/**
 * The average number of requests that are sent for each raw connection that is opened. `SESSION_EVERY` sets the same
 * ratio for separate attested sessions.
 */
const RAW_CONNECTION_EVERY = 150;
const SESSION_EVERY = 1500;
const MAX_RAW_CONNECTIONS = 100;
const FLOOD_CONNECTIONS = 300;
/** The memory growth that is allowed after the first tenth of the requests. */
const MAX_HEAP_GROWTH_MIB = 64;
const MAX_MEMORY_GROWTH_MIB = 96;
/**
 * A node's normal memory usage after JIT compilation and heap growth. Usage up to this level does not count as growth.
 */
const WORKING_MEMORY_MIB = 384;
export const DEFAULT_PATIENCE_MS = 10_000;
const HEALTH_EVERY_MS = 250;

export interface HostileOptions {
  readonly requests: number;
  readonly seed: number;
  /** The index of the first request. Each request is derived from the seed and its index. */
  readonly from?: number;
  /** The time limit for a health check, in milliseconds. Defaults to 10 seconds. */
  readonly patienceMs?: number;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

export interface HostileReport {
  readonly seed: number;
  readonly requests: number;
  readonly seconds: number;
  /** The number of times that each outcome occurred, grouped by request kind. */
  readonly answers: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly failures: readonly string[];
  readonly payments: {
    readonly confirmed: number;
    readonly handshakes: number;
    readonly medianMs: number;
    readonly slowestMs: number;
  };
  readonly health: { readonly checks: number; readonly medianMs: number; readonly slowestMs: number };
  /** Each node's resource usage before the first request, a tenth of the way through the run, and at the end. */
  readonly footprints: Readonly<Record<"node" | "secured", readonly Footprint[]>>;
}

/** Starts two nodes, one of them with a token secret, sends them hostile requests, and reports any failures. */
export async function hostileRequests(options: HostileOptions): Promise<HostileReport> {
  const directory = mkdtempSync(join(tmpdir(), "hostile-"));
  const [open, secured] = [join(directory, "open"), join(directory, "secured")];
  const nodes: TargetNode[] = [];
  try {
    await TargetNode.prepare(open);
    cpSync(open, secured, { recursive: true });
    for (const [dataDir, secret] of [[open], [secured, TOKEN_SECRET]] as const)
      nodes.push(await TargetNode.start(dataDir, secret));
    const [node, guarded] = nodes as [TargetNode, TargetNode];
    return await new Attack(options, node, guarded).run();
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
    rmSync(directory, { recursive: true, force: true });
  }
}

class Attack {
  readonly #options: HostileOptions;
  readonly #node: TargetNode;
  readonly #secured: TargetNode;
  readonly #pipelines: Readonly<Record<PortName, readonly Pipeline[]>>;
  readonly #tally: Tally;
  readonly #healthMs: number[] = [];
  #raw = 0;

  constructor(options: HostileOptions, node: TargetNode, secured: TargetNode) {
    this.#options = options;
    this.#tally = new Tally(options.log);
    this.#node = node;
    this.#secured = secured;
    const to = (port: number): Pipeline[] =>
      Array.from({ length: CONNECTIONS_PER_PORT }, () => new Pipeline(port));
    this.#pipelines = {
      client: to(node.ports.client),
      peer: to(node.ports.peer),
      admin: to(node.ports.admin),
      secured: to(secured.ports.client),
    };
  }

  async run(): Promise<HostileReport> {
    const { requests, seed, from = 0, log, signal } = this.#options;
    const started = performance.now();
    const wallet = await HonestWallet.open(this.#node.plan);
    const footprints: { node: Footprint[]; secured: Footprint[] } = { node: [], secured: [] };
    const watching = new AbortController();
    try {
      await wallet.sync();
      await wallet.payOnce();
      footprints.node.push(await this.#node.footprint());
      footprints.secured.push(await this.#secured.footprint());
      wallet.start();
      const watched = this.#watchHealth(watching.signal);
      const end = from + requests;
      const warm = from + Math.max(1, Math.floor(requests / 10));
      let sent = 0;
      for (const [first, last] of [
        [from, warm],
        [warm, end],
      ] as const) {
        sent += await this.#shootAll(first, last, wallet);
        await this.#flood();
        if (!this.#isUp()) break;
        footprints.node.push(await this.#node.settledFootprint(footprints.node[0]!, signal));
        footprints.secured.push(await this.#secured.settledFootprint(footprints.secured[0]!, signal));
        log(`${sent} requests: ${describeFootprint(footprints.node.at(-1)!)}`);
        if (signal.aborted) break;
      }
      watching.abort();
      await watched;
      await wallet.close();
      this.#conclude(wallet, footprints);
      return {
        seed,
        requests: sent,
        seconds: (performance.now() - started) / 1000,
        answers: this.#tally.answers,
        failures: this.#tally.failures,
        payments: {
          confirmed: wallet.confirmMs.length,
          handshakes: wallet.handshakes,
          ...spread(wallet.confirmMs),
        },
        health: { checks: this.#healthMs.length, ...spread(this.#healthMs) },
        footprints,
      };
    } finally {
      watching.abort();
      await wallet.close();
      for (const pipelines of Object.values(this.#pipelines))
        for (const pipeline of pipelines) pipeline.close();
    }
  }

  #isUp(): boolean {
    return this.#node.ended === undefined && this.#secured.ended === undefined;
  }

  async #shootAll(first: number, last: number, wallet: HonestWallet): Promise<number> {
    const { log, signal } = this.#options;
    let next = first;
    let done = 0;
    let reported = performance.now();
    const shootOn = async (): Promise<void> => {
      while (next < last && !signal.aborted && this.#isUp()) {
        await this.#shoot(next++, wallet);
        done++;
        if (performance.now() - reported > 10_000) {
          reported = performance.now();
          log(`${next} requests, ${this.#tally.failures.length} failures`);
        }
      }
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, shootOn));
    return done;
  }

  async #shoot(index: number, wallet: HonestWallet): Promise<void> {
    const random = new FuzzRandom(this.#options.seed, index);
    if (random.once(RAW_CONNECTION_EVERY) && this.#raw < MAX_RAW_CONNECTIONS) {
      const port = random.pick([...Object.values(this.#node.ports), this.#secured.ports.client]);
      this.#raw++;
      this.#tally.count("raw connection", await rawConnection(random, port));
      this.#raw--;
      return;
    }
    if (random.once(SESSION_EVERY)) {
      const responderId = clientResponderId(this.#node.plan.nodes[0]!);
      // Use a dedicated connection, because the server may close a shared one in response to another request.
      const pipeline = new Pipeline(this.#node.ports.client);
      const { outcomes, failure } = await disorderlySession(random, pipeline, wallet, responderId);
      pipeline.close();
      for (const outcome of outcomes) this.#tally.count("attested: out of order", outcome);
      if (failure !== undefined) this.#tally.fail(`request ${index}, attested: out of order: ${failure}`);
      return;
    }
    const kind = pickWeighted(random, SHOT_KINDS);
    let shot: Shot;
    try {
      shot = kind.make(random, wallet);
    } catch (error) {
      return this.#tally.fail(`request ${index}, ${kind.name}: could not be built: ${String(error)}`);
    }
    const response = await random.pick(this.#pipelines[shot.port]).send(shot.request);
    this.#tally.count(kind.name, response.outcome);
    // A closed connection resets every request on it, so a reset says nothing about this particular request.
    const failure =
      response.outcome === "timeout"
        ? "no response"
        : response.outcome.startsWith("reset:")
          ? undefined
          : shot.judge?.(response);
    if (failure !== undefined) this.#tally.fail(`request ${index}, ${kind.name}: ${failure}`);
  }

  /** Opens many idle connections to every port at once. */
  async #flood(): Promise<void> {
    const sockets: Socket[] = [];
    for (const port of [...Object.values(this.#node.ports), this.#secured.ports.client]) {
      for (let i = 0; i < FLOOD_CONNECTIONS / 4; i++) {
        const socket = connect(port, "127.0.0.1");
        socket.on("error", () => {});
        sockets.push(socket);
      }
    }
    await new Promise((resolve) => setTimeout(resolve, 500));
    for (const socket of sockets) {
      this.#tally.count("connection flood", socket.connecting ? "waiting" : "taken");
      socket.destroy();
    }
  }

  async #watchHealth(signal: AbortSignal): Promise<void> {
    const { patienceMs = DEFAULT_PATIENCE_MS } = this.#options;
    const pipeline = new Pipeline(this.#node.ports.client);
    const request = {
      path: "/grpc.health.v1.Health/Check",
      headers: { "content-type": "application/grpc", te: "trailers" },
      body: new Uint8Array(5),
    };
    while (!signal.aborted && this.#isUp()) {
      const started = performance.now();
      const { outcome, body } = await pipeline.send(request);
      const elapsed = performance.now() - started;
      this.#healthMs.push(elapsed);
      if (outcome !== "grpc:0" || body[6] !== 1) this.#tally.fail(`the health check failed with ${outcome}`);
      else if (elapsed > patienceMs) this.#tally.fail(`the health check took ${Math.round(elapsed)} ms`);
      await new Promise((resolve) => setTimeout(resolve, HEALTH_EVERY_MS));
    }
    pipeline.close();
  }

  #conclude(
    wallet: HonestWallet,
    footprints: Readonly<Record<"node" | "secured", readonly Footprint[]>>,
  ): void {
    for (const failure of wallet.failures) this.#tally.fail(failure);
    if (wallet.handshakes !== 1)
      this.#tally.fail(`expected the honest wallet to need 1 handshake, got ${wallet.handshakes}`);
    for (const [name, target] of [
      ["node", this.#node],
      ["secured", this.#secured],
    ] as const) {
      if (target.ended !== undefined) this.#tally.fail(`${name}: ${target.ended}`);
      for (const line of target.faults) this.#tally.fail(`${name} logged: ${line.slice(0, 1500)}`);
      const [before, warm, last] = footprints[name];
      if (before === undefined || warm === undefined || last === undefined) continue;
      const working = { ...warm, anonymousMiB: Math.max(warm.anonymousMiB, WORKING_MEMORY_MIB) };
      for (const growth of [
        ...growthOf(warm, last, ["heapMiB"], MAX_HEAP_GROWTH_MIB),
        ...growthOf(working, last, ["anonymousMiB"], MAX_MEMORY_GROWTH_MIB),
        ...leakedHandles(before, last),
      ])
        this.#tally.fail(`${name}: ${growth}`);
    }
  }
}
