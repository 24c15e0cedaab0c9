import { SdkError } from "../error.ts";
import type { Store } from "../store/store.ts";
import { Link } from "../worker/link.ts";
import { type Engine, type EngineServices, ITEMS_PER_MESSAGE, type RemoteStore } from "./engine.ts";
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
    const advice = "sync, and then check `openPayments` before you repeat it";
    const error = new SdkError(
      "OutcomeUnknown",
      `the call was interrupted (${reason}), so it may have taken effect: ${advice}`,
    );
    interruptions.add(error);
    this.#link.close(error);
  }

  /** Returns the engine's view of a store. */
  share(store: Store): RemoteStore {
    return {
      get: (name) => store.get(name),
      names: (prefix) => store.names(prefix),
      swap: (name, seen, next) => {
        const write = swap(store, name, seen, next).finally(() => this.#writes.delete(write));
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

const CHANGED = new Error("the record has changed");

async function swap(store: Store, ...[name, seen, next]: Parameters<RemoteStore["swap"]>): Promise<boolean> {
  try {
    await store.update(name, (current) => {
      if (!isSame(current, seen)) throw CHANGED;
      return next;
    });
    return true;
  } catch (error) {
    if (error === CHANGED) return false;
    throw error;
  }
}

function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  if (a.length !== b.length) return false;
  // A record can have hundreds of kilobytes, and Hermes compares whole words four times as fast as bytes.
  const other = wordsOf(b);
  return wordsOf(a).every((word, index) => word === other[index]);
}

function wordsOf(bytes: Uint8Array): Int32Array {
  const words = new Int32Array(Math.ceil(bytes.length / Int32Array.BYTES_PER_ELEMENT));
  new Uint8Array(words.buffer).set(bytes);
  return words;
}
