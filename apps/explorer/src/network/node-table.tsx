import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { number, Table, When } from "@mobilecoin-ts/ui";
import { ShortCode } from "../components/short-code.tsx";
import { nodeNumbers } from "./quorum.ts";
import { words } from "./words.ts";

/** Renders a table of the nodes, with their quorum sets and sync progress. */
export function NodeTable({ nodes }: { readonly nodes: readonly Api.NetworkNode[] }) {
  const numbers = nodeNumbers(nodes);
  return (
    <Table
      label={words.nodes}
      items={nodes}
      keyOf={({ node }) => node}
      columns={[
        {
          title: words.node,
          cell: ({ node, name }) => (
            <>
              <span class="node-number">{numbers.get(node)}</span>
              {name ?? node}
            </>
          ),
          wide: true,
        },
        { title: words.state, cell: stateOf },
        {
          title: words.atBlock,
          cell: ({ progress }) =>
            progress === null ? words.unknown : number(BigInt(progress.blockCount) - 1n),
          figures: true,
        },
        {
          title: words.quorum,
          cell: ({ node, quorumSet }) => quorumSet && quorumText(quorumSet, node, numbers),
        },
        {
          title: words.program,
          cell: ({ evidence }) =>
            evidence === null ? words.unknown : <ShortCode value={evidence.mrEnclave} />,
        },
      ]}
    />
  );
}

function stateOf({ isReachable, progress, heardAt }: Api.NetworkNode) {
  if (isReachable === null) return words.notAsked;
  if (!isReachable) {
    return (
      <>
        <span class="node-failed">{words.unreachable}</span>
        {heardAt !== null && (
          <>
            , {words.lastHeard} <When time={Number(heardAt) * 1_000} />
          </>
        )}
      </>
    );
  }
  if (progress?.isBehind) return <span class="node-lagging">{words.behind}</span>;
  const { phase = null, lastSlot = null } = progress ?? {};
  if (phase === null || lastSlot === null || !(phase in words.phases)) return words.reachable;
  // The externalize phase refers to the last slot. All other phases refer to the next one.
  const slot = BigInt(lastSlot) + (phase === "externalize" ? 0n : 1n);
  return words.phases[phase as keyof typeof words.phases](number(slot));
}

/** Formats a quorum set using node numbers, as in `3 of 2, 4, 5`. The common case of all other nodes is abbreviated. */
function quorumText(
  { threshold, members }: Api.QuorumSet,
  node: string,
  numbers: ReadonlyMap<string, number>,
): string {
  const others = members.flatMap((member) =>
    member.kind === "node" && member.node !== node ? member.node : [],
  );
  if (others.length === members.length && others.length === numbers.size - 1 && others.length > 2) {
    return words.ofOthers(threshold, others.length);
  }
  const names = members.map((member) =>
    member.kind === "node"
      ? `${numbers.get(member.node) ?? member.node}`
      : words.aSet(quorumText(member.set, node, numbers)),
  );
  return words.ofThese(threshold, names.join(", "));
}
