import { NodeError } from "../error.ts";
import type { ConsensusNodeOptions } from "../node-options.ts";
import type { VoteDatabase } from "../votes/vote-database.ts";

/**
 * Checks that the node can halt at the configured block with no slot open.
 *
 * @throws NodeError `Configuration` if the node has a later block, or has voted on one.
 */
export function requirePossibleHalt(
  { store, haltAtBlock }: Pick<ConsensusNodeOptions, "store" | "haltAtBlock">,
  votes: Pick<VoteDatabase, "read">,
): void {
  if (haltAtBlock === undefined) return;
  const latest = store.blockCount() - 1n;
  let earliest = latest;
  for (const { slotIndex } of votes.read()) if (slotIndex > earliest) earliest = slotIndex;
  if (haltAtBlock >= earliest) return;
  const reason = earliest === latest ? "the ledger already has" : "the node has already voted on";
  throw new NodeError(
    "Configuration",
    `cannot halt at block ${haltAtBlock}, because ${reason} block ${earliest}; agree on block ${earliest} or a later one with the other operators, or remove --halt-at-block`,
  );
}
