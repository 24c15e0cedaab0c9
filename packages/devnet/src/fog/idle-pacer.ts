import { pause, type Sleep, systemClock } from "@mobilecoin-ts/runtime";
import { blockEvents } from "../nodes/block-events.ts";

/** How long the services poll at their normal rate after a block, while it passes from one service to the next. */
const ACTIVE_MS = 3_000;
/** The longest sleep. It bounds the delay of a change that is not a block, such as an operator's command. */
const IDLE_MS = 2_000;

/** Lets the Fog services of an idle network sleep until a node in this process appends a block. */
export class IdlePacer implements Disposable {
  readonly #sleepers = new Set<() => void>();
  #activeUntil = performance.now() + ACTIVE_MS;

  constructor() {
    blockEvents.on("block", this.wake);
  }

  /** Ends every sleep, and resumes polling at the normal rate. */
  readonly wake = (): void => {
    this.#activeUntil = performance.now() + ACTIVE_MS;
    for (const wake of this.#sleepers) wake();
  };

  /** Waits until a service's next poll is due. @throws the signal's reason */
  readonly sleep: Sleep = async (delayMs, signal) => {
    signal?.throwIfAborted();
    const woken = new AbortController();
    const wake = (): void => woken.abort();
    this.#sleepers.add(wake);
    signal?.addEventListener("abort", wake);
    await pause(systemClock, performance.now() < this.#activeUntil ? delayMs : IDLE_MS, woken.signal);
    this.#sleepers.delete(wake);
    signal?.removeEventListener("abort", wake);
    signal?.throwIfAborted();
  };

  [Symbol.dispose](): void {
    blockEvents.off("block", this.wake);
  }
}
