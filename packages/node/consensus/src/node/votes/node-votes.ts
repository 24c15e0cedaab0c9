import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Message, ScpNode, ScpNodeConfig } from "@mobilecoin-ts/scp";
import { StoredVotes, type VoteDisk, type VoteWait } from "@mobilecoin-ts/scp/internal";
import type { ConsensusValue } from "../../messages/index.ts";
import type { TxManager } from "../tx-manager.ts";
import type { BlockIds } from "../worker/block-ids.ts";
import type { BlockMaker, CandidateBlock } from "../worker/block-maker.ts";

/** The explanations for a node that cannot honor its stored votes. */
export const WAIT_REASONS: Readonly<Record<VoteWait["reason"], string>> = {
  ledgerBehind:
    "the ledger ends before the slots in which the node has voted, so the node waits until it has fetched those blocks; if it cannot fetch them, as when its quorum needs nodes outside its broadcast_peers, stop it and run mobilecoin ledger import",
  otherBasis:
    "the node voted on its next block with other tokens, governors, block version, fee recipient or previous block, so it waits until its peers have decided that block; if they need this node, stop all nodes and start them with the earlier settings; if no setting has changed and --ledger-path is correct, see docs/operators/restarts.md#recover-from-a-fork",
};

export interface NodeVotesOptions {
  readonly config: ScpNodeConfig<ConsensusValue>;
  readonly voteDisk: VoteDisk<ConsensusValue, CandidateBlock>;
  /** Identifies the settings that determine which block a list of values produces. */
  readonly blockRules: string;
  readonly txManager: Pick<TxManager, "knownContext">;
  readonly blockIds: BlockIds;
  readonly blockMaker: Pick<BlockMaker, "form">;
}

/** A node's stored votes, connected to its ledger, its transactions and its enclave. */
export class NodeVotes extends StoredVotes<ConsensusValue, CandidateBlock> {
  readonly #blockMaker: NodeVotesOptions["blockMaker"];

  constructor({ config, voteDisk, blockRules, txManager, blockIds, blockMaker }: NodeVotesOptions) {
    super({
      config,
      disk: voteDisk,
      isMissing: (value) => value.kind === "txHash" && txManager.knownContext(value.hash) === undefined,
      findBasis: (slotIndex) => `${bytesToHex(blockIds.of(slotIndex - 1n))} ${blockRules}`,
    });
    this.#blockMaker = blockMaker;
  }

  /** Makes the votes behind a statement durable, with the blocks that can replace their transactions after a restart. */
  async persist(node: ScpNode<ConsensusValue>, message: Message<ConsensusValue>): Promise<void> {
    const pending = this.findPending(node, message);
    if (pending !== undefined) {
      const formed = await Promise.all(
        pending.unformed.map(async (values) => {
          const block = await this.#blockMaker.form(pending.slotIndex, values);
          return block === undefined ? [] : [{ values, block }];
        }),
      );
      this.store(pending, formed.flat());
    }
    this.assertStored(message);
  }
}
