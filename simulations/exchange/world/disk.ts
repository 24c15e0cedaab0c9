import type { Store } from "@mobilecoin-ts/sdk";

/** Runs one I/O operation for a simulated process. The process may crash before or after the operation. */
export type Step = <T>(work: () => Promise<T>) => Promise<T>;

/** A store that outlives the processes that use it. */
export class Disk {
  readonly #records: Map<string, Uint8Array>;

  constructor(records: ReadonlyMap<string, Uint8Array> = new Map()) {
    this.#records = new Map(records);
  }

  /** Returns a copy of all records, to simulate a backup. */
  copy(): Disk {
    return new Disk(this.#records);
  }

  storeFor(step: Step): Store {
    const get = (name: string) => this.#records.get(name)?.slice();
    return {
      get: (name) => step(async () => get(name)),
      update: (name, change) =>
        step(async () => {
          const next = change(get(name));
          if (next === undefined) this.#records.delete(name);
          else this.#records.set(name, next.slice());
          return next;
        }),
      names: (prefix) =>
        step(async () => [...this.#records.keys()].filter((name) => name.startsWith(prefix)).sort()),
      close: async () => undefined,
    };
  }
}
