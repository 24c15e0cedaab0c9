import { generateMnemonic } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { applyNetworkUpdate, type NetworkUpdate } from "../network/stored-network.ts";
import { idempotencyKeyOf } from "../payments/model/arguments.ts";
import { openRemoteStore, type RemoteStore } from "../store/remote-store.ts";
import { type ChannelEnd, Link } from "../worker/link.ts";
import { type OwnOptions, serveWallet } from "../worker/serve-wallets.ts";
import type { WantedWallet } from "../worker/served-wallet.ts";
import { ITEMS_PER_MESSAGE } from "./engine.ts";
import type { Relay } from "./relayed-fetch.ts";

export interface ServeOptions {
  /** Receives the function that sends HTTP requests through the app. */
  readonly onRelay?: (relay: Relay) => void;
  /** Whether the engine shares the app's thread. If it does, it starts no slow work that the app has not requested. */
  readonly isInApp?: boolean;
  /** Options that override the app's. */
  readonly own?: OwnOptions;
}

/** Offers `EngineServices` to the app at the other end of a channel. */
export function serveEngine(channel: ChannelEnd, { onRelay, isInApp, own }: ServeOptions = {}): void {
  const begin = (relay: Relay) => {
    onRelay?.(relay);
    return {
      open: (wanted: WantedWallet, store: RemoteStore, onState: (state: unknown) => void) =>
        serveWallet(
          wanted,
          { ...own, isInNativeApp: true, store: openRemoteStore(store) },
          onState,
          !isInApp,
        ),
      updateNetwork: (update: NetworkUpdate, store: RemoteStore) =>
        applyNetworkUpdate(update, openRemoteStore(store)),
      generateMnemonic: () => generateMnemonic(),
      generateIdempotencyKey: () => idempotencyKeyOf(undefined, systemRandom),
    };
  };
  new Link(channel, begin, { itemsPerMessage: ITEMS_PER_MESSAGE });
}
