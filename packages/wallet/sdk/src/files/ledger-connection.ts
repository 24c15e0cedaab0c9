import type { PublicAddress } from "@mobilecoin-ts/account";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import type { FogResolver, Tx } from "@mobilecoin-ts/transaction";
import {
  type ConnectOptions,
  connectNetwork,
  type NetworkConnection,
} from "../network/connect/connect-network.ts";
import { MAX_RESPONSE_BYTES } from "../network/connect/http-transport.ts";
import type { NetworkState, ProposeOptions, ProposeOutcome } from "../network/ledger-access.ts";
import type { Network } from "../network/network.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";
import { StoreAccess } from "./store-access.ts";

export interface ConnectLedgerOptions extends ConnectOptions {
  /** The threads that scan outputs, such as `nodeThreads(2)`. Defaults to one per core. */
  readonly scanThreads?: ScanThreads;
  /**
   * Returns the highest block count that a quorum of nodes has reported, if this process syncs the ledger. The
   * connection never reports a lower network height.
   */
  readonly quorumBlockCount?: () => bigint;
}

/**
 * Connects wallets to a local copy of the ledger and to a network's consensus nodes. Wallets find their outputs in the
 * local ledger without querying a server, and submit payments to the nodes. Fog is contacted only to fetch the keys for
 * addresses that use it. If a server speaks only gRPC, the connection switches to gRPC for that server.
 *
 * @param ledger A directory that another process keeps synced (`mobilecoin ledger-sync`), or an open ledger that this
 * process syncs (`followLedger` in the ledger-sync package). The caller must close an open ledger.
 * @throws The same errors as `LedgerStore.open` (LedgerError) and `connectNetwork`.
 * @example
 * ```ts
 * import { openWallet, testnet } from "mobilecoin-ts/sdk";
 * import { connectLedger } from "mobilecoin-ts/sdk/files";
 *
 * await using network = connectLedger("./ledger", testnet);
 * await using wallet = await openWallet({ network, account: mnemonic });
 * await wallet.sync();
 * ```
 */
export function connectLedger(
  ledger: string | LedgerStore,
  network: Network,
  { scanThreads, quorumBlockCount, ...options }: ConnectLedgerOptions = {},
): LedgerConnection {
  const nodes = connectNetwork(network, {
    fallbackTransport: (uri) => grpcTransport(uri, { maxResponseBytes: MAX_RESPONSE_BYTES }),
    compareNodes: true,
    ...options,
  });
  const ownsStore = typeof ledger === "string";
  const store = ownsStore ? LedgerStore.open(ledger, { readOnly: true }) : ledger;
  return new LedgerConnection(store, nodes, ownsStore, scanThreads, quorumBlockCount);
}

/** A connection to a local ledger and to consensus nodes. Create one with `connectLedger`. */
export class LedgerConnection extends StoreAccess implements AsyncDisposable {
  readonly store: LedgerStore;
  readonly #nodes: NetworkConnection;
  readonly #ownsStore: boolean;
  readonly #quorumBlockCount: () => bigint;

  constructor(
    store: LedgerStore,
    nodes: NetworkConnection,
    ownsStore: boolean,
    scanThreads?: ScanThreads,
    quorumBlockCount: () => bigint = () => 0n,
  ) {
    super(scanThreads);
    this.store = store;
    this.#nodes = nodes;
    this.#ownsStore = ownsStore;
    this.#quorumBlockCount = quorumBlockCount;
  }

  /**
   * Returns the network's fees and block version, and the ledger's size. Throws the same errors as
   * `NetworkConnection.lastBlockInfo`.
   */
  async networkState(): Promise<NetworkState> {
    const { blockIndex, blockVersion, minimumFees } = await this.#nodes.lastBlockInfo();
    const { blockCount, txOutCount } = await this.heights();
    return {
      // Use the nodes' block count if it is higher than the local ledger's, because they decide whether a transaction
      // has expired.
      blockCount: [blockIndex + 1n, this.#quorumBlockCount()].reduce((a, b) => (b > a ? b : a), blockCount),
      ...{ txOutCount, blockVersion, minimumFees },
    };
  }

  /** Proposes a transaction to a consensus node. See `NetworkConnection.propose`. */
  propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome> {
    return this.#nodes.propose(tx, options);
  }

  /** Fetches the Fog keys for the addresses. See `NetworkConnection.fogResolver`. */
  fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint): Promise<FogResolver> {
    return this.#nodes.fogResolver(addresses, tombstoneBlock);
  }

  /** Closes the network connections, and the ledger if `connectLedger` opened it. */
  async close(): Promise<void> {
    await this.#nodes.close();
    if (this.#ownsStore) await this.store.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
