import type { Host } from "./host.ts";
import type { SeededRandom } from "./random.ts";
import type { VirtualClock } from "./virtual-clock.ts";

/** An outage that starts once its hosts have taken a number of further steps, or once one of them has appended a block. */
interface ArmedOutage {
  readonly hosts: readonly Host[];
  steps: number | "untilBlock";
}

/** Crashes sets of hosts at one instant, between any two writes or messages, and restarts each at its own time. */
export class Outages {
  readonly #clock: VirtualClock;
  readonly #random: SeededRandom;
  readonly #endMs: number;
  readonly #armed = new Set<ArmedOutage>();

  /** @param endMs The time at which all hosts are running again, and after which none crashes. */
  constructor(clock: VirtualClock, random: SeededRandom, endMs: number) {
    this.#clock = clock;
    this.#random = random;
    this.#endMs = endMs;
    clock.after(endMs, () => this.#armed.clear());
  }

  /** Plans an outage of one, some or all of these hosts. */
  plan(candidates: readonly Host[]): void {
    const random = this.#random;
    const count = random.pick([1, random.integer(1, candidates.length), candidates.length]);
    const hosts = random.shuffled(candidates).slice(0, count);
    // A slot takes each host about five writes, and seven messages per peer.
    const steps = random.chance(0.3) ? "untilBlock" : random.integer(0, count * (5 + 7 * candidates.length));
    this.#clock.after(random.integer(0, this.#endMs - 1), () => this.#armed.add({ hosts, steps }));
  }

  /** Counts a write or a message that a host is about to make, and starts any outage that is due. */
  step(host: Host): void {
    for (const outage of this.#armed) {
      if (outage.steps !== "untilBlock" && outage.hosts.includes(host) && outage.steps-- === 0)
        this.#start(outage);
    }
  }

  /** Records that a host has appended a block. A crash at this point is the most likely to cause a fork. */
  appended(host: Host): void {
    for (const outage of this.#armed) {
      if (outage.steps === "untilBlock" && outage.hosts.includes(host)) this.#start(outage);
    }
  }

  #start(outage: ArmedOutage): void {
    this.#armed.delete(outage);
    for (const host of outage.hosts) {
      host.crash();
      const longest = Math.min(this.#random.pick([500, 5000, this.#endMs]), this.#endMs - this.#clock.now);
      this.#clock.after(longest * this.#random.unit(), () => host.restart());
    }
  }
}
