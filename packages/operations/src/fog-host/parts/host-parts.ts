import { type Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { mergeMetrics } from "./merge-metrics.ts";
import type { PartState } from "./part-state.ts";
import { type StartPart, SupervisedPart } from "./supervised-part.ts";

const PART_NAMES = ["chain", "ingest", "report", "view", "ledger"] as const;
export type PartName = (typeof PART_NAMES)[number];

/** The parts of one host. As a registry, it returns their metrics together with the supervisor's. */
export class HostParts extends MetricsRegistry implements AsyncDisposable {
  readonly #parts = new Map<PartName, SupervisedPart>();
  readonly #logger: Logger;

  constructor(logger: Logger) {
    super({ processMetrics: true, labels: { part: "run" } });
    this.#logger = logger;
    this.gauge({
      name: "fog_part_up",
      help: "1 if a part of fog run is running, and 0 while it is starting.",
      labels: ["part"],
      collect: (gauge) => {
        for (const [part, { isRunning }] of this.#parts) gauge.set({ part }, Number(isRunning));
      },
    });
    this.gauge({
      name: "fog_part_restarts",
      help: "Number of times that fog run has restarted a failed part.",
      labels: ["part"],
      collect: (gauge) => {
        for (const [part, { restartCount }] of this.#parts) gauge.set({ part }, restartCount);
      },
    });
  }

  /**
   * Starts a part, and keeps it running.
   *
   * @param plan Prepares each start, or throws if the part cannot start.
   */
  start(name: PartName, plan: (logger: Logger) => StartPart | Promise<StartPart>): void {
    const logger = this.#logger.child({ module: name });
    const start: StartPart = async (signal, onFatal) => {
      const startPlanned = await plan(logger);
      signal.throwIfAborted();
      return startPlanned(signal, onFatal);
    };
    this.#parts.set(name, new SupervisedPart(start, logger));
  }

  /** Restarts a part, and returns false if it is not running. */
  restart(name: PartName, detail: string): boolean {
    return this.#parts.get(name)?.restart(detail) ?? false;
  }

  readState(name: PartName): PartState {
    const state = this.#parts.get(name)?.readState() ?? { isReady: false };
    if (!state.isEnclaveSilent) return state;
    // A loading enclave can be silent for a long time, so its progress takes precedence.
    return { ...state, isReady: false, detail: state.detail ?? "its enclave does not respond" };
  }

  /** Whether view and ledger are ready, and every enclave responds. */
  get canServe(): boolean {
    const isLoaded = this.readState("view").isReady && this.readState("ledger").isReady;
    return isLoaded && !this.readState("ingest").isEnclaveSilent;
  }

  listStates(): PartState[] {
    return PART_NAMES.map((name) => this.readState(name));
  }

  /** Returns each part's state, for the admin API. */
  describe(): { name: PartName; ready: boolean; restarts: number; detail: string | null }[] {
    return PART_NAMES.map((name) => {
      const { isReady, detail = null } = this.readState(name);
      return { name, ready: isReady, restarts: this.#parts.get(name)?.restartCount ?? 0, detail };
    });
  }

  override async text(): Promise<string> {
    return mergeMetrics(
      await Promise.all([super.text(), ...[...this.#parts.values()].map((part) => part.readMetrics())]),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#parts.values()].map((part) => part[Symbol.asyncDispose]()));
  }
}
