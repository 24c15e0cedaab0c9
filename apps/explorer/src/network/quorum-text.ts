import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { list } from "@mobilecoin-ts/ui/format";
import { messages } from "./messages.ts";
import { decidesAlone, nodesIn } from "./quorum.ts";

type ListedNode = Pick<Api.NetworkNode, "node" | "name">;

/** Describes a node's quorum set, as in `1 of the 2 other nodes` or `2 of these 3: node 2, node 4, and node 5`. */
export function describeQuorumSet(node: string, set: Api.QuorumSet, nodes: readonly ListedNode[]): string {
  if (decidesAlone(node, set)) return messages.alone;
  const others = nodes.filter((other) => other.node !== node);
  const trusted = nodesIn(set);
  const isAllOthers =
    set.members.every(({ kind }) => kind === "node") &&
    set.members.length === others.length &&
    others.every((other) => trusted.includes(other.node));
  if (isAllOthers && others.length > 1) return messages.ofOthers(set.threshold, others.length);
  return listMembers(set, nodes);
}

function listMembers({ threshold, members }: Api.QuorumSet, nodes: readonly ListedNode[]): string {
  const names = members.map((member) =>
    member.kind === "node"
      ? nameNode(member.node, nodes)
      : messages.nestedSet(listMembers(member.set, nodes)),
  );
  if (threshold === 1 && names.length === 1) return list(names);
  return messages.ofThese(threshold, names.length, list(names));
}

/** Returns a node's name, or else its number in the table. An unlisted node has only its address. */
function nameNode(node: string, nodes: readonly ListedNode[]): string {
  const position = nodes.findIndex((listed) => listed.node === node);
  return position < 0 ? node : (nodes[position]?.name ?? messages.numberedNode(position + 1));
}
