import type * as Api from "@mobilecoin-ts/explorer-api/types";

/** Returns the distinct nodes in a quorum set, including those in nested sets. */
export function nodesIn({ members }: Api.QuorumSet): readonly string[] {
  const nodes = members.flatMap((member) => (member.kind === "node" ? [member.node] : nodesIn(member.set)));
  return [...new Set(nodes)];
}

/** Returns whether a node's quorum set has no other nodes. A configured set omits the node itself, so it may be empty. */
export function decidesAlone(node: string, quorumSet: Api.QuorumSet): boolean {
  return nodesIn(quorumSet).every((member) => member === node);
}

/** Returns the size of the network. A quorum set can name more nodes than the explorer lists. */
export function countNodes(nodes: readonly Pick<Api.NetworkNode, "node" | "quorumSet">[]): number {
  const sizes = nodes.map(({ node, quorumSet }) => new Set(quorumSet && nodesIn(quorumSet)).add(node).size);
  return Math.max(nodes.length, ...sizes);
}

/** Returns each pair of listed nodes in which one trusts the other. Mutual trust yields a single pair. */
export function quorumEdges(
  nodes: readonly Pick<Api.NetworkNode, "node" | "quorumSet">[],
): readonly (readonly [string, string])[] {
  const trusted = new Map(
    nodes.map(({ node, quorumSet }) => [node, new Set(quorumSet && nodesIn(quorumSet))]),
  );
  return nodes.flatMap(({ node: a }, i) =>
    nodes
      .slice(i + 1)
      .filter(({ node: b }) => trusted.get(a)?.has(b) || trusted.get(b)?.has(a))
      .map(({ node: b }) => [a, b] as const),
  );
}

/** Groups the nodes by enclave measurement. */
export function nodesByEnclave(nodes: readonly Api.NetworkNode[]): ReadonlyMap<string, readonly string[]> {
  const enclaves = new Map<string, string[]>();
  for (const { node, evidence } of nodes) {
    if (evidence === null) continue;
    const known = enclaves.get(evidence.mrEnclave);
    if (known === undefined) enclaves.set(evidence.mrEnclave, [node]);
    else known.push(node);
  }
  return enclaves;
}

/** Numbers the nodes from 1. Charts and tables use these numbers because node names are long. */
export function nodeNumbers(nodes: readonly Api.NetworkNode[]): ReadonlyMap<string, number> {
  return new Map(nodes.map(({ node }, i) => [node, i + 1]));
}
