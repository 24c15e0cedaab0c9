import type { PublicAddress } from "@mobilecoin-ts/account";
import { ChainCheck } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import type { FogResolver, Tx } from "@mobilecoin-ts/transaction";
import { checkOptions } from "../check-options.ts";
import { NetworkConnection } from "../connect/connect-network.ts";
import type { ConnectOptions } from "../connect/connect-options.ts";
import { CONNECT_OPTIONS } from "../connect/connect-options.ts";
import { NetworkServices } from "../connect/network-services.ts";
import { RequestLog } from "../connect/request-log.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import type {
  LedgerAccess,
  LedgerHeights,
  NetworkState,
  ProposeOptions,
  ProposeOutcome,
} from "../network/ledger-access.ts";
import type { Network } from "../network/network.ts";
import { preventProxy } from "../prevent-proxy.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";
import { openComparedNodes } from "./compared-nodes.ts";
import { StoreAccess } from "./store-access.ts";

export interface ConnectLedgerOptions extends ConnectOptions {
  /** The threads that scan outputs, such as `nodeThreads(2)`. Defaults to one per core. */
  readonly scanThreads?: ScanThreads;
  /**
   * Returns the highest block count that a quorum of nodes has reported, if this process syncs the ledger. The
   * connection never reports a lower network height. Below this height, it compares the ledger with the nodes only
   * periodically.
   */
  readonly quorumBlockCount?: () => bigint;
}

/**
 * Connects wallets to a local copy of the ledger and to a network's consensus nodes. Wallets find their outputs in the
 * local ledger without querying a server, and submit payments to the nodes. Fog is contacted only to fetch the keys for
 * addresses that use it. If a server speaks only gRPC, the connection switches to gRPC for that server.
 *
 * The connection compares the ledger with the nodes. If they are different chains, syncs and payments throw SdkError
 * `LedgerMismatch`. If no node responds, wallets can still sync; call `verifyChain` to detect that case.
 *
 * @param ledger A directory that another process keeps synced (`mobilecoin ledger-sync`), or an open ledger that this
 * process syncs (`followLedger` in the ledger-sync package). The caller must close an open ledger.
 * @throws The same errors as `LedgerStore.open` (LedgerError) and `connectNetwork`.
 * @example
 * ```ts
 * import { openWallet, testnet } from "mobilecoin-ts/sdk";
 * import { connectLedger, fileStore } from "mobilecoin-ts/sdk/files";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * await using network = connectLedger("./ledger", testnet);
 * await using wallet = await openWallet({ network, account: mnemonic, store: fileStore("./wallet") });
 * await wallet.sync();
 * ```
 */
export function connectLedger(
  ledger: string | LedgerStore,
  network: Network,
  options?: ConnectLedgerOptions,
): LedgerConnection;
export function connectLedger(
  ledger: string | LedgerStore,
  network: Network,
  options: ConnectLedgerOptions = {},
  ...extra: unknown[]
): LedgerConnection {
  rejectExtraArguments("connectLedger(ledger, network, options)", extra, "put all options in one object");
  const { scanThreads, quorumBlockCount, ...connect } = checkOptions("connectLedger", options, {
    ...CONNECT_OPTIONS,
    scanThreads: "object",
    quorumBlockCount: "function",
  });
  const settings: ConnectOptions = {
    fallbackTransport: grpcTransport,
    compareNodes: true,
    ...connect,
  };
  const requests = new RequestLog();
  const nodes = new NetworkConnection(network, settings, requests);
  // Header queries have separate connections, so that their failures do not affect the choice of a node for payments.
  const headers = new NetworkServices(network, { ...settings, onEndpoint() {} }, requests);
  const ownsStore = typeof ledger === "string";
  const store = ownsStore ? LedgerStore.open(ledger, { readOnly: true }) : ledger;
  return new LedgerConnection(store, nodes, headers, ownsStore, scanThreads, quorumBlockCount);
}

/** A connection to a local ledger and to consensus nodes. Create one with `connectLedger`. */
export class LedgerConnection extends StoreAccess implements AsyncDisposable {
  readonly store: LedgerStore;
  /** @internal */
  readonly isDevnet: boolean;
  /** @internal */
  readonly tokens: Network["tokens"];
  /** @internal Identifies the network by its chain id and its nodes. */
  readonly networkId: string;
  /** @internal The block count in the last result of `networkState`. */
  reportedBlockCount: bigint | undefined;
  /** @internal */
  readonly revertibleBlockCount: NetworkConnection["revertibleBlockCount"];
  /** @internal */
  readonly findQuorumBlockCount: LedgerAccess["findQuorumBlockCount"];
  /** @internal */
  readonly watchRequests: LedgerAccess["watchRequests"];
  readonly #nodes: NetworkConnection;
  readonly #headers: NetworkServices;
  readonly #chain: ChainCheck;
  readonly #ownsStore: boolean;
  readonly #quorumBlockCount: () => bigint;

  /** @internal */
  constructor(
    store: LedgerStore,
    nodes: NetworkConnection,
    headers: NetworkServices,
    ownsStore: boolean,
    scanThreads?: ScanThreads,
    quorumBlockCount?: () => bigint,
  ) {
    super(scanThreads);
    preventProxy(this, "LedgerConnection");
    this.store = store;
    this.#nodes = nodes;
    this.isDevnet = nodes.isDevnet;
    this.tokens = nodes.tokens;
    this.watchRequests = nodes.watchRequests;
    this.revertibleBlockCount = nodes.revertibleBlockCount;
    this.#ownsStore = ownsStore;
    this.#quorumBlockCount = quorumBlockCount ?? (() => 0n);
    const findWithQuorumSet = () => {
      const agreed = this.#quorumBlockCount();
      if (agreed === 0n) return undefined;
      // The agreed height is that of the quorum's slowest member, which may lag.
      const reported: bigint = nodes.findQuorumBlockCount?.(true) ?? agreed;
      return reported > agreed ? reported : agreed;
    };
    this.findQuorumBlockCount = quorumBlockCount ? findWithQuorumSet : nodes.findQuorumBlockCount;
    this.#headers = headers;
    const compared = openComparedNodes(headers);
    const ledger = {
      blockCount: () => store.blockCount(),
      block: (index: bigint) => store.block(index),
      isCatchingUp: () => store.blockCount() < this.#quorumBlockCount(),
    };
    this.#chain = new ChainCheck(ledger, compared);
    this.networkId = [nodes.network.chainId, ...compared.map(({ name }) => name).sort()].join(" ");
  }

  /**
   * Returns true if the nodes have confirmed that the ledger is their chain, and false if the ledger is empty or no node
   * has responded yet.
   *
   * @throws SdkError `LedgerMismatch` if the ledger belongs to a different chain, or if its files were replaced.
   */
  verifyChain(): Promise<boolean> {
    return this.#verifyChain(false);
  }

  async #verifyChain(isOnline: boolean): Promise<boolean> {
    if (this.store.isReplaced()) {
      throw new SdkError(
        "LedgerMismatch",
        `the ledger in ${this.store.folder} was deleted or replaced while it was open, for example by a restore or a devnet revert; restart this process`,
        { data: { taken: "no" } },
      );
    }
    const verdict = await this.#chain.check(isOnline);
    if (verdict.kind !== "mismatch") return verdict.kind === "same";
    throw new SdkError("LedgerMismatch", verdict.reason, {
      retryable: verdict.isAhead,
      data: { taken: "no" },
    });
  }

  /** Returns the ledger's size. Throws the same errors as `verifyChain`. */
  override async heights(): Promise<LedgerHeights> {
    const heights = await super.heights();
    await this.verifyChain();
    return heights;
  }

  /**
   * Returns the network's fees and block version, and the ledger's size. Throws the same errors as
   * `NetworkConnection.lastBlockInfo` and `verifyChain`.
   */
  async networkState(): Promise<NetworkState> {
    const { blockIndex, blockVersion, minimumFees } = await this.#nodes.lastBlockInfo();
    const { blockCount, storedBlockCount = blockCount, txOutCount } = await super.heights();
    await this.#verifyChain(true);
    // Use the nodes' block count if it is higher than the local ledger's, because they decide whether a transaction has
    // expired.
    const highest = [blockIndex + 1n, this.#quorumBlockCount()].reduce(
      (a, b) => (b > a ? b : a),
      storedBlockCount,
    );
    this.reportedBlockCount = highest;
    return { blockCount: highest, txOutCount, blockVersion, minimumFees };
  }

  /** @internal */
  readNodeBlockCount(): Promise<bigint> {
    return this.#nodes.readNodeBlockCount();
  }

  /** Proposes a transaction to a consensus node. See `NetworkConnection.propose`. */
  async propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome> {
    await this.verifyChain();
    return this.#nodes.propose(tx, options);
  }

  /** Fetches the Fog keys for the addresses. See `NetworkConnection.fogResolver`. */
  fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint): Promise<FogResolver> {
    return this.#nodes.fogResolver(addresses, tombstoneBlock);
  }

  /** Closes the network connections, and the ledger if `connectLedger` opened it. */
  async close(): Promise<void> {
    this.#chain.close();
    this.#headers.close();
    await this.#nodes.close();
    if (this.#ownsStore) await this.store.close();
  }

  /** Calls `close` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
