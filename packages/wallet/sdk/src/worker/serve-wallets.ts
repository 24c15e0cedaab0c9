import { encodePrintable } from "@mobilecoin-ts/account";
import type { Snapshot } from "../account/snapshot.ts";
import { INTERNALS } from "../internals-key.ts";
import type { Network } from "../network/network.ts";
import { applyNetworkUpdate, type NetworkUpdate } from "../network/stored-network.ts";
import { indexedDbStore } from "../store/indexed-db-store.ts";
import { memoryStore } from "../store/memory-store.ts";
import { openRemoteStore } from "../store/remote-store.ts";
import { type OpenWalletOptions, openWalletWith } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { EventHub, type WalletEvent } from "../wallet/wallet-events.ts";
import { fieldsOf } from "./fields-of.ts";
import { type ChannelEnd, Link } from "./link.ts";
import type { PageWalletOptions } from "./page-wallet.ts";
import { readCode } from "./read-code.ts";
import type { PageTxOut, SentSnapshot } from "./sent-snapshot.ts";
import { NETWORK_WANTED, type ServedWallet, WALLET_WANTED, type WantedWallet } from "./served-wallet.ts";

/** The event target that receives a page's messages, normally the worker's global scope. */
export interface MessageTarget {
  addEventListener(
    type: "message",
    listener: (event: { readonly data: unknown; readonly ports: readonly ChannelEnd[] }) => void,
  ): void;
}

/** Options set by the worker, such as a custom store or signer. They override the page's options. */
export type OwnOptions = Partial<OpenWalletOptions>;

type Method = (...args: readonly never[]) => unknown;
type Fields = Readonly<Record<string, unknown>>;
type ExposedWallet = Pick<ServedWallet, "reportPayments"> & {
  readonly methods: Fields;
  readonly state: Fields;
};

/**
 * Serves wallets from this worker to the page that started it.
 *
 * @param own Options that override the page's, or a function that returns them for each wallet. If the worker manages
 * accounts, the page can pass an arbitrary account identifier as `account`, and never has access to the keys.
 * @example
 * ```ts
 * import { serveWallets } from "mobilecoin-ts/sdk/worker/serve";
 *
 * // wallet-worker.ts. In the page, pass this worker to openWallet as `worker`.
 *
 * serveWallets();
 * ```
 */
export function serveWallets(
  own:
    | OwnOptions
    | ((wanted: Omit<PageWalletOptions, "store"> & { readonly store?: string }) => Promise<OwnOptions>) = {},
  scope: MessageTarget = globalThis,
): void {
  const ownFor = typeof own === "function" ? own : async () => own;
  scope.addEventListener("message", ({ data, ports: [port] }) => {
    if (port === undefined) return;
    if (data === NETWORK_WANTED) {
      const store = typeof own === "function" ? undefined : own.store;
      new Link(
        port,
        store === undefined
          ? serveNetworkUpdate
          : (update: NetworkUpdate) => applyNetworkUpdate(update, store),
      );
    }
    if (data !== WALLET_WANTED) return;
    new Link(port, async (wanted: WantedWallet, sendState: (state: Fields) => void) => {
      const { store, ...options } = wanted;
      return serveWallet(
        wanted,
        await ownFor(typeof store === "string" ? { ...options, store } : options),
        sendState,
      );
    });
  });
}

async function serveNetworkUpdate(update: NetworkUpdate, name: string | undefined): Promise<Network> {
  const store = name === undefined ? memoryStore() : indexedDbStore(name);
  return applyNetworkUpdate(update, store).finally(() => store.close());
}

/**
 * Opens a wallet, and returns the object that the page receives as a `ServedWallet`.
 *
 * @param warmsUp Whether to prepare for the first payment after the first sync. This blocks the current thread.
 */
export async function serveWallet(
  { network, store: wantedStore, connect, isDefaultStore, ...wanted }: WantedWallet,
  own: OwnOptions,
  sendState: (state: Fields) => void,
  warmsUp = true,
): Promise<ExposedWallet> {
  const store =
    typeof wantedStore === "string"
      ? indexedDbStore(wantedStore)
      : wantedStore && openRemoteStore(wantedStore);
  const events = new EventHub();
  // The worker's own connection overrides the page's network together with its connection options.
  const hasOwnConnection = own.network !== undefined && !("consensus" in own.network);
  const options = {
    ...wanted,
    ...(connect && !hasOwnConnection && { connect }),
    ...own,
    ...(store && own.store === undefined && { store }),
    network: own.network ?? network,
  };
  const wallet = await openWalletWith(options, events, isDefaultStore);
  return exposeWallet(wallet, events, sendState, { warmsUp, store });
}

/**
 * Returns the methods and the state that a page receives for an open wallet.
 *
 * @param options `store` is closed together with the wallet.
 */
export function exposeWallet(
  wallet: OpenWallet,
  events: EventHub,
  sendState: (state: Fields) => void,
  { warmsUp, store }: { readonly warmsUp: boolean; readonly store?: { close(): unknown } | undefined },
): ExposedWallet {
  let lastSent = wallet.snapshot;
  const notifyChange = () => {
    if (wallet.snapshot === lastSent) return;
    lastSent = wallet.snapshot;
    sendState(stateOf(wallet));
  };
  const stop = events.watch(notifyChange);
  /** Wraps a method so that the page receives the wallet's updated state before the method's result. */
  const notifying =
    (method: Method): Method =>
    async (...args) => {
      const result = await method(...args);
      notifyChange();
      return result;
    };
  let isWarm = false;
  /** Prepares for a payment while the worker is idle. */
  const warmUp = () => {
    if (isWarm || !warmsUp) return;
    isWarm = true;
    // If the warm-up fails, its work is done during the first payment instead.
    setTimeout(() => wallet.warmUp().catch(() => {}));
  };
  const methodsOf = (target: object): Readonly<Record<string, Method>> =>
    Object.fromEntries(
      Object.entries(fieldsOf(target)).flatMap(([field, value]) =>
        typeof value === "function" ? [[field, notifying(value as Method)]] : [],
      ),
    );
  return {
    methods: {
      ...methodsOf(wallet),
      internals: { ...methodsOf(wallet[INTERNALS]), chats: methodsOf(wallet[INTERNALS].chats) },
      gifts: methodsOf(wallet.gifts),
      swaps: methodsOf(wallet.swaps),
      sync: notifying(async (callOptions: Parameters<OpenWallet["sync"]>[0]) => {
        await wallet.sync(callOptions);
        warmUp();
      }),
      recover: notifying(async (callOptions: Parameters<OpenWallet["recover"]>[0]) => {
        await wallet.recover(callOptions);
      }),
      acceptKeyImages: notifying(async (file: string) => {
        await wallet.acceptKeyImages(file);
      }),
      events: (callOptions: Parameters<OpenWallet["events"]>[0]) => {
        warmUp();
        return sentEvents(wallet.events(callOptions));
      },
      encodePrintable,
      readCode,
      close: async () => {
        await wallet.close();
        stop();
        await store?.close();
        // The page stops listening after this reply, so errors from interrupted payments have to be sent first.
        await new Promise((resolve) => setTimeout(resolve));
      },
    },
    state: stateOf(wallet),
    reportPayments: async (ids) => {
      for (const id of new Set([...ids, ...wallet.openPayments.map((open) => open.id)])) {
        const payment = await wallet.payment(id);
        if (payment !== undefined) events.emit({ type: "payment", payment });
      }
    },
  };
}

function stateOf(wallet: OpenWallet): Fields {
  const { address, openPayments, rebuilt, snapshot } = wallet;
  const { abandonedPayments } = wallet[INTERNALS];
  return { abandonedPayments, address, openPayments, rebuilt, snapshot: sentSnapshot(snapshot) };
}

function omitBlinding({ amount: { value, tokenId }, ...output }: PageTxOut): PageTxOut {
  return { ...output, amount: { value, tokenId } };
}

function sentSnapshot(snapshot: Snapshot): SentSnapshot {
  const { blockCount, freshness, coverage, untrackedSubaddresses, revision, balances } = snapshot;
  return {
    ...{ blockCount, freshness, coverage, untrackedSubaddresses, revision, balances },
    isSnapshot: true,
    outputs: () => snapshot.outputs.map(omitBlinding),
    unspent: () => snapshot.unspent.map(omitBlinding),
    balancesBySubaddress: () => snapshot.balancesBySubaddress(),
    paidRequests: () => snapshot.paidRequests(),
    at: (count) => sentSnapshot(snapshot.at(count)),
  };
}

async function* sentEvents(events: AsyncGenerator<WalletEvent>) {
  for await (const event of events) {
    yield event.type === "snapshot" ? { ...event, snapshot: sentSnapshot(event.snapshot) } : event;
  }
}
