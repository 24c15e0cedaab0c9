import { NodeChoice } from "@mobilecoin-ts/connection";
import type { Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { ConsensusConnection, LastBlockInfo } from "./consensus-connection.ts";
import type { ProposeOptions, ProposeOutcome } from "./ledger-access.ts";

/** Refusals that come of a transaction being in the ledger already, or another that spends the same. */
const IN_LEDGER: ReadonlySet<string> = new Set(["ContainsSpentKeyImage", "ContainsExistingOutputPublicKey"]);

/** Several consensus nodes of one network, in place of a single connection. */
export class ConsensusNodes {
  readonly #nodes: NodeChoice<ConsensusConnection>;

  /** @param preferred position of the node to ask first as long as it answers. */
  constructor(nodes: readonly ConsensusConnection[], preferred = 0) {
    this.#nodes = new NodeChoice(nodes, preferred);
  }

  /** As the node says that answered last. */
  lastBlockInfo(): Promise<LastBlockInfo> {
    return this.#nodes.preferred.lastBlockInfo();
  }

  /** Makes sure of an attested channel to the preferred node. Throws as `propose`. */
  async attest(): Promise<void> {
    await this.#nodes.preferred.attest();
  }

  /**
   * Proposes to the preferred node, or, where it does not answer or lacks blocks that the transaction builds on, to the
   * next; one that was proposed before goes to another first.
   *
   * @throws SdkError `NodeUnavailable`: that of a node whose answer was lost, for it may have taken the transaction, else
   * of the last that was not reached.
   */
  async propose(tx: Tx, { attempt = 0, signal }: ProposeOptions = {}): Promise<ProposeOutcome> {
    let lost: SdkError | undefined;
    let behind: ProposeOutcome | undefined;
    let unreached: SdkError | undefined;
    for (const node of this.#nodes.inTurn({ wasAsked: attempt > 0 })) {
      try {
        const outcome = await node.propose(tx, { signal });
        if (outcome.accepted || outcome.result !== "LedgerTxOutIndexOutOfBounds") {
          this.#nodes.prefer(node);
          // A refusal says nothing of what a node did whose answer was lost; the others may know more.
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
