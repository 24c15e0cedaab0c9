import { join } from "node:path";
import type { Interceptor } from "@connectrpc/connect";
import type { PublicAddress } from "@mobilecoin-ts/account";
import type { AttestationRoot } from "@mobilecoin-ts/attestation";
import { DEVELOPMENT_CERTIFICATE_FILE, readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { localEvidenceVerifier } from "@mobilecoin-ts/attestation/internal";
import { ReportSource } from "@mobilecoin-ts/fog/client";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { sleep } from "@mobilecoin-ts/runtime";
import {
  ConsensusConnection,
  ConsensusNodes,
  type LedgerHeights,
  type NetworkState,
  type ProposeOptions,
  type ProposeOutcome,
  type ScannedBlock,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { StoreAccess } from "@mobilecoin-ts/sdk/files";
import { type GrpcTransport, grpcTransport } from "@mobilecoin-ts/service/client";
import type { FogResolver, Tx } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { authorityFolder } from "../data-directory.ts";
import { DEVNET_CHAIN_ID, readNetworkPlan } from "../plan/network-file.ts";
import { clientResponderId, nodeLedgerFolder } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { devnetConfig } from "../plan/tokens-file.ts";
import { readTrustedEnclave } from "../plan/trusted-enclave.ts";
import { isReverting, readRevertId } from "../state/revert-record.ts";

/** The polling interval while waiting for ledgers to contain a block, in milliseconds. */
const POLL_INTERVAL_MS = 10;

interface Node {
  store: LedgerStore;
  readonly connection: ConsensusConnection;
  readonly transport: GrpcTransport;
}

/**
 * A wallet's access to a local network. It reads from the longest ledger in the nodes' directories and sends
 * transactions to a node's enclave over an attested channel.
 */
export class NetworkAccess extends StoreAccess implements AsyncDisposable {
  /** @internal */
  readonly isDevnet = true;
  readonly #nodes: readonly Node[];
  readonly #dataDir: string;
  readonly #root: AttestationRoot;
  /** The source of Fog public keys, created when a Fog address is first paid. */
  #reports: ReportSource | undefined;
  readonly #consensus: ConsensusNodes;
  /** The rules that the network last reported. */
  #rules: Pick<NetworkState, "blockVersion" | "minimumFees">;
  #isClosed = false;
  /** The revert after which the ledgers were opened. */
  #revertId: string | undefined;

  private constructor(plan: NetworkPlan, root: AttestationRoot, nodes: readonly Node[], preferred: number) {
    const { blockVersion, fees } = devnetConfig(plan);
    super();
    this.#rules = { blockVersion, minimumFees: fees };
    this.#dataDir = plan.dataDir;
    this.#revertId = readRevertId(plan.dataDir);
    this.#root = root;
    this.#nodes = nodes;
    const connections = nodes.map(({ connection }) => connection);
    this.#consensus = new ConsensusNodes(connections, preferred);
  }

  /**
   * Opens the nodes' ledgers and prepares a connection to each node.
   *
   * @param preferred The index of the node that receives proposed transactions, as long as it is responsive.
   * @param interceptors Interceptors applied to every call to a node.
   */
  static async open(
    plan: NetworkPlan,
    preferred = 0,
    interceptors: readonly Interceptor[] = [],
  ): Promise<NetworkAccess> {
    const { dataDir } = plan;
    const root = await readAttestationRoot(join(authorityFolder(dataDir), DEVELOPMENT_CERTIFICATE_FILE));
    const verify = localEvidenceVerifier({
      identities: [readTrustedEnclave(dataDir)],
      root,
      chainId: DEVNET_CHAIN_ID,
    });
    const nodes = plan.nodes.map((node): Node => {
      const responderId = clientResponderId(node);
      const transport = grpcTransport(
        new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${node.clientPort}/`),
        { interceptors },
      );
      return {
        store: LedgerStore.open(nodeLedgerFolder(node), { readOnly: true }),
        transport,
        connection: new ConsensusConnection({ transport, responderId, verify, chainId: DEVNET_CHAIN_ID }),
      };
    });
    return new NetworkAccess(plan, root, nodes, preferred);
  }

  /** The ledger that has the most blocks. Use it only for reading. */
  get store(): LedgerStore {
    if (this.#isClosed) throw new SdkError("NodeUnavailable", "the connection to the network was closed");
    return this.#nodes
      .map(({ store }) => store)
      .reduce((longest, store) => (store.blockCount() > longest.blockCount() ? store : longest));
  }

  /** The ledgers of all nodes, in the order in which the network plan lists the nodes. Use them only for reading. */
  get stores(): readonly LedgerStore[] {
    return this.#nodes.map(({ store }) => store);
  }

  /** Reopens the ledgers if a revert has replaced their files. */
  async followRevert(): Promise<void> {
    const revertId = readRevertId(this.#dataDir);
    if (revertId === this.#revertId || this.#isClosed || isReverting(this.#dataDir)) return;
    const plan = readNetworkPlan(this.#dataDir);
    const replaced = this.stores;
    for (const node of this.#nodes) node.store = LedgerStore.open(node.store.folder, { readOnly: true });
    const { blockVersion, fees } = devnetConfig(plan);
    this.#rules = { blockVersion, minimumFees: fees };
    this.#revertId = revertId;
    await Promise.all(replaced.map((store) => store.close()));
  }

  override async heights(): Promise<LedgerHeights> {
    await this.followRevert();
    return super.heights();
  }

  override async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    await this.followRevert();
    yield* super.blocks(from, to);
  }

  /** Returns the length of the longest ledger. See `PaymentAccess.revertibleBlockCount`. */
  readonly revertibleBlockCount = async (): Promise<bigint> => (await this.heights()).blockCount;

  async networkState(): Promise<NetworkState> {
    const heights = await this.heights();
    const { blockVersion, minimumFees } = this.#rules;
    return { ...heights, blockVersion, minimumFees };
  }

  /**
   * Waits until every node has the specified block. A block counts as confirmed once it is in the fastest node's
   * ledger, so the other nodes may not have it yet. If a node is stopped, this method waits until the signal aborts.
   */
  async heldByAll(blockIndex: bigint, signal: AbortSignal): Promise<void> {
    while (this.stores.some((store) => store.blockCount() <= blockIndex)) {
      signal.throwIfAborted();
      await sleep(POLL_INTERVAL_MS);
    }
  }

  /** Establishes an attested channel to the preferred node. Throws the same errors as `propose`. */
  attest(): Promise<void> {
    return this.#consensus.attest();
  }

  /**
   * Proposes a transaction using `ConsensusNodes.propose`. If a node rejects the transaction, later calls to
   * `networkState` return that node's rules.
   */
  async propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome> {
    const outcome = await this.#consensus.propose(tx, options);
    if (!outcome.accepted) await this.#refreshRules();
    return outcome;
  }

  /**
   * Returns a Fog resolver that trusts this network's ingest enclaves.
   *
   * @throws DevnetError `NotADevnet` if the network has no Fog, or FogError.
   */
  async fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint): Promise<FogResolver> {
    this.#reports ??= new ReportSource({
      identities: [readTrustedEnclave(this.#dataDir, "fog-ingest")],
      root: this.#root,
      connect: (url) => grpcTransport(new ServiceUri("fogReport", url), { chainId: DEVNET_CHAIN_ID }),
    });
    return this.#reports.resolverFor(addresses, tombstoneBlock);
  }

  /** Refreshes the fees and block version, which may have changed since this instance was opened. */
  async #refreshRules(): Promise<void> {
    try {
      this.#rules = await this.#consensus.lastBlockInfo();
    } catch {
      // If the refresh fails, keep the last known rules. The node's rejection is still returned to the caller.
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { connection, transport } of this.#nodes) {
      connection.close();
      transport.close();
    }
    await Promise.all(this.#nodes.map(({ store }) => store.close()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
