import type { TimerChange, TimerName } from "@mobilecoin-ts/scp";

/** The timers of the current slot (04 section 2.4.2). Times are in milliseconds. */
export class SlotTimers {
  readonly #deadlines = new Map<TimerName, number>();

  get deadlines(): readonly number[] {
    return [...this.#deadlines.values()];
  }

  change(changes: readonly TimerChange[], now: number): void {
    for (const change of changes) {
      if (change.kind === "cancel") this.#deadlines.delete(change.timer);
      else this.#deadlines.set(change.timer, now + change.delayMs);
    }
  }

  cancelAll(): void {
    this.#deadlines.clear();
  }

  /** Removes and returns the timers that have expired. */
  takeFired(now: number): ReadonlySet<TimerName> {
    const fired = [...this.#deadlines].flatMap(([timer, deadline]) => (now > deadline ? [timer] : []));
    for (const timer of fired) this.#deadlines.delete(timer);
    return new Set(fired);
  }
}
