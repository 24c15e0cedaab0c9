import type { Transport } from "@connectrpc/connect";

/**
 * Counts sequential round trips without measuring time. It forwards calls to the servers and holds their responses.
 * Once every response has arrived and the client has nothing left to do, it releases them together, as one round trip.
 * The client must not wait for anything else, such as a timer or a file.
 */
export class RoundTripCounter {
  #held: { readonly name: string; readonly response: Promise<unknown> }[] = [];
  #release: PromiseWithResolvers<void> | undefined;

  /** Returns a transport whose calls are counted. */
  wrap<T extends Transport>(transport: T): T {
    const unary: Transport["unary"] = (method, ...rest) => {
      const response = transport.unary(method, ...rest);
      const release = this.#release;
      if (release === undefined) return response;
      this.#held.push({ name: `${method.parent.name}.${method.name}`, response });
      return response.finally(() => release.promise);
    };
    return { ...transport, unary };
  }

  /** Runs `task`, and returns its result and the sorted method names of each round trip that it waited for. */
  async count<T>(task: () => Promise<T>): Promise<{ result: T; trips: string[][] }> {
    const trips: string[][] = [];
    let isDone = false;
    this.#held = [];
    this.#release = Promise.withResolvers();
    const result = task();
    void Promise.allSettled([result]).then(() => {
      isDone = true;
    });
    for (await this.#waitUntilIdle(); !isDone; await this.#waitUntilIdle()) {
      const names = this.#held.splice(0).map(({ name }) => name);
      if (names.length > 0) trips.push(names.sort());
      this.#release.resolve();
      this.#release = Promise.withResolvers();
    }
    this.#release.resolve();
    this.#release = undefined;
    return { result: await result, trips };
  }

  async #waitUntilIdle(): Promise<void> {
    for (let seen = -1; seen !== this.#held.length;) {
      seen = this.#held.length;
      await Promise.allSettled(this.#held.map(({ response }) => response));
      await new Promise(setImmediate);
    }
  }
}
