/** Lets a wallet in a worker or a WebView use a store that belongs to the application's thread. */
import type { Store } from "./store.ts";
import { type SwappingStorage, swappingUpdate } from "./swapping-update.ts";

/** A store as another thread sees it. An update's callback is synchronous, so it cannot cross a link. */
export type RemoteStore = SwappingStorage & Pick<Store, "names">;

/** Returns the view of a store that can be sent over a link. */
export function shareStore(store: Store): RemoteStore {
  return {
    get: (name) => store.get(name),
    names: (prefix) => store.names(prefix),
    swap: (...change) => swap(store, ...change),
  };
}

/** Returns a store that forwards to a shared one. Closing it has no effect, because the application closes its own store. */
export function openRemoteStore(remote: RemoteStore): Store {
  return { get: remote.get, names: remote.names, update: swappingUpdate(remote), close: async () => {} };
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
