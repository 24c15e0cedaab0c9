import { NodeChoice } from "@mobilecoin-ts/connection";
import type { Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { preventProxy } from "../prevent-proxy.ts";
import type { ConsensusConnection, LastBlockInfo } from "./consensus-connection.ts";
import type { ProposeOptions, ProposeOutcome } from "./ledger-access.ts";

/** The result codes indicating that the transaction, or a conflicting transaction, is already in the ledger. */
const IN_LEDGER: ReadonlySet<string> = new Set(["ContainsSpentKeyImage", "ContainsExistingOutputPublicKey"]);

/** A single connection with failover across several consensus nodes of the same network, for a custom `LedgerAccess`. `connectNetwork` does not use it. */
export class ConsensusNodes {
  readonly #nodes: NodeChoice<ConsensusConnection>;

  /** @param preferred The index of the node to try first. That node remains preferred for as long as it responds. */
  constructor(nodes: readonly ConsensusConnection[], preferred = 0) {
    preventProxy(this, "ConsensusNodes");
    this.#nodes = new NodeChoice(nodes, preferred);
  }

  /** Returns the chain status from the node that responded most recently. */
  lastBlockInfo(): Promise<LastBlockInfo> {
    return this.#nodes.preferred.lastBlockInfo();
  }

  /** Establishes an attested channel to the preferred node if there is none. Throws the same errors as `propose`. */
  async attest(): Promise<void> {
    await this.#nodes.preferred.attest();
  }

  /**
   * Proposes a transaction to the preferred node. Fails over to the next node if a node does not respond or is missing
   * blocks that the transaction needs. A repeated proposal starts with a different node.
   *
   * @throws SdkError `NodeUnavailable`. The error from a node whose response was lost takes priority, because that node
   * may have accepted the transaction. Otherwise, the error comes from the last unreachable node.
   */
  async propose(
    tx: Tx,
    { attempt = 0, signal, beforeSending }: ProposeOptions = {},
  ): Promise<ProposeOutcome> {
    let lost: SdkError | undefined;
    let behind: ProposeOutcome | undefined;
    let unreached: SdkError | undefined;
    for (const node of this.#nodes.inTurn({ wasAsked: attempt > 0 })) {
      try {
        const outcome = await node.propose(tx, { signal, beforeSending });
        if (outcome.accepted || outcome.result !== "LedgerTxOutIndexOutOfBounds") {
          this.#nodes.prefer(node);
          // If an earlier node's response was lost, that node may have accepted the transaction even though this node
          // rejected it. In that case, try the remaining nodes.
          if (outcome.accepted || IN_LEDGER.has(outcome.result) || lost === undefined) return outcome;
        } else {
          behind = outcome;
        }
      } catch (error) {
        if (!(error instanceof SdkError && error.is("NodeUnavailable"))) throw lost ?? error;
        if (error.data.taken === "no") unreached = error;
        else lost = error;
      }
    }
    if (lost !== undefined) throw lost;
    if (behind !== undefined) return behind;
    throw unreached;
  }
}
