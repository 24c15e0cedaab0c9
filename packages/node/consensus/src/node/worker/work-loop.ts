import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { endOfTurn } from "../end-of-turn.ts";

/** Longest pause; everything that has a time of its own ends it earlier. */
const MAX_PAUSE_MS = 1000;

const NOT_NEEDED = "the alarm is not needed";

export interface WorkLoopOptions {
  readonly clock: Clock;
  /** One turn of the loop. */
  readonly work: () => Promise<void>;
  /** When there is something to do though nothing happens: the earliest of these times, milliseconds. */
  readonly deadlines: () => readonly number[];
  /** Called when the work fails, which ends the loop. */
  readonly onFatal: (error: unknown) => void;
}

/** Works in turns: whenever something has come, or is due. */
export class WorkLoop {
  readonly #options: WorkLoopOptions;
  #isStopped = false;
  #isWoken = false;
  #endPause: () => void = () => undefined;
  /** Stays set while other things end pauses, which is nearly all of them: a turn for nothing costs less than to set it each time. */
  #alarm: { readonly at: number; readonly ending: AbortController } | undefined;
  #finished: Promise<void> | undefined;

  constructor(options: WorkLoopOptions) {
    this.#options = options;
  }

  start(): void {
    this.#finished ??= this.#run();
  }

  /** Tells that there is something to do. */
  wake(): void {
    this.#isWoken = true;
    this.#endPause();
  }

  /** Finishes the turn under way and stops. */
  async close(): Promise<void> {
    this.#isStopped = true;
    this.wake();
    await this.#finished;
  }

  async #run(): Promise<void> {
    try {
      while (!this.#isStopped) {
        this.#isWoken = false;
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
    // Sockets come first, and what they bring is handled together.
    await endOfTurn();
  }

  /** Sees to it that the loop is woken at this time or earlier. */
  #wakeBy(at: number, now: number): void {
    if (this.#alarm !== undefined && this.#alarm.at <= at) return;
    // Without a reason one would be made, with a stack trace.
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
