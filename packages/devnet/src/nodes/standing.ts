import type { PlannedNode } from "../plan/topology.ts";

/** A node's connectivity and quorum state, given which nodes are running and which are partitioned. */
export interface Standing {
  /** The number of reachable peers, out of those that the node tries to connect to. */
  readonly reachablePeers: number;
  readonly dialledPeers: number;
  /** Whether the node has been deliberately partitioned from others. */
  readonly cutOff: boolean;
  /**
   * Whether enough members of the node's quorum set are running, are reachable and have a quorum themselves. A node
   * cannot produce blocks without a quorum.
   */
  readonly hasQuorum: boolean;
}

/** Returns the connectivity and quorum state of each node, in the order in which the network plan lists the nodes. */
export function standingsOf(
  nodes: readonly PlannedNode[],
  runs: (name: string) => boolean,
  isCutOff: (name: string) => boolean,
): Standing[] {
  const all = nodes.map(({ name }, i) => ({ i, runs: runs(name), cutOff: isCutOff(name) }));
  const reached = (from: number, to: number): boolean =>
    all[to]?.runs === true && all[from]?.cutOff === all[to]?.cutOff;

  // A node without a quorum cannot count toward another node's quorum, so remove such nodes until the set is stable.
  const withQuorum = new Set(all.filter((node) => node.runs).map(({ i }) => i));
  for (let before = -1; before !== withQuorum.size;) {
    before = withQuorum.size;
    for (const i of withQuorum) {
      const { members = [], threshold = 0 } = nodes[i] ?? {};
      if (members.filter((member) => withQuorum.has(member) && reached(i, member)).length < threshold)
        withQuorum.delete(i);
    }
  }
  return nodes.map(({ peers }, i) => ({
    reachablePeers: peers.filter(({ node }) => reached(i, node)).length,
    dialledPeers: peers.length,
    cutOff: all[i]?.cutOff === true,
    hasQuorum: withQuorum.has(i),
  }));
}
