import type { Store } from "@mobilecoin-ts/sdk";
import { VaultError } from "../error.ts";

const TIMEOUT_MS = 10_000;

/**
 * Returns a store whose requests throw `StorageUnavailable` if the browser does not respond, so that one lost request
 * cannot block those queued behind it. A write that timed out may still take effect.
 */
export function withTimeout(store: Store): Store {
  const limit = <T>(request: Promise<T>): Promise<T> => {
    const { promise, reject } = Promise.withResolvers<never>();
    const timer = setTimeout(() => {
      // Closing the connection makes the next request open a new one. The caller gets the timeout even if this fails.
      store.close().catch(() => {});
      reject(
        new VaultError("StorageUnavailable", "the browser's storage did not respond: try again", {
          retryable: true,
        }),
      );
    }, TIMEOUT_MS);
    return Promise.race([request, promise]).finally(() => clearTimeout(timer));
  };
  return {
    get: (name) => limit(store.get(name)),
    names: (prefix) => limit(store.names(prefix)),
    update: (name, change) => limit(store.update(name, change)),
    close: () => store.close(),
  };
}
