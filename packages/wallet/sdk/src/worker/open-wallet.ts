import { reasonOf } from "@mobilecoin-ts/runtime";
import { getDefaultProxy } from "@mobilecoin-ts/runtime/internal";
import { SdkError } from "../error.ts";
import { Link } from "./link.ts";
import type { PageWallet, PageWalletOptions } from "./page-wallet.ts";
import { type ServedWallet, WALLET_WANTED } from "./served-wallet.ts";
import { closed, walletBehind } from "./wallet-behind.ts";

/**
 * Opens a wallet in a web worker, so that cryptography never blocks the page. The result has the methods of
 * `OpenWallet`, but they return promises: see `PageWallet`.
 *
 * @throws SdkError `WorkerUnavailable`, or any error that the SDK's `openWallet` throws in the worker.
 * @example
 * ```ts
 * import { formatAmount, openWallet, testnet } from "mobilecoin-ts/sdk/worker";
 *
 * // `store` is the name of an IndexedDB database.
 * const wallet = await openWallet({ network: testnet, account: mnemonic, store: "wallet" });
 * const snapshot = await wallet.sync();
 * document.title = formatAmount(snapshot.amounts().total);
 * ```
 */
export async function openWallet({
  worker: providedWorker,
  ...options
}: PageWalletOptions): Promise<PageWallet> {
  const { connect = {} } = options;
  // A dedicated worker inherits neither kind of proxy. The application sets up the proxy in a worker that it provides.
  if (
    ("proxy" in connect && connect.proxy !== undefined) ||
    (providedWorker === undefined && getDefaultProxy() !== undefined)
  ) {
    throw new SdkError(
      "WorkerUnavailable",
      "the wallet's worker would bypass the proxy; use openWallet from the SDK's main entry point, or set up the proxy in your own worker",
    );
  }
  const own = providedWorker === undefined ? await startOwn() : undefined;
  const { port1, port2 } = new MessageChannel();
  const link = new Link(port1);
  const end = (reason: SdkError) => {
    link.close(reason);
    own?.terminate();
  };
  const fail = ({ message }: ErrorEvent) => end(notStarted(message));
  own?.addEventListener("error", fail);
  (own ?? providedWorker)?.postMessage(WALLET_WANTED, [port2]);
  try {
    const wanted = { ...options, subaddresses: [...(options.subaddresses ?? [])] };
    // `begin` calls `serveWallet` in the worker, and resolves with its return value.
    const wallet = await walletBehind((onState) => link.begin(wanted, onState) as Promise<ServedWallet>, end);
    own?.removeEventListener("error", fail);
    return wallet;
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

function notStarted(reason: string, cause?: unknown): SdkError {
  return new SdkError(
    "WorkerUnavailable",
    `the wallet's worker failed to start (${reason}): allow \`worker-src blob:\` in the page's Content Security Policy, or pass your own worker`,
    { cause },
  );
}
