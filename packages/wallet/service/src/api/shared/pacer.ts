import { setImmediate } from "node:timers/promises";

/** The time after which a long call lets other calls run, in milliseconds. */
const MAX_TURN_MS = 10;

/** Lets other calls run during a long loop. Awaiting a local read does not, because its promise is already resolved. */
export class Pacer {
  #startedAt = performance.now();

  get isDue(): boolean {
    return performance.now() - this.#startedAt >= MAX_TURN_MS;
  }

  async pause(): Promise<void> {
    await setImmediate();
    this.#startedAt = performance.now();
  }
}

/** Yields the items of a request's list, and lets other calls run between them. */
export async function* paced<T>(items: Iterable<T>): AsyncGenerator<T> {
  const pacer = new Pacer();
  for (const item of items) {
    if (pacer.isDue) await pacer.pause();
    yield item;
  }
}
