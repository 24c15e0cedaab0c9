import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { number, ShortCode, Table, Verbatim, When } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";
import { nodeNumbers } from "./quorum.ts";
import { describeQuorumSet } from "./quorum-text.ts";

/** Renders a table of the nodes, with their quorum sets and sync progress. */
export function NodeTable({ nodes }: { readonly nodes: readonly Api.NetworkNode[] }) {
  const numbers = nodeNumbers(nodes);
  return (
    <Table
      label={messages.nodes}
      items={nodes}
      keyOf={({ node }) => node}
      columns={[
        {
          title: messages.node,
          cell: ({ node, name }) => (
            <>
              <span class="node-number">{numbers.get(node)}</span>
              <Verbatim>{name ?? node}</Verbatim>
            </>
          ),
          wide: true,
        },
        { title: messages.state, cell: (node) => <span class="node-phrase">{stateOf(node)}</span> },
        {
          title: messages.atBlock,
          cell: ({ progress }) =>
            progress === null ? messages.unknown : number(BigInt(progress.blockCount) - 1n),
          figures: true,
        },
        {
          title: messages.quorum,
          cell: ({ node, quorumSet }) =>
            quorumSet && <span class="node-phrase">{describeQuorumSet(node, quorumSet, nodes)}</span>,
        },
        {
          title: messages.enclave,
          cell: ({ evidence }) =>
            evidence === null ? messages.unknown : <ShortCode value={evidence.mrEnclave} />,
        },
      ]}
    />
  );
}

function stateOf({ isReachable, progress, heardAt }: Api.NetworkNode) {
  if (isReachable === null) return messages.notMonitored;
  if (!isReachable) {
    return (
      <>
        <span class="node-failed">{messages.unreachable}</span>
        {heardAt !== null && (
          <>
            , {messages.lastSeen} <When time={Number(heardAt) * 1_000} />
          </>
        )}
      </>
    );
  }
  if (progress?.isForked) return <span class="node-failed">{messages.forked}</span>;
  if (progress?.isBehind) return <span class="node-lagging">{messages.behind}</span>;
  const { phase = null, lastSlot = null } = progress ?? {};
  if (phase === null || lastSlot === null || !(phase in messages.phases)) return messages.reachable;
  // The externalize phase refers to the last slot. All other phases refer to the next one.
  const slot = BigInt(lastSlot) + (phase === "externalize" ? 0n : 1n);
  return messages.phases[phase as keyof typeof messages.phases](number(slot));
}
