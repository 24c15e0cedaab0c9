import type { FuzzRandom } from "../fuzz/random.ts";

/** A simulated process that can crash before or after any I/O step. After a crash, its steps never return. */
export class MortalProcess {
  readonly #random: FuzzRandom;
  readonly #odds: number;
  readonly #onDeath: () => void;
  #isDead = false;
  #stepsLeft = Number.POSITIVE_INFINITY;

  /**
   * @param odds The odds of a crash at each opportunity, as 1 in N. If this is 0, the process never crashes at random.
   */
  constructor(random: FuzzRandom, odds: number, onDeath: () => void) {
    this.#random = random;
    this.#odds = odds;
    this.#onDeath = onDeath;
  }

  get isDead(): boolean {
    return this.#isDead;
  }

  /**
   * Schedules a crash after `steps` more crash opportunities. Each I/O step has two opportunities, one before it and
   * one after it.
   */
  dieIn(steps: number): void {
    this.#stepsLeft = steps;
  }

  /** Crashes the process now. */
  kill(): void {
    if (this.#isDead) return;
    this.#isDead = true;
    this.#onDeath();
  }

  /** Performs an operation that has effects outside the process's memory. */
  async step<T>(work: () => Promise<T>): Promise<T> {
    await this.#survive();
    const result = await work();
    await this.#survive();
    return result;
  }

  async #survive(): Promise<void> {
    if (this.#stepsLeft-- <= 0 || (this.#odds > 0 && this.#random.once(this.#odds))) this.kill();
    if (this.#isDead) await new Promise(() => {});
  }
}
