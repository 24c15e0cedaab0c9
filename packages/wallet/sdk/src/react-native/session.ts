import { SdkError } from "../error.ts";
import { type RemoteStore, shareStore } from "../store/remote-store.ts";
import type { Store } from "../store/store.ts";
import { Link } from "../worker/link.ts";
import { type Engine, type EngineServices, ITEMS_PER_MESSAGE } from "./engine.ts";
import { relay } from "./relayed-fetch.ts";

const interruptions = new WeakSet<object>();

/** Returns whether a call failed because its engine crashed, in which case it may or may not have taken effect. */
export function isInterruption(error: unknown): boolean {
  return typeof error === "object" && error !== null && interruptions.has(error);
}

/** Rethrows an error, unless it is an interruption. */
export function unlessInterrupted(error: unknown): void {
  if (!isInterruption(error)) throw error;
}

/** The app's connection to one engine. */
export class Session {
  readonly services: Promise<EngineServices>;
  readonly #link: Link;
  readonly #writes = new Set<Promise<unknown>>();

  constructor(engine: Engine, onObject: (copy: object) => void = () => {}) {
    this.#link = new Link(engine.channel, undefined, { itemsPerMessage: ITEMS_PER_MESSAGE, onObject });
    this.services = this.#link.begin(relay) as Promise<EngineServices>;
    void engine.crashed.then((reason) => this.interrupt(reason));
  }

  /** Disconnects the engine. Pending and future calls reject with an interruption. */
  interrupt(reason: string): void {
    const advice =
      "sync, and then check `openPayments`, or `swaps.list()` for an offer, before you repeat it";
    const error = new SdkError(
      "OutcomeUnknown",
      `the call was interrupted (${reason}), so it may have taken effect: ${advice}`,
    );
    interruptions.add(error);
    this.#link.close(error);
  }

  /** Returns the engine's view of a store. */
  share(store: Store): RemoteStore {
    const remote = shareStore(store);
    return {
      ...remote,
      swap: (name, seen, next) => {
        const write = remote.swap(name, seen, next).finally(() => this.#writes.delete(write));
        this.#writes.add(write);
        return write;
      },
    };
  }

  /** Stops the engine. Resolves when the writes that it started have finished, so that a successor sees them all. */
  async end(reason: unknown): Promise<void> {
    this.#link.close(reason);
    await Promise.allSettled(this.#writes);
  }
}
