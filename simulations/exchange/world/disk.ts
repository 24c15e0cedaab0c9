import type { Store } from "@mobilecoin-ts/sdk";

/** Runs an I/O operation of a process, which may crash before or after it. */
export type Step = <T>(work: () => Promise<T>) => Promise<T>;

/** A store that outlives the processes that use it. */
export class Disk {
  readonly #records: Map<string, Uint8Array>;

  constructor(records: ReadonlyMap<string, Uint8Array> = new Map()) {
    this.#records = new Map(records);
  }

  /** Returns a snapshot of all records, which is what a backup contains. */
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
