import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import type { Network } from "../network/network.ts";
import type { UpdatedNetworkOptions } from "../network/signed-network.ts";
import type { NetworkUpdate } from "../network/stored-network.ts";
import { indexedDbStore } from "../store/indexed-db-store.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { checkOpenOptions, requireStoreType, SHARED_OPEN_OPTIONS } from "../wallet/check-open-options.ts";
import { guardLog } from "../wallet/log-entry.ts";
import { createPageWallet } from "../worker/create-page-wallet.ts";
import type { PageWallet, PageWalletOptions } from "../worker/page-wallet.ts";
import type { ReceivedState } from "../worker/served-wallet.ts";
import { createAppVisibility } from "./app-visibility.ts";
import { chooseEngine, type EngineChoice, type EngineKind, type Platform } from "./choose-engine.ts";
import { copyData } from "./copy-data.ts";
import { startInApp } from "./in-app-engine.ts";
import { peers } from "./peers.ts";
import { restartableMethods } from "./restartable-methods.ts";
import { makeRestartable } from "./restartable-objects.ts";
import { Session, unlessInterrupted } from "./session.ts";
import { sqliteStore } from "./sqlite-store.ts";
import { Supervisor } from "./supervisor.ts";
import { startHostedWebView } from "./wallet-host.ts";

export interface NativeWalletOptions extends Omit<PageWalletOptions, "account" | "store" | "worker"> {
  /**
   * The account, as a recovery phrase or other plain data. A copy stays in the app's memory while the wallet is open, so
   * that a WebView can be restarted. There is no `signer` option, so Ledger devices are not supported.
   */
  readonly account: PageWalletOptions["account"];
  /**
   * The name of the database that stores the wallet, or a custom store, which the caller must close. A name refers to
   * expo-sqlite on iOS and Android, and to IndexedDB on the web. Use one name for each network. It is required except on
   * a devnet. Pass `memoryStore()` to keep the wallet only until the app's process ends.
   */
  readonly store?: string | Store;
  /** The engine to use. If it is unavailable, opening fails. Defaults to the fastest available engine. */
  readonly engine?: EngineKind;
  /** Called when the wallet's WebView has stopped, or has not responded for a minute. The wallet reopens automatically. */
  readonly onRestart?: (reason: string) => void;
}

/** A wallet in a React Native app. It has the same methods with every engine. `engine` is the current one. */
export type NativeWallet = PageWallet & {
  /** The engine in which the wallet currently runs, and the reason for that choice. */
  readonly engine: EngineChoice;
};

const THIS_PLATFORM: Platform = {
  hasWebAssembly: typeof WebAssembly !== "undefined",
  startInApp,
  startWebView: startHostedWebView,
};

/**
 * Opens a wallet in the fastest engine that the React Native app has.
 *
 * The wallet does not run while the app is suspended, and its calls continue afterwards. If the system stops its WebView,
 * it reopens in a new one and repeats the interrupted calls. If that fails, a call rejects with `WorkerUnavailable`. A call
 * that may have sent a payment rejects with `OutcomeUnknown` instead, and `data.idempotencyKey` identifies the payment.
 *
 * The wallet does not repeat `merge`, `gifts.claim`, `gifts.cancel` or a call that offers, accepts or cancels a swap. If one
 * is interrupted, it rejects with `OutcomeUnknown`. Before you call it again, sync, wait for the payments in `openPayments`,
 * and check `gifts.list()` or `swaps.list()`.
 *
 * @param options The account, its network and its store.
 * @returns The wallet. It has the methods of `OpenWallet`, but they return promises.
 * @throws `WorkerUnavailable` if no engine starts.
 * @throws Any error that the main entry point's `openWallet` throws.
 * @example
 * ```ts
 * import { formatAmount, openWallet, testnet } from "@mobilecoin-ts/client/react-native";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * const wallet = await openWallet({ network: testnet, account: mnemonic, store: "wallet" });
 * console.log(wallet.engine.kind, formatAmount((await wallet.sync()).amounts().total));
 * ```
 */
export function openWallet(options: NativeWalletOptions): Promise<NativeWallet>;
export async function openWallet(options: NativeWalletOptions, ...extra: unknown[]): Promise<NativeWallet> {
  rejectExtraArguments("openWallet(options)", extra, "put all options in one object");
  return openWalletOn(THIS_PLATFORM, options);
}

/**
 * Generates a random recovery phrase of 24 English words, without loading cryptography into the app if a WebView is
 * available.
 *
 * @returns The words, separated by spaces. Anyone who has them can spend the account's funds.
 * @throws `WorkerUnavailable` if no engine starts, or if the WebView stops during the call.
 * @example
 * ```ts
 * import { generateMnemonic } from "@mobilecoin-ts/client/react-native";
 *
 * const phrase = await generateMnemonic();
 * ```
 */
export function generateMnemonic(): Promise<string>;
export async function generateMnemonic(...extra: unknown[]): Promise<string> {
  rejectExtraArguments("generateMnemonic()", extra);
  const { first } = await chooseEngine(THIS_PLATFORM);
  const session = new Session(first);
  try {
    return await (await session.services).generateMnemonic();
  } catch (cause) {
    throw new SdkError("WorkerUnavailable", "cannot generate a recovery phrase; retry", { cause });
  } finally {
    await session.end(undefined);
  }
}

/**
 * Verifies a signed network description in the fastest available engine.
 *
 * Pass a `store`, so that an accepted file applies offline and cannot be rolled back. A stored file still applies after
 * it has expired, and is ignored if it is damaged or its signer is no longer pinned. If the user clears the app's data,
 * only the built-in `asOf` and each file's expiry date limit a rollback.
 *
 * Render `WalletHost` before you call this function.
 *
 * @param network The description that is built into the app, or the URL of a devnet.
 * @param signedFile The downloaded file, or undefined to use only the stored one.
 * @param keys The pinned Ed25519 public keys, 32 bytes each.
 * @param options The store for the accepted file, and the time against which the expiry date is checked.
 * @returns Whichever of `network`, the stored file and `signedFile` has the latest `asOf`.
 * @throws `InvalidNetwork` if `signedFile` is malformed.
 * @throws `NetworkNotTrusted` if no pinned key signed the file, it is for a different chain, or it has expired.
 * @throws `WorkerUnavailable` if no engine starts.
 * @throws Any error from the store.
 * @example
 * ```ts
 * import { type Network, updatedNetwork } from "@mobilecoin-ts/client/react-native";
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
  options?: UpdatedNetworkOptions & {
    /** The name of the database that stores the accepted file, or a custom store, which the caller must close. */
    readonly store?: string | Store;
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
  const { store, ...checked } = checkOptions("updatedNetwork", options, { store: "custom", time: "date" });
  requireStoreType("updatedNetwork", store, "remote");
  return updateNetworkOn(THIS_PLATFORM, { network, signedFile, keys, options: checked }, store);
}

export async function updateNetworkOn(
  platform: Platform,
  update: NetworkUpdate,
  given: string | Store = memoryStore(),
): Promise<Network> {
  const store = typeof given === "string" ? namedStore(given) : given;
  const session = new Session((await chooseEngine(platform)).first);
  try {
    return await (await session.services).updateNetwork(update, session.share(store));
  } catch (cause) {
    unlessInterrupted(cause);
    throw new SdkError("WorkerUnavailable", "the WebView stopped during a network update; retry", { cause });
  } finally {
    await session.end(undefined);
    if (store !== given) await store.close();
  }
}

export async function openWalletOn(
  platform: Platform,
  unchecked: NativeWalletOptions,
  clock: Clock = systemClock,
): Promise<NativeWallet> {
  const checked = checkOpenOptions(
    unchecked,
    { ...SHARED_OPEN_OPTIONS, engine: "string", onRestart: "function" },
    "remote",
  );
  // A devnet wallet without a store still needs one in the app, to survive a restart of its engine.
  const { store: given = memoryStore(), engine: kind, onRestart, ...options } = checked;
  // Without a copy, a restart would open a different, public account if the caller had erased its keys.
  const wanted = copyData({
    ...options,
    isDefaultStore: checked.store === undefined,
    log: guardLog(options.log),
    subaddresses: [...(options.subaddresses ?? [])],
  });
  const store = typeof given === "string" ? namedStore(given) : given;
  const engine = await chooseEngine(platform, kind);
  let publish: ((state: ReceivedState) => void) | undefined;
  const supervisor: Supervisor = new Supervisor({
    ...{ engine, wanted, store, clock, onRestart },
    onState: (state) => publish?.(state),
    onObject: (copy, generation) => {
      hideGiftCode(copy);
      makeRestartable(copy, generation, supervisor);
    },
  });
  const release = async (reason: unknown) => {
    await supervisor.end(reason);
    if (store !== given) await store.close();
  };
  try {
    const wallet = await createPageWallet(
      async (listener) => {
        publish = listener;
        const { state } = await supervisor.run(async (instance) => instance);
        return { methods: restartableMethods(supervisor), state };
      },
      release,
      createAppVisibility(),
    );
    const native = Object.assign(wallet, { engine: supervisor.engine });
    return Object.defineProperty(native, "engine", { get: () => supervisor.engine });
  } catch (error) {
    await release(error);
    throw error;
  }
}

/** Keeps a gift's secret code out of logs. It is a getter in the engine, but arrives as an ordinary property. */
function hideGiftCode(copy: object): void {
  if ("code" in copy && "createdIn" in copy) Object.defineProperty(copy, "code", { enumerable: false });
}

function namedStore(name: string): Store {
  const isNative = peers["expo-sqlite"] !== undefined;
  return isNative ? sqliteStore(name) : indexedDbStore(name);
}
