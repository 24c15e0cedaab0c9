import { Code, ConnectError, type Transport } from "@connectrpc/connect";
import type { PublicAddress } from "@mobilecoin-ts/account";
import { FogError } from "@mobilecoin-ts/fog";
import {
  type CallOptions,
  type EnclaveCall,
  keyImageCheck,
  LedgerClient,
  outputQuery,
  type ReportSource,
  viewQuery,
} from "@mobilecoin-ts/fog/client";
import { fibonacciDelays, type RetryPolicy, retry } from "@mobilecoin-ts/runtime";
import type { BlockIndex, FogResolver, Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import { FogNetwork, type FogNetworkOptions } from "../../fog/fog-network.ts";
import type { AccountSource, AccountSourceOptions } from "../../sync/account-source.ts";
import type { WalletState } from "../../sync/wallet-state.ts";
import { nodeUnavailable } from "../call-failure.ts";
import { ConsensusConnection, type LastBlockInfo } from "../consensus-connection.ts";
import type {
  FogAccess,
  NetworkState,
  ProposeOptions,
  ProposeOutcome,
  ProvenTxOut,
} from "../ledger-access.ts";
import type { Network } from "../network.ts";
import { NetworkServices, type ServicesOptions } from "./network-services.ts";
import type { Endpoint, ReadOptions, Service } from "./service.ts";
import { remedyFor, serviceError } from "./service-error.ts";

/** How the one server that tells a Fog's key is asked. */
const REPORT_POLICY: RetryPolicy = { delays: fibonacciDelays(200), maxAttempts: 3 };

export interface ConnectOptions extends ServicesOptions, Pick<FogNetworkOptions, "onProblem"> {}

/**
 * Connects to a network as a wallet needs it. Nothing is sent before the first call.
 *
 * @throws WireError for a URI that is none of its service; AttestationError `InvalidTrust` where the description trusts no enclave of a
 * service that it has
 */
export function connectNetwork(network: Network, options: ConnectOptions = {}): NetworkConnection {
  return new NetworkConnection(network, options);
}

/**
 * A wallet's connection to a network with Fog, made by `connectNetwork`. Reads that fail are tried again, at another server where
 * there is one; transactions are proposed once, for only who pays knows when to propose again.
 *
 * Calls throw as `serviceError` and `FogNetwork` tell.
 */
export class NetworkConnection implements FogAccess, AsyncDisposable {
  readonly network: Network;
  readonly #services: NetworkServices;
  readonly #nodes: Service<ConsensusConnection>;
  readonly #reports: ReportSource;
  readonly #access: FogNetwork;

  constructor(network: Network, { onProblem, ...options }: ConnectOptions) {
    this.network = network;
    this.#services = new NetworkServices(network, options);
    this.#nodes = this.#services.open("consensus", (session) => new ConsensusConnection(session()));
    this.#reports = this.#services.openReports();
    const view = this.#services.open("fogView", (session) => viewQuery(session()));
    const ledger = this.#services.open("fogLedger", (session) => ({
      checkKeyImages: keyImageCheck(session()),
      getOutputs: outputQuery(session()),
      transport: session().transport,
    }));
    this.#access = new FogNetwork({
      queryView: enclaveCall(view, (query) => query),
      fogLedger: new LedgerClient({
        chainId: network.chainId,
        checkKeyImages: enclaveCall(ledger, ({ checkKeyImages }) => checkKeyImages),
        getOutputs: enclaveCall(ledger, ({ getOutputs }) => getOutputs),
        transport: readsOf(ledger, ({ transport }) => transport),
      }),
      consensus: {
        propose: (tx, how) => this.#propose(tx, how),
        lastBlockInfo: (how) => this.lastBlockInfo(how),
      },
      reports: {
        resolverFor: (addresses, tombstoneBlock, how) => this.#keysOf(addresses, tombstoneBlock, how),
      },
      ...(onProblem === undefined ? {} : { onProblem }),
    });
  }

  openAccount(options: AccountSourceOptions): AccountSource {
    return this.#access.openAccount(options);
  }

  watchAccount(outputs: WalletState): AccountSource {
    return this.#access.watchAccount(outputs);
  }

  /** What a consensus node tells about the chain; no Fog is asked. */
  lastBlockInfo(options?: CallOptions): Promise<LastBlockInfo> {
    return this.#nodes.read((node) => node.lastBlockInfo(options), options);
  }

  networkState(options?: CallOptions): Promise<NetworkState> {
    return this.#access.networkState(options);
  }

  provenTxOuts(indices: readonly bigint[], options?: CallOptions): Promise<readonly ProvenTxOut[]> {
    return this.#access.provenTxOuts(indices, options);
  }

  /**
   * Proposes a transaction to one node, which has proved itself before. One that was proposed already goes to another node.
   *
   * @throws SdkError whose `data.taken` is `no` where no node can have taken it, else `NodeUnavailable`
   */
  propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome> {
    return this.#access.propose(tx, options);
  }

  fogResolver(
    addresses: readonly PublicAddress[],
    tombstoneBlock: bigint,
    options?: CallOptions,
  ): Promise<FogResolver> {
    return this.#access.fogResolver(addresses, tombstoneBlock, options);
  }

  spentIn(keyImage: Uint8Array, blockCount?: bigint): Promise<BlockIndex | undefined> {
    return this.#access.spentIn(keyImage, blockCount);
  }

  txOutIndex(publicKey: Uint8Array): Promise<bigint | undefined> {
    return this.#access.txOutIndex(publicKey);
  }

  /** Ends all calls and connections. A proposal that is under way may have been taken all the same. */
  async close(): Promise<void> {
    this.#services.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #propose(tx: Tx, { attempt = 0, signal }: ProposeOptions = {}): Promise<ProposeOutcome> {
    const endpoint = await this.#attestedNode({ signal, elsewhere: attempt > 0 });
    try {
      const outcome = await endpoint.client.propose(tx, { signal });
      // It stays behind the ledger that the transaction was built from: the next question is for another.
      if (!outcome.accepted && outcome.result === "LedgerTxOutIndexOutOfBounds") endpoint.health.failed();
      return outcome;
    } catch (error) {
      const isNotTaken = error instanceof SdkError && error.data.taken === "no";
      const reason = serviceError(isNotTaken ? error.cause : error, endpoint);
      throw reason instanceof SdkError ? reason : error;
    }
  }

  /** A node that has a session with the wallet. Nothing was proposed where there is none, and the error says so. */
  async #attestedNode(options: ReadOptions): Promise<Endpoint<ConsensusConnection>> {
    try {
      return await this.#nodes.read(async (node, endpoint) => {
        await node.attest(options);
        return endpoint;
      }, options);
    } catch (error) {
      throw error instanceof SdkError
        ? error
        : nodeUnavailable(ConnectError.from(error, Code.Canceled), false);
    }
  }

  #keysOf(
    addresses: readonly PublicAddress[],
    tombstoneBlock: bigint,
    options: CallOptions = {},
  ): Promise<FogResolver> {
    const { signal } = options;
    return this.#services.closing.run(() =>
      retry(() => this.#reports.resolverFor(addresses, tombstoneBlock, options), REPORT_POLICY, {
        isRetryable: (error) => error instanceof FogError && remedyFor(error.cause) === "again",
        ...(signal === undefined ? {} : { signal }),
      }),
    );
  }
}

/** A method of an enclave at whichever server is the one to ask. */
function enclaveCall<Client>(
  service: Service<Client>,
  methodOf: (client: Client) => EnclaveCall,
): EnclaveCall {
  return (request, options) => service.read((client) => methodOf(client)(request, options), options);
}

/** The same for what is asked without an enclave. */
function readsOf<Client>(service: Service<Client>, transportOf: (client: Client) => Transport): Transport {
  return {
    unary: (method, signal, ...rest) =>
      service.read((client) => transportOf(client).unary(method, signal, ...rest), { signal }),
    stream: (method, signal, ...rest) =>
      service.read((client) => transportOf(client).stream(method, signal, ...rest), { signal }),
  };
}
