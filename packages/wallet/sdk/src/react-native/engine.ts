import type { Network } from "../network/network.ts";
import type { NetworkUpdate } from "../network/stored-network.ts";
import type { RemoteStore } from "../store/remote-store.ts";
import type { ChannelEnd } from "../worker/link.ts";
import type { ReceivedState, ServedWallet, WantedWallet } from "../worker/served-wallet.ts";

/** A running instance of the SDK, in a WebView or in the app. Closing the channel stops it. */
export interface Engine {
  readonly channel: ChannelEnd;
  /** Resolves with the reason if the engine stops unexpectedly. */
  readonly crashed: Promise<string>;
}

/** An engine cannot run in this app or on this device, so retrying is pointless. */
export class UnsupportedEngine extends Error {}

/** The functions that an engine offers to the app. */
export interface EngineServices {
  open(
    options: WantedWallet,
    store: RemoteStore,
    onState: (state: ReceivedState) => void,
  ): Promise<ServedWallet>;
  updateNetwork(update: NetworkUpdate, store: RemoteStore): Promise<Network>;
  generateMnemonic(): Promise<string>;
  generateIdempotencyKey(): Promise<string>;
}

/** The number of list items per message. Hermes unpacks this many payments in a few milliseconds. */
export const ITEMS_PER_MESSAGE = 16;
