import type { QuorumSet } from "@mobilecoin-ts/scp";
import { WarmUpIdentity, WarmUpNode } from "./warm-up-node.ts";

/** Makes the nodes agree on a random value, and waits until all their messages are delivered. */
export async function agree(nodes: readonly WarmUpNode[]): Promise<void> {
  const value = { kind: "txHash", hash: crypto.getRandomValues(new Uint8Array(32)) } as const;
  for (const node of nodes) node.propose(value);
  while (nodes.some(({ isBusy }) => isBusy)) for (const node of nodes) await node.quiet();
}

/**
 * Creates three warm-up nodes. Each node needs one of the other two to form a quorum. The nodes run until the signal is
 * aborted.
 */
export function warmUpNetwork(signal: AbortSignal): readonly WarmUpNode[] {
  const identities = ["a", "b", "c"].map((name) => new WarmUpIdentity(name));
  const nodes = identities.map((identity) => {
    const members = identities
      .filter((other) => other !== identity)
      .map(({ responderId, publicKey }) => ({ kind: "node", node: { responderId, publicKey } }) as const);
    const quorumSet: QuorumSet = { threshold: 1, members };
    return new WarmUpNode(identity, quorumSet, signal);
  });
  for (const node of nodes) node.meet(nodes);
  return nodes;
}
