import { lmdbStore } from "@mobilecoin-ts/sdk/files";
import { lockDirectory, storeDirectoryOf, waitForFolder } from "../backup/service-directory.ts";
import type { WalletEngine } from "../engine/engine.ts";
import { type EngineOptions, openEngine } from "../engine/open-engine.ts";
import { takeOver } from "../takeover/migrate.ts";
import type { ForeignWallet } from "../takeover/source-wallet.ts";
import { type ServeOptions, serveEngine } from "./serve-engine.ts";

export interface WalletServiceOptions
  extends Pick<EngineOptions, "passphrase" | "network" | "watcher" | "merging" | "scryptCostLog2">,
    ServeOptions {
  /** The data directory, which is created if necessary. */
  readonly folder: string;
  /**
   * Enables standby mode. If another service holds the directory, this service waits for it to be released, then
   * continues from the stored state. The signal aborts the wait.
   */
  readonly standby?: { readonly signal?: AbortSignal };
  /** A full-service or mobilecoind wallet to migrate: see `takeOver`. */
  readonly takesOver?: ForeignWallet;
}

export interface WalletService extends AsyncDisposable {
  readonly engine: WalletEngine;
  /** The URL of the JSON-RPC API, the feeds, `/ready` and `/metrics`. */
  readonly url: string;
  /**
   * Stops accepting calls, waits for in-flight calls to finish and stores the state. Pending payments resume at the
   * next start.
   */
  close(): Promise<void>;
}

/**
 * Starts the whole wallet service: its engine, all its APIs with their guard, feeds, webhooks and metrics.
 *
 * @throws WalletServiceError `InUse` if another process holds the directory, and any error from `openEngine`;
 * ServiceError `Listen`, `AccessPolicy`
 */
export async function startWalletService(options: WalletServiceOptions): Promise<WalletService> {
  const { folder } = options;
  await using parts = new AsyncDisposableStack();
  const lock =
    options.standby === undefined ? lockDirectory(folder) : await waitForFolder(folder, options.standby);
  parts.adopt(lock, (taken) => taken.close());
  const store = lmdbStore(storeDirectoryOf(folder));
  parts.defer(() => store.close());
  const engine = parts.use(await openEngine({ ...options, store }));
  if (options.takesOver !== undefined) await takeOver(engine, options.takesOver);
  const { url } = parts.use(await serveEngine(engine, options));
  const running = parts.move();
  const close = () => running.disposeAsync();
  return { engine, url, close, [Symbol.asyncDispose]: close };
}
