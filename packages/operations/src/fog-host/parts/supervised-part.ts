import { abortable, growingPause, reasonOf, sleep } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { PartState } from "./part-state.ts";

const FIRST_PAUSE_MS = 500;
const MAX_PAUSE_MS = 30_000;
/** A part that has run for this long restarts without the delay of its earlier failures. */
const STABLE_MS = 60_000;
const PLANNED_RESTART = Symbol("planned restart");

export interface Part extends AsyncDisposable {
  readState(): PartState;
  readMetrics(): Promise<string>;
}

/** Starts a part. The signal aborts the start, and `onFatal` reports that the part must be replaced. */
export type StartPart = (signal: AbortSignal, onFatal: (error: unknown) => void) => Promise<Part>;

/** Keeps a part running, and restarts it with a growing delay whenever it fails. */
export class SupervisedPart implements Part {
  readonly #stop = new AbortController();
  readonly #done: Promise<void>;
  #part: Part | undefined;
  #failure: string | undefined;
  #restartCount = 0;
  #end: ((reason: unknown) => void) | undefined;

  constructor(start: StartPart, logger: Logger) {
    this.#done = this.#run(start, logger);
  }

  get isRunning(): boolean {
    return this.#part !== undefined;
  }

  get restartCount(): number {
    return this.#restartCount;
  }

  readState(): PartState {
    return this.#part?.readState() ?? { isReady: false, detail: this.#failure };
  }

  async readMetrics(): Promise<string> {
    return (await this.#part?.readMetrics()) ?? "";
  }

  /** Stops a running part and starts it again, which does not count as a failure. Returns false if it is not running. */
  restart(detail: string): boolean {
    if (this.#part === undefined) return false;
    this.#part = undefined;
    this.#failure = detail;
    this.#end?.(PLANNED_RESTART);
    return true;
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    return this.#done;
  }

  async #run(start: StartPart, logger: Logger): Promise<void> {
    const { signal } = this.#stop;
    for (let failures = 1; !signal.aborted; failures++) {
      const startedAt = performance.now();
      const error = await this.#runOnce(start).catch((failure: unknown) => failure);
      if (signal.aborted) return;
      if (error === PLANNED_RESTART) {
        failures = 0;
        continue;
      }

      if (performance.now() - startedAt > STABLE_MS) failures = 1;
      const retryMs = growingPause(failures, FIRST_PAUSE_MS, MAX_PAUSE_MS);
      this.#failure = reasonOf(error);
      this.#restartCount++;
      logger.error({ reason: this.#failure, retryMs }, "a part of Fog has failed, and will be restarted");
      // The loop ends if the pause is aborted.
      await sleep(retryMs, signal).catch(() => undefined);
    }
  }

  /** Runs the part until it fails, and returns the reason. */
  async #runOnce(start: StartPart): Promise<unknown> {
    const { signal } = this.#stop;
    const failure = Promise.withResolvers<unknown>();
    await using part = await start(signal, failure.resolve);
    this.#part = part;
    this.#end = failure.resolve;
    try {
      return await abortable(failure.promise, signal);
    } finally {
      this.#part = undefined;
    }
  }
}
