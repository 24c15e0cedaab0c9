import type { Store } from "./store.ts";

/** A storage that supports compare-and-swap instead of transactions. */
export interface SwappingStorage extends Pick<Store, "get"> {
  /** Atomically replaces a record. Returns false, and changes nothing, if the record no longer equals `seen`. */
  swap(name: string, seen: Uint8Array | undefined, next: Uint8Array | undefined): Promise<boolean>;
}

/** Returns an implementation of `Store.update` that retries until no other writer has interfered. */
export function swappingUpdate(storage: SwappingStorage): Store["update"] {
  return async (name, change) => {
    for (;;) {
      const seen = await storage.get(name);
      const next = change(seen?.slice());
      if (await storage.swap(name, seen, next)) return next;
    }
  };
}
