import { rejectExtraArguments } from "../known-fields.ts";
import { makeDisposable } from "./disposable-store.ts";
import { requireStoreName, type Store } from "./store.ts";

const memoryStores = new WeakSet<Store>();

/** Returns whether `memoryStore` created this store, in which case moving data to it frees no memory. */
export function isMemoryStore(store: Store): boolean {
  return memoryStores.has(store);
}

/**
 * Returns an in-memory store, whose contents are lost when the process exits.
 *
 * Use it in tests, or for wallets that must not persist anything.
 *
 * @returns An empty store to pass to `openWallet`.
 * @example
 * ```ts
 * import { memoryStore, openWallet, testnet } from "@mobilecoin-ts/client";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * await using wallet = await openWallet({ network: testnet, account: mnemonic, store: memoryStore() });
 * ```
 */
export function memoryStore(): Store & AsyncDisposable;
export function memoryStore(...extra: unknown[]): Store & AsyncDisposable {
  rejectExtraArguments("memoryStore()", extra, "to persist a wallet, use fileStore or indexedDbStore");
  const records = new Map<string, Uint8Array>();
  const store: Store = {
    async get(name) {
      requireStoreName(name);
      return records.get(name)?.slice();
    },
    async update(name, change) {
      requireStoreName(name);
      const next = change(records.get(name)?.slice());
      if (next === undefined) records.delete(name);
      else records.set(name, next.slice());
      return next;
    },
    async names(prefix) {
      return [...records.keys()].filter((name) => name.startsWith(prefix)).sort();
    },
    async close() {},
  };
  memoryStores.add(store);
  return makeDisposable(store);
}
