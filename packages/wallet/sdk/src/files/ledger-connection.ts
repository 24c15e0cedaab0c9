import type { PublicAddress } from "@mobilecoin-ts/account";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { FogResolver, Tx } from "@mobilecoin-ts/transaction";
import {
  type ConnectOptions,
  connectNetwork,
  type NetworkConnection,
} from "../network/connect/connect-network.ts";
import type { NetworkState, ProposeOptions, ProposeOutcome } from "../network/ledger-access.ts";
import type { Network } from "../network/network.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";
import { StoreAccess } from "./store-access.ts";

export interface ConnectLedgerOptions extends ConnectOptions {
  /** Threads that look through outputs: `nodeThreads(2)`; as many as there are processors unless given. */
  readonly scanThreads?: ScanThreads;
}

/**
 * Connects wallets to a ledger of one's own, so that nobody is asked for what they own, and to a network's consensus nodes, which
 * take their payments. No Fog is asked but for the keys of payees that have one.
 *
 * @param ledger a folder that another process keeps current (`mobilecoin ledger-sync`), or the open ledger that this one does
 * (`followLedger` of the ledger-sync package), which the caller closes
 * @throws LedgerError as `LedgerStore.open`; as `connectNetwork`
 */
export function connectLedger(
  ledger: string | LedgerStore,
  network: Network,
  { scanThreads, ...options }: ConnectLedgerOptions = {},
): LedgerConnection {
  const nodes = connectNetwork(network, options);
  return typeof ledger === "string"
    ? new LedgerConnection(LedgerStore.open(ledger, { readOnly: true }), nodes, true, scanThreads)
    : new LedgerConnection(ledger, nodes, false, scanThreads);
}

/** Made by `connectLedger`. */
export class LedgerConnection extends StoreAccess implements AsyncDisposable {
  readonly store: LedgerStore;
  readonly #nodes: NetworkConnection;
  readonly #ownsStore: boolean;

  constructor(store: LedgerStore, nodes: NetworkConnection, ownsStore: boolean, scanThreads?: ScanThreads) {
    super(scanThreads);
    this.store = store;
    this.#nodes = nodes;
    this.#ownsStore = ownsStore;
  }

  /** Throws as `NetworkConnection.lastBlockInfo`. */
  async networkState(): Promise<NetworkState> {
    const { blockIndex, blockVersion, minimumFees } = await this.#nodes.lastBlockInfo();
    const { blockCount, txOutCount } = await this.heights();
    return {
      // The node decides what is expired.
      blockCount: blockIndex + 1n > blockCount ? blockIndex + 1n : blockCount,
      ...{ txOutCount, blockVersion, minimumFees },
    };
  }

  /** As `NetworkConnection.propose`. */
  propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome> {
    return this.#nodes.propose(tx, options);
  }

  /** As `NetworkConnection.fogResolver`. */
  fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint): Promise<FogResolver> {
    return this.#nodes.fogResolver(addresses, tombstoneBlock);
  }

  /** Ends connections, and closes the ledger where it was opened here. */
  async close(): Promise<void> {
    await this.#nodes.close();
    if (this.#ownsStore) await this.store.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
