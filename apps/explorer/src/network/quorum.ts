import type * as Api from "@mobilecoin-ts/explorer-api/types";

/** Returns the distinct nodes in a quorum set, including those in nested sets. */
export function nodesIn({ members }: Api.QuorumSet): readonly string[] {
  const nodes = members.flatMap((member) => (member.kind === "node" ? [member.node] : nodesIn(member.set)));
  return [...new Set(nodes)];
}

/** Groups the nodes by enclave measurement. */
export function programsOf(nodes: readonly Api.NetworkNode[]): ReadonlyMap<string, readonly string[]> {
  const programs = new Map<string, string[]>();
  for (const { node, evidence } of nodes) {
    if (evidence === null) continue;
    const known = programs.get(evidence.mrEnclave);
    if (known === undefined) programs.set(evidence.mrEnclave, [node]);
    else known.push(node);
  }
  return programs;
}

/** Numbers the nodes from 1. Charts and tables use these numbers because node names are long. */
export function nodeNumbers(nodes: readonly Api.NetworkNode[]): ReadonlyMap<string, number> {
  return new Map(nodes.map(({ node }, i) => [node, i + 1]));
}
