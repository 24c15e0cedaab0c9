import { reasonOf } from "@mobilecoin-ts/runtime";
import { getDefaultProxy } from "@mobilecoin-ts/runtime/internal";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import type { Network } from "../network/network.ts";
import type { UpdatedNetworkOptions } from "../network/signed-network.ts";
import type { NetworkUpdate } from "../network/stored-network.ts";
import { shareStore } from "../store/remote-store.ts";
import { checkOpenOptions, SHARED_OPEN_OPTIONS } from "../wallet/check-open-options.ts";
import { guardLog } from "../wallet/log-entry.ts";
import { closed, createPageWallet } from "./create-page-wallet.ts";
import { Link } from "./link.ts";
import type { PageWallet, PageWalletOptions } from "./page-wallet.ts";
import { NETWORK_WANTED, type ServedWallet, WALLET_WANTED, type WantedWallet } from "./served-wallet.ts";

/**
 * Opens a wallet in a web worker, so that cryptography never blocks the page.
 *
 * After its first sync, the worker uses its idle time to prepare for a payment, as `warmUp` does.
 *
 * A page without a bundler can import this API from `lib/sdk/browser.js`, the single-file build in the full package.
 *
 * @param options The account, its network and the name of its IndexedDB database.
 * @returns The wallet. It has the methods of `OpenWallet`, but they return promises: see `PageWallet`.
 * @throws `WorkerUnavailable` if the worker fails to start, for example because of the page's Content Security Policy.
 * @throws Any error that the main entry point's `openWallet` throws in the worker.
 * @example
 * ```ts
 * import { formatAmount, openWallet, testnet } from "@mobilecoin-ts/client/worker";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * // `store` is the name of an IndexedDB database.
 * const wallet = await openWallet({ network: testnet, account: mnemonic, store: "wallet" });
 * const snapshot = await wallet.sync();
 * document.title = formatAmount(snapshot.amounts().total);
 * ```
 */
export function openWallet(options: PageWalletOptions): Promise<PageWallet>;
export async function openWallet(options: PageWalletOptions, ...extra: unknown[]): Promise<PageWallet> {
  rejectExtraArguments("openWallet(options)", extra, "put all options in one object");
  const {
    worker: providedWorker,
    store,
    ...checked
  } = checkOpenOptions(options, { ...SHARED_OPEN_OPTIONS, worker: "object" }, "remote");
  const { connect = {} } = checked;
  // A dedicated worker inherits neither kind of proxy. The application sets up the proxy in a worker that it provides.
  if (
    ("proxy" in connect && connect.proxy !== undefined) ||
    (providedWorker === undefined && getDefaultProxy() !== undefined)
  ) {
    throw proxyBypassed();
  }
  const wanted: WantedWallet = {
    ...checked,
    store: typeof store === "object" ? shareStore(store) : store,
    log: guardLog(checked.log),
    subaddresses: [...(checked.subaddresses ?? [])],
  };
  // `begin` calls `serveWallet` in the worker, and resolves with its return value.
  return connectWorker(providedWorker, WALLET_WANTED, (link, end) =>
    createPageWallet((onState) => link.begin(wanted, onState) as Promise<ServedWallet>, end),
  );
}

/**
 * Verifies a signed network description in a web worker.
 *
 * Pass a `store`, so that an accepted file applies offline and cannot be rolled back. A stored file still applies after
 * it has expired, and is ignored if it is damaged or its signer is no longer pinned. If the user clears the app's data,
 * only the built-in `asOf` and each file's expiry date limit a rollback.
 *
 * @param network The description that is built into the app, or the URL of a devnet.
 * @param signedFile The downloaded file, or undefined to use only the stored one.
 * @param keys The pinned Ed25519 public keys, 32 bytes each.
 * @param options The store for the accepted file, the worker, and the time against which the expiry date is checked.
 * @returns Whichever of `network`, the stored file and `signedFile` has the latest `asOf`.
 * @throws `InvalidNetwork` if `signedFile` is malformed.
 * @throws `NetworkNotTrusted` if no pinned key signed the file, it is for a different chain, or it has expired.
 * @throws `WorkerUnavailable` if the worker fails to start.
 * @throws Any error from the store.
 * @example
 * ```ts
 * import { type Network, updatedNetwork } from "@mobilecoin-ts/client/worker";
 *
 * function loadNetwork(builtIn: Network, download: Promise<string>, key: Uint8Array) {
 *   const apply = (file?: string) => updatedNetwork(builtIn, file, [key], { store: "network" });
 *   return download.then(apply).catch(() => apply());
 * }
 * ```
 */
export function updatedNetwork(
  network: Network | string,
  signedFile: string | undefined,
  keys: readonly Uint8Array[],
  options?: UpdatedNetworkOptions &
    Pick<PageWalletOptions, "worker"> & {
      /** The name of the IndexedDB database that stores the accepted file. */
      readonly store?: string;
    },
): Promise<Network>;
export async function updatedNetwork(
  network: Network | string,
  signedFile: string | undefined,
  keys: readonly Uint8Array[],
  options: Parameters<typeof updatedNetwork>[3] = {},
  ...extra: unknown[]
): Promise<Network> {
  rejectExtraArguments(
    "updatedNetwork(network, signedFile, keys, options)",
    extra,
    "put all options in one object",
  );
  const { store, worker, ...checked } = checkOptions("updatedNetwork", options, {
    store: "string",
    worker: "object",
    time: "date",
  });
  if (typeof network === "string" && worker === undefined && getDefaultProxy() !== undefined)
    throw proxyBypassed();
  const update: NetworkUpdate = { network, signedFile, keys, options: checked };
  return connectWorker(worker, NETWORK_WANTED, async (link, end) => {
    // `begin` calls `serveNetworkUpdate` in the worker.
    const newest = (await link.begin(update, store)) as Network;
    end(closed());
    return newest;
  });
}

function proxyBypassed(): SdkError {
  return new SdkError(
    "WorkerUnavailable",
    "the wallet's worker would bypass the proxy; use openWallet from the SDK's main entry point, or set up the proxy in your own worker",
  );
}

/** Links to the provided worker or a dedicated one, and returns the result of `begin`. Ends the link if `begin` fails. */
async function connectWorker<T>(
  providedWorker: PageWalletOptions["worker"],
  message: string,
  begin: (link: Link, end: (reason: SdkError) => void) => Promise<T>,
): Promise<T> {
  const own = providedWorker === undefined ? await startOwn() : undefined;
  const { port1, port2 } = new MessageChannel();
  const link = new Link(port1);
  const end = (reason: SdkError) => {
    link.close(reason);
    own?.terminate();
  };
  const fail = (event: ErrorEvent) => end(notStarted(event.message));
  own?.addEventListener("error", fail);
  (own ?? providedWorker)?.postMessage(message, [port2]);
  try {
    const result = await begin(link, end);
    own?.removeEventListener("error", fail);
    return result;
  } catch (error) {
    end(closed());
    throw error;
  }
}

async function startOwn(): Promise<Worker> {
  const { startWorker } = await import("./start-worker.ts");
  try {
    return await startWorker();
  } catch (error) {
    throw notStarted(reasonOf(error), error);
  }
}

/** @param reason The browser's message. A worker whose script was not loaded fails without one. */
function notStarted(reason: string | undefined, cause?: unknown): SdkError {
  return new SdkError("WorkerUnavailable", `the wallet's worker failed to start${explainFailure(reason)}`, {
    cause,
  });
}

/** Returns the end of the error message, which advises a change to the policy only if that change can help. */
function explainFailure(reason: string | undefined): string {
  const allowWorker =
    "allow `worker-src blob:` in the page's Content Security Policy, or pass your own worker";
  if (!reason) return `: ${allowWorker}`;
  if (/Trusted ?(Type|ScriptURL)|require-trusted-types-for/i.test(reason))
    return ", because the Content Security Policy requires Trusted Types (`require-trusted-types-for`): pass your own worker, or create a default policy whose `createScriptURL` accepts the page's blob: URLs";
  // Some browsers throw a `SecurityError` from the constructor instead of dispatching an event.
  if (/^SecurityError|Failed to construct 'Worker'|operation is insecure/.test(reason))
    return ` (${reason}): ${allowWorker}`;
  // The worker's script threw. If WebAssembly is blocked, its error names the directive.
  return `: ${reason.replace(/^(Uncaught )?\w*Error: /, "")}`;
}
