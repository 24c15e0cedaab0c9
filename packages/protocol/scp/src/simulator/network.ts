import type { SeededRandom } from "./random.ts";
import type { VirtualClock } from "./virtual-clock.ts";

export interface NetworkConditions {
  readonly maxDelayMs: number;
  readonly dropped: number;
  readonly duplicated: number;
}

/** A simulated network that delays, reorders, duplicates and drops packets. No packet crosses a partition. */
export class Network<Packet> {
  conditions: NetworkConditions = { maxDelayMs: 100, dropped: 0, duplicated: 0 };
  /** The number of packets delivered, including duplicates. */
  delivered = 0;
  readonly #clock: VirtualClock;
  readonly #random: SeededRandom;
  readonly #receive: (to: number, packet: Packet) => void;
  #islandOf: ((node: number) => number) | undefined;

  constructor(clock: VirtualClock, random: SeededRandom, receive: (to: number, packet: Packet) => void) {
    this.#clock = clock;
    this.#random = random;
    this.#receive = receive;
  }

  send(from: number, to: number, packet: Packet): void {
    if (this.#random.chance(this.conditions.dropped)) return;
    const copies = this.#random.chance(this.conditions.duplicated) ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) {
      const delay = 1 + this.#random.unit() * this.conditions.maxDelayMs;
      this.#clock.after(delay, () => {
        if (this.#islandOf !== undefined && this.#islandOf(from) !== this.#islandOf(to)) return;
        this.delivered += 1;
        this.#receive(to, packet);
      });
    }
  }

  partition(islandOf: (node: number) => number): void {
    this.#islandOf = islandOf;
  }

  heal(): void {
    this.#islandOf = undefined;
  }
}
