import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import type { Explorer, KnownNode } from "@mobilecoin-ts/explorer-api";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import type { NetworkAccess } from "../client/network-access.ts";
import { explorerFolder } from "../data-directory.ts";
import { DEVNET_FEE_VIEW_KEY } from "../ledger/devnet-accounts.ts";
import type { DevnetNodeStatus } from "../nodes/devnet-node-status.ts";
import { DEVNET_CHAIN_ID, readNetworkPlan } from "../plan/network-file.ts";
import { peerResponderId } from "../plan/network-plan.ts";
import type { NetworkPlan, NodePlan } from "../plan/plan-types.ts";
import { readTokens } from "../plan/tokens-file.ts";

const POLL_INTERVAL_MS = 100;

/**
 * Serves the explorer API over all node ledgers. The explorer is loaded and its index is built on the first request.
 */
export class ExplorerRoutes implements AsyncDisposable {
  readonly metrics = new MetricsRegistry();
  readonly #plan: NetworkPlan;
  readonly #ledger: NetworkAccess;
  readonly #status: () => Promise<readonly DevnetNodeStatus[]>;
  #explorer: Promise<Explorer> | undefined;

  constructor(plan: NetworkPlan, ledger: NetworkAccess, status: () => Promise<readonly DevnetNodeStatus[]>) {
    this.#plan = plan;
    this.#ledger = ledger;
    this.#status = status;
  }

  readonly handle: Explorer["handle"] = async (request, response) => {
    this.#explorer ??= this.#open();
    return (await this.#explorer).handle(request, response);
  };

  async #open(): Promise<Explorer> {
    const { Explorer, ledgerEvidence } = await import("@mobilecoin-ts/explorer-api");
    const { dataDir, nodes } = this.#plan;
    return Explorer.open({
      ledger: () => this.#ledger.store,
      folder: explorerFolder(dataDir),
      sources: nodes.map((node, i) => ledgerEvidence(peerResponderId(node), () => this.#ledger.stores[i]!)),
      nodes: () => this.#knownNodes(),
      chainId: DEVNET_CHAIN_ID,
      feeViewKey: DEVNET_FEE_VIEW_KEY,
      // Disable permanent caching, because another network may later serve different blocks at this URL.
      isPermanent: false,
      pollIntervalMs: POLL_INTERVAL_MS,
      metrics: this.metrics,
    });
  }

  /**
   * Returns the nodes' current state. Rules are reread from the data directory, because they may have changed since
   * startup.
   */
  async #knownNodes(): Promise<KnownNode[]> {
    const { dataDir, nodes, blockVersion } = readNetworkPlan(this.#plan.dataDir);
    const { fees } = readTokens(dataDir);
    const statuses = new Map((await this.#status()).map((status) => [status.name, status]));
    return nodes.map((node) => {
      const status = statuses.get(node.name);
      return {
        responderId: peerResponderId(node),
        name: node.name,
        nodeKey: keyOf(node),
        quorumSet: {
          threshold: node.planned.threshold,
          members: node.planned.members.flatMap((member) => {
            const other = nodes[member];
            return other === undefined
              ? []
              : [{ kind: "node", node: { responderId: peerResponderId(other), publicKey: keyOf(other) } }];
          }),
        },
        isReachable: status?.blockCount !== undefined,
        heardAt: status?.blockCount === undefined ? undefined : Date.now(),
        blockCount: status?.blockCount,
        lastSlot: status?.lastSlot,
        phase: status?.phase,
        isBehind: status?.behind,
        blockVersion,
        minimumFees: fees,
      };
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await (await this.#explorer)?.close();
  }
}

function keyOf({ messageSigningSeed }: NodePlan): Uint8Array {
  return ed25519PublicKey(messageSigningSeed);
}
