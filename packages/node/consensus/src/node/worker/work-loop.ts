import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { endOfTurn } from "../end-of-turn.ts";

/** The maximum idle time between iterations. Any deadline ends the wait earlier. */
const MAX_PAUSE_MS = 1000;

const NOT_NEEDED = "the alarm is not needed";

export interface WorkLoopOptions {
  readonly clock: Clock;
  /** Runs one iteration of the loop. */
  readonly work: () => Promise<void>;
  /**
   * Returns the times, in milliseconds, at which work is due even without new input. The loop wakes at the earliest.
   */
  readonly deadlines: () => readonly number[];
  /** Called if `work` throws, which stops the loop. */
  readonly onFatal: (error: unknown) => void;
}

/** Runs a function whenever new input arrives or a deadline passes. */
export class WorkLoop {
  readonly #options: WorkLoopOptions;
  #isStopped = false;
  #failure: { readonly error: unknown } | undefined;
  #isWoken = false;
  #endPause: () => void = () => undefined;
  /**
   * The wake-up timer. Most pauses end early, but the timer is left running, because a spurious iteration is cheaper
   * than resetting it each time.
   */
  #alarm: { readonly at: number; readonly ending: AbortController } | undefined;
  #finished: Promise<void> | undefined;

  constructor(options: WorkLoopOptions) {
    this.#options = options;
  }

  start(): void {
    this.#finished ??= this.#run();
  }

  /** Signals that there is work to do. */
  wake(): void {
    this.#isWoken = true;
    this.#endPause();
  }

  /** Stops the loop as if `work` had thrown this error. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.wake();
  }

  /** Resolves when the loop is not running. */
  async stopped(): Promise<void> {
    await this.#finished;
  }

  /** Finishes the current iteration and stops. */
  async close(): Promise<void> {
    this.#isStopped = true;
    this.wake();
    await this.#finished;
  }

  async #run(): Promise<void> {
    try {
      while (!this.#isStopped) {
        this.#isWoken = false;
        if (this.#failure !== undefined) throw this.#failure.error;
        await this.#options.work();
        await this.#pause();
      }
    } catch (error) {
      this.#options.onFatal(error);
    } finally {
      this.#alarm?.ending.abort(NOT_NEEDED);
    }
  }

  async #pause(): Promise<void> {
    if (!this.#isWoken) {
      const { clock, deadlines } = this.#options;
      const now = clock.now();
      this.#wakeBy(Math.min(now + MAX_PAUSE_MS, ...deadlines().map((deadline) => deadline + 1)), now);
      await new Promise<void>((resolve) => {
        this.#endPause = resolve;
      });
    }
    // Let pending socket events run first, so that their input is handled in one batch.
    await endOfTurn();
  }

  /** Ensures that the loop wakes no later than `at`. */
  #wakeBy(at: number, now: number): void {
    if (this.#alarm !== undefined && this.#alarm.at <= at) return;
    // Pass a reason, because the default one is an error that captures a stack trace.
    this.#alarm?.ending.abort(NOT_NEEDED);
    const ending = new AbortController();
    this.#alarm = { at, ending };
    void pause(this.#options.clock, Math.max(0, at - now), ending.signal).then(() => {
      if (ending.signal.aborted) return;
      this.#alarm = undefined;
      this.wake();
    });
  }
}
