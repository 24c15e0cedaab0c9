/** The base interval of both timers, in milliseconds (04 section 2.4.2). */
export const BASE_INTERVAL_MS = 1000;

export type TimerName = "nomination" | "ballot";

/**
 * An instruction to set or cancel a timer. Delays are in milliseconds and may exceed the maximum that the host's timers
 * support.
 */
export type TimerChange =
  | { readonly kind: "set"; readonly timer: TimerName; readonly delayMs: number }
  | { readonly kind: "cancel"; readonly timer: TimerName };

/**
 * Tracks a slot's armed timers and the changes not yet reported to the host, which runs the actual timers (04 section
 * 2.4.2).
 */
export class SlotTimers {
  readonly #armed: Set<TimerName>;
  readonly #changes = new Map<TimerName, TimerChange>();

  constructor(armed: Iterable<TimerName>) {
    this.#armed = new Set(armed);
  }

  get armed(): readonly TimerName[] {
    return [...this.#armed];
  }

  isArmed(timer: TimerName): boolean {
    return this.#armed.has(timer);
  }

  arm(timer: TimerName, delayMs: number): void {
    this.#armed.add(timer);
    this.#changes.set(timer, { kind: "set", timer, delayMs });
  }

  cancel(timer: TimerName): void {
    if (this.#armed.delete(timer)) this.#changes.set(timer, { kind: "cancel", timer });
  }

  /** Marks a timer as expired. No change is reported, because the host fired it. */
  expire(timer: TimerName): void {
    this.#armed.delete(timer);
  }

  /** Returns and clears the pending changes. Only the last change to each timer is included. */
  takeChanges(): readonly TimerChange[] {
    const changes = [...this.#changes.values()];
    this.#changes.clear();
    return changes;
  }
}
