import type * as Api from "@mobilecoin-ts/explorer-api/types";
import type { Signal } from "@preact/signals";
import { messages } from "./messages.ts";
import { decidesAlone, nodesIn, quorumEdges } from "./quorum.ts";
import { ringPoints } from "./ring.ts";

const SIZE = 320;
const NODE_RADIUS = 15;

export interface QuorumGraphProps {
  readonly nodes: readonly Api.NetworkNode[];
  /** The node that is hovered or was last tapped. */
  readonly selected: Signal<string | undefined>;
}

/**
 * Draws the nodes in a ring, with a faint edge between each pair of nodes in which one trusts the other. The selected
 * node's edges are highlighted.
 */
export function QuorumGraph({ nodes, selected }: QuorumGraphProps) {
  const points = ringPoints(nodes.length, SIZE / 2, SIZE / 2 - NODE_RADIUS - 1);
  const positions = new Map(nodes.map(({ node }, i) => [node, points[i]!]));
  const from = nodes.find(({ node }) => node === selected.value);
  const trusted = from?.quorumSet ? nodesIn(from.quorumSet) : [];
  const edge = (a: string, b: string, style: string) => {
    const [start, end] = [positions.get(a), positions.get(b)];
    return (
      start &&
      end && <line key={`${style} ${a} ${b}`} class={style} x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
    );
  };
  return (
    <figure class="quorum">
      <svg class="quorum-ring" viewBox={`0 0 ${SIZE} ${SIZE}`} role="img" aria-label={messages.graph}>
        {quorumEdges(nodes).map(([a, b]) => edge(a, b, "quorum-edge"))}
        {from && trusted.map((node) => edge(from.node, node, "quorum-edge-selected"))}
        {nodes.map(({ node, isReachable }, i) => {
          const { x, y } = points[i]!;
          const state = node === selected.value ? "selected" : trusted.includes(node) ? "trusted" : "idle";
          return (
            <g
              key={node}
              class={`quorum-node quorum-${state}`}
              data-unreachable={isReachable === false || undefined}
              onPointerEnter={() => {
                selected.value = node;
              }}
              onPointerLeave={({ pointerType }) => {
                // Keep the selection on touch screens, where the user must lift their finger to see the node.
                if (pointerType === "mouse") selected.value = undefined;
              }}
            >
              <circle cx={x} cy={y} r={NODE_RADIUS} />
              <text x={x} y={y} dy="0.35em">
                {i + 1}
              </text>
            </g>
          );
        })}
      </svg>
      <figcaption class="quorum-caption">
        {from?.quorumSet ? describeQuorum(from, from.quorumSet) : messages.graphHint}
      </figcaption>
    </figure>
  );
}

function describeQuorum({ node, name }: Api.NetworkNode, quorumSet: Api.QuorumSet): string {
  if (decidesAlone(node, quorumSet)) return messages.alone;
  return messages.threshold(name ?? node, quorumSet.threshold, quorumSet.members.length);
}
