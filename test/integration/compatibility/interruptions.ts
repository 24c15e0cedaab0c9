/** Runs a wallet's first use once for each of its writes, as a process that is killed at that write. */
import { memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { expect } from "vitest";

/** One process on a copy of the stores. */
export interface Process {
  /** Returns this process's view of a store. All of its views fail together. */
  connect(store: Store): Store;
  /** Resolves like `work`, or rejects as soon as the process is killed. */
  untilKilled<T>(work: Promise<T>): Promise<T>;
}

/** Returns an in-memory copy of a store. */
export async function copyStore(source: Store): Promise<Store> {
  const copy = memoryStore();
  for (const name of await source.names("")) {
    const bytes = await source.get(name);
    await copy.update(name, () => bytes);
  }
  return copy;
}

/** Returns a process whose stores reject every write after the first `writes`. */
function startProcess(writes = Number.POSITIVE_INFINITY): Process & { readonly isKilled: boolean } {
  const killed = Promise.withResolvers<never>();
  // The process can be killed while nothing waits for it.
  killed.promise.catch(() => {});
  let count = 0;
  return {
    get isKilled() {
      return count > writes;
    },
    untilKilled: (work) => Promise.race([work, killed.promise]),
    connect: (store) => ({
      get: (name) => store.get(name),
      names: (prefix) => store.names(prefix),
      close: async () => {},
      async update(name, change) {
        if (++count <= writes) return store.update(name, change);
        killed.reject(new Error("the process was killed"));
        return killed.promise;
      },
    }),
  };
}

/**
 * Checks that a run which follows a kill at any write has the same result as an undisturbed run, and returns that result.
 *
 * @param prepare Copies the data, and returns a function that opens and uses that copy.
 */
export async function checkEveryKill<T>(
  prepare: () => Promise<(process: Process) => Promise<T>>,
): Promise<T> {
  const expected = await (await prepare())(startProcess());
  for (let writes = 0; ; writes++) {
    const run = await prepare();
    const process = startProcess(writes);
    await run(process).catch((error: unknown) => {
      if (!process.isKilled) throw error;
    });
    expect(await run(startProcess()), `after ${writes} writes`).toEqual(expected);
    if (process.isKilled) continue;
    expect(writes).toBeGreaterThan(0);
    return expected;
  }
}
