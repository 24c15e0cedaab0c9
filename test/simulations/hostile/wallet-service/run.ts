import { mkdtempSync, rmSync } from "node:fs";
import { constants } from "node:http2";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FuzzRandom } from "../../fuzz/random.ts";
import { Pipeline } from "../pipeline.ts";
import { rawConnection } from "../raw-sockets.ts";
import { DEFAULT_PATIENCE_MS, type HostileOptions } from "../run.ts";
import { pickWeighted, spread, Tally } from "../tally.ts";
import { describeFootprint, type Footprint, growthOf, leakedHandles } from "../target-process.ts";
import { GRPC_PROBES } from "./grpc-probes.ts";
import { type HonestUse, useHonestly } from "./honest-client.ts";
import { exchange, type HttpOutcome } from "./http-exchange.ts";
import { JSON_PROBES } from "./json-probes.ts";
import type { Probe, ProbeKind, Targets } from "./probe.ts";
import { TargetService } from "./target-service.ts";

const API_KEY = "the API key of the hostile run";
const IN_FLIGHT = 32;
const RAW_CONNECTION_EVERY = 30;
/** The highest resident memory that a service may reach at any moment. */
const MAX_PEAK_MIB = 768;
/** The heap growth that is allowed after the first tenth of the requests. */
const MAX_HEAP_GROWTH_MIB = 32;

/** All kinds of probe. Reordering them changes the requests that a seed produces. */
export const PROBE_KINDS: readonly ProbeKind[] = [...JSON_PROBES, ...GRPC_PROBES];

export interface WalletServiceReport {
  readonly seed: number;
  readonly requests: number;
  readonly seconds: number;
  /** The number of times that each outcome occurred, grouped by request kind. */
  readonly answers: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly failures: readonly string[];
  readonly payments: { readonly confirmed: number; readonly medianMs: number; readonly slowestMs: number };
  readonly reads: { readonly count: number; readonly medianMs: number; readonly slowestMs: number };
  /** Each service's resource usage before the first request, a tenth of the way through the run, and at the end. */
  readonly footprints: Readonly<Record<string, readonly Footprint[]>>;
}

/**
 * Starts two wallet services, one with an API key and one without. Sends hostile requests to all of their ports while
 * honest clients use the services.
 */
export async function hostileWalletService(options: HostileOptions): Promise<WalletServiceReport> {
  await using cleanup = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "hostile-wallet-"));
  cleanup.defer(() => rmSync(directory, { recursive: true, force: true }));
  const start = async (name: string, apiKey?: string) => {
    const service = cleanup.adopt(await TargetService.start(join(directory, name), apiKey), (own) =>
      own.stop(),
    );
    return { service, decoy: await service.account("decoy") };
  };
  const keyed = await start("keyed", API_KEY);
  const keyless = await start("keyless");
  using run = new Run(options, { keyed, keyless, methods: await keyless.service.rpcMethods() });
  return await run.complete();
}

interface Watched {
  readonly name: string;
  readonly service: TargetService;
  readonly pipeline: Pipeline;
  readonly use: HonestUse;
  readonly footprints: Footprint[];
}

class Run implements Disposable {
  readonly #options: HostileOptions;
  readonly #patienceMs: number;
  readonly #targets: Targets;
  readonly #watched: readonly Watched[];
  readonly #tally: Tally;
  readonly #finished = new AbortController();

  constructor(options: HostileOptions, targets: Targets) {
    this.#options = options;
    this.#patienceMs = options.patienceMs ?? DEFAULT_PATIENCE_MS;
    this.#targets = targets;
    this.#tally = new Tally(options.log);
    this.#watched = (["keyed", "keyless"] as const).map((name) => {
      const { service } = targets[name];
      const use = { readMs: [], paymentMs: [] };
      return { name, service, pipeline: new Pipeline(service.ports.grpc), use, footprints: [] };
    });
  }

  async complete(): Promise<WalletServiceReport> {
    const { requests, seed, from = 0 } = this.#options;
    const started = performance.now();
    await this.#useHonestly(AbortSignal.abort());
    await this.#measure();
    const honest = this.#useHonestly(this.#finished.signal);
    const warm = from + Math.ceil(requests / 10);
    let sent = await this.#sendAll(from, warm);
    await this.#measure();
    sent += await this.#sendAll(warm, from + requests);
    this.#finished.abort();
    await honest;
    await this.#measure();
    for (const watched of this.#watched) this.#conclude(watched);
    const paymentMs = this.#watched.flatMap(({ use }) => use.paymentMs);
    const readMs = this.#watched.flatMap(({ use }) => use.readMs);
    return {
      seed,
      requests: sent,
      seconds: (performance.now() - started) / 1000,
      answers: this.#tally.answers,
      failures: this.#tally.failures,
      payments: { confirmed: paymentMs.length, ...spread(paymentMs) },
      reads: { count: readMs.length, ...spread(readMs) },
      footprints: Object.fromEntries(this.#watched.map(({ name, footprints }) => [name, footprints])),
    };
  }

  async #useHonestly(signal: AbortSignal): Promise<void> {
    await Promise.all(
      this.#watched.map(({ name, service, use }) =>
        useHonestly(service, use, this.#patienceMs, signal).catch((error: unknown) =>
          this.#tally.fail(`${name}: the honest client failed: ${String(error)}`),
        ),
      ),
    );
  }

  async #measure(): Promise<void> {
    for (const { name, service, footprints } of this.#watched) {
      if (service.ended !== undefined) continue;
      const [before] = footprints;
      const now = await (before === undefined
        ? service.footprint()
        : service.settledFootprint(before, this.#options.signal));
      footprints.push(now);
      this.#options.log(`${name} wallet service: ${describeFootprint(now)}`);
    }
  }

  /** Sends the requests with numbers from `first` up to `end`, and returns how many were sent. */
  async #sendAll(first: number, end: number): Promise<number> {
    const isRunning = () =>
      !this.#options.signal.aborted && this.#watched.every(({ service }) => service.ended === undefined);
    let next = first;
    const worker = async (): Promise<void> => {
      while (next < end && isRunning()) await this.#sendOne(next++);
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, worker));
    return next - first;
  }

  async #sendOne(index: number): Promise<void> {
    const random = new FuzzRandom(this.#options.seed, index);
    if (random.once(RAW_CONNECTION_EVERY)) {
      const port = random.pick(Object.values(random.pick(this.#watched).service.ports));
      return this.#tally.count("raw connection", await rawConnection(random, port));
    }
    const kind = pickWeighted(random, PROBE_KINDS);
    const probe = kind.make(random, this.#targets);
    const result = await this.#send(probe);
    this.#tally.count(kind.name, result.outcome);
    const failure = failureOf(probe, result);
    if (failure === undefined) return;
    const { path } = "http1" in probe ? probe.http1 : probe.http2;
    this.#tally.fail(`request ${index}, ${kind.name}, ${path.slice(0, 80)}: ${failure}`);
  }

  async #send(probe: Probe): Promise<HttpOutcome> {
    if ("http1" in probe) return exchange(probe.http1, this.#patienceMs);
    const { pipeline } = this.#watched.find(({ service }) => service === probe.service)!;
    const { outcome } = await pipeline.send(probe.http2);
    // Rejected large messages can use up a session's memory. Close such a session, because it would reset every later
    // probe before the service sees it.
    if (outcome === `reset:${constants.NGHTTP2_ENHANCE_YOUR_CALM}`) pipeline.close();
    return { outcome, text: "" };
  }

  #conclude({ name, service, footprints: [before, warm, last] }: Watched): void {
    const failures = [
      ...(service.ended === undefined ? [] : [service.ended]),
      ...service.faults.map((line) => `logged ${line.slice(0, 1500)}`),
    ];
    if (before !== undefined && warm !== undefined && last !== undefined) {
      failures.push(
        ...growthOf(warm, last, ["heapMiB"], MAX_HEAP_GROWTH_MIB),
        ...leakedHandles(before, last),
      );
      if (last.peakMiB > MAX_PEAK_MIB)
        failures.push(`memory peaked at ${last.peakMiB.toFixed(0)} MiB; the limit is ${MAX_PEAK_MIB} MiB`);
    }
    for (const failure of failures) this.#tally.fail(`${name}: ${failure}`);
  }

  [Symbol.dispose](): void {
    this.#finished.abort();
    for (const { pipeline } of this.#watched) pipeline.close();
  }
}

function failureOf(probe: Probe, { outcome, text }: HttpOutcome): string | undefined {
  if (outcome === "timeout") return "no response";
  // The server may close a shared HTTP/2 connection because of another request on it.
  if (outcome.startsWith("reset:")) return undefined;
  const { expected, response } = probe;
  if (expected?.includes(outcome) === false) return `expected ${expected.join(" or ")}, got ${outcome}`;
  if (outcome !== "closed" && response?.test(text) === false)
    return `the response does not match ${response}`;
  return outcome === "http:500" && expected === undefined ? `internal error: ${text.slice(-200)}` : undefined;
}
