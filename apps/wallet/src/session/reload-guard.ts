/** Prevents the page from unloading while it has the only copy of the vault. All reloads must use `reloadPage`. */
import type { Vault } from "../vault/vault.ts";

const CHECK_INTERVAL_MS = 3_000;

let guarded: { readonly vault: Vault; readonly onBlocked: () => void } | undefined;

/**
 * Checks regularly that the browser still stores `vault`. If it does not, `reloadPage` calls `onBlocked` instead of
 * reloading, and the browser asks before closing or leaving the page. Returns a function that stops guarding.
 */
export function guardVault(vault: Vault, onBlocked: () => void): () => void {
  guarded = { vault, onBlocked };
  const listening = new AbortController();
  const { signal } = listening;
  let isChecking = false;
  const check = async () => {
    if (isChecking) return;
    isChecking = true;
    // If a check fails, the next one retries.
    await vault.checkStorage().catch(() => {});
    isChecking = false;
  };
  const timer = setInterval(check, CHECK_INTERVAL_MS);
  addEventListener("focus", check, { signal });
  addEventListener("beforeunload", (event) => vault.isStorageCleared && event.preventDefault(), { signal });
  return () => {
    guarded = undefined;
    clearInterval(timer);
    listening.abort();
  };
}

export interface ReloadOptions {
  /** Runs before the reload, unless the vault is already known to exist only in memory. */
  readonly prepare?: () => unknown;
  /** The route to open. Defaults to the current one. */
  readonly hash?: string | undefined;
}

/** Reloads the page. Returns false, without reloading, if this tab has the only copy of the vault. */
export async function reloadPage({ prepare, hash }: ReloadOptions = {}): Promise<boolean> {
  let isBlocked = await hasOnlyCopy();
  if (!isBlocked && prepare !== undefined) {
    await prepare();
    isBlocked = await hasOnlyCopy();
  }
  if (isBlocked) {
    guarded?.onBlocked();
    return false;
  }
  if (hash !== undefined) location.hash = hash;
  location.reload();
  return true;
}

async function hasOnlyCopy(): Promise<boolean> {
  const vault = guarded?.vault;
  if (vault === undefined) return false;
  try {
    await vault.checkStorage();
  } catch {
    // Locking checks again on a new connection, and treats the vault as cleared if that fails too.
    await Promise.allSettled([vault.lock(), vault.checkStorage()]);
  }
  return vault.isStorageCleared;
}
