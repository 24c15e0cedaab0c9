import { describeQuorumSplit } from "@mobilecoin-ts/operations/validator";
import { analyzeQuorumOverlap } from "@mobilecoin-ts/scp/internal";
import type { NetworkDescription } from "./description.ts";

/** Returns the lines that state how many nodes may fail, or that warn of a threshold that allows a fork. */
export function describeFaultTolerance({ nodes, threshold }: NetworkDescription): string[] {
  const [local, ...members] = nodes.map(({ name }) => name);
  if (local === undefined) return [];
  if (members.length === 0) return ["The network has a single node, so no node may stop or be dishonest."];
  const overlap = analyzeQuorumOverlap({ local, members, threshold });
  if (overlap.kind === "disjoint") {
    const { what, advice } = describeQuorumSplit(threshold, overlap);
    return [`warning: ${what}`, `  ${advice}; otherwise, a new node starts only with --unsafe-quorum`];
  }
  const { quorumSize, maxStopped, maxDishonest } = overlap;
  const count = (n: number) => (n === 0 ? "No node" : n === 1 ? "1 node" : `${n} nodes`);
  return [
    `A quorum is ${quorumSize} of the ${nodes.length} nodes: a node and ${threshold} of its peers.`,
    `${count(maxStopped)} may stop without halting the network.`,
    `${count(maxDishonest)} may be dishonest without forking the chain. A dishonest node can also stop.`,
  ];
}
