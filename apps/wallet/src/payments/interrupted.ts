/**
 * Remembers the payments that the user confirmed but the journal has not stored, so that none disappears silently. A
 * marker holds only random ids. It is in `localStorage`, which is written synchronously and is not part of a backup.
 */
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { CONFIRMED_PREFIX } from "../local-storage.ts";

const nameMarker = (scope: string, id: string) => `${CONFIRMED_PREFIX}${scope} ${id}`;

/** Runs `store`, which resolves once the journal has the payment. If it fails or the tab closes, a marker remains. */
export function markUntilStored<T>(scope: string, id: string, store: () => Promise<T>): Promise<T> {
  const marker = nameMarker(scope, id);
  const stored = navigator.locks.request(marker, async () => {
    const result = await store();
    dismissInterrupted(scope, id);
    return result;
  });
  withStorage((storage) => storage.setItem(marker, ""));
  return stored;
}

/** Returns the ids of the confirmed payments that were never stored. It waits for those that a tab is still building. */
export async function listInterrupted(scope: string, wallet: Pick<PageWallet, "payment">): Promise<string[]> {
  const prefix = nameMarker(scope, "");
  const markers = (withStorage(Object.keys) ?? []).filter((key) => key.startsWith(prefix));
  const ids: string[] = [];
  for (const marker of markers) {
    const id = marker.slice(prefix.length);
    if ((await navigator.locks.request(marker, () => wallet.payment(id))) === undefined) ids.push(id);
    else dismissInterrupted(scope, id);
  }
  return ids;
}

export function dismissInterrupted(scope: string, id: string): void {
  withStorage((storage) => storage.removeItem(nameMarker(scope, id)));
}

function withStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(localStorage);
  } catch {
    // A browser can block this storage. Only the reminder on Home is lost, and no funds depend on it.
    return undefined;
  }
}
