import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Code, Empty, Link, Notice, number, Section, ShortCode, Table } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { Answered } from "../components/answered.tsx";
import { Fact, Facts, FactsContext } from "../components/facts.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { useAnswer } from "../source/explorer.ts";
import { messages } from "./messages.ts";
import { NodeTable } from "./node-table.tsx";
import { countNodes, nodesByEnclave } from "./quorum.ts";
import { QuorumGraph } from "./quorum-graph.tsx";
import { SignedBlocks } from "./signed-blocks.tsx";
import "./network-page.css";

/** The minimum number of nodes needed to draw a ring. */
const MIN_GRAPH_NODES = 3;
const SIGNED = "/network/signatures?limit=25";

/** Shows the consensus nodes with their quorum sets, enclaves and block signatures. Marks the enclave with `measurement`. */
export function NetworkPage({ measurement }: { readonly measurement?: string | undefined }) {
  const network = useAnswer("/network", responses.network);
  const signed = useAnswer(SIGNED, responses.signedBlockPage);
  return (
    <ExplorerPage title={messages.title}>
      <Answered answer={network} path="/network">
        {({ nodes, signers }) => (
          <FactsContext value={{ blockIndex: undefined, marked: measurement, wrong: [] }}>
            {nodes.length === 0 ? <Empty>{messages.none}</Empty> : <NodesPart nodes={nodes} />}
            <Section title={messages.signed}>
              <Answered answer={signed} path={SIGNED}>
                {(page) => <SignedBlocks nodes={nodes} first={page} />}
              </Answered>
            </Section>
            {signers.length > 0 && <SignersPart signers={signers} />}
          </FactsContext>
        )}
      </Answered>
    </ExplorerPage>
  );
}

function NodesPart({ nodes }: { readonly nodes: readonly Api.NetworkNode[] }) {
  const selected = useSignal<string | undefined>(undefined);
  return (
    <>
      {nodes.some(({ evidence }) => evidence?.isSimulated) && (
        <Notice tone="lagging" title={messages.simulated}>
          {messages.simulatedDetail}
        </Notice>
      )}
      <p>{messages.detail(countNodes(nodes))}</p>
      <div class="network-nodes">
        {nodes.length >= MIN_GRAPH_NODES && <QuorumGraph nodes={nodes} selected={selected} />}
        <EnclavesPart nodes={nodes} />
      </div>
      <Section title={messages.nodes}>
        <NodeTable nodes={nodes} />
      </Section>
    </>
  );
}

function EnclavesPart({ nodes }: { readonly nodes: readonly Api.NetworkNode[] }) {
  const enclaves = [...nodesByEnclave(nodes)];
  return (
    <Section title={messages.enclaves}>
      <p class="quiet">
        {enclaves.length === 0 && messages.noEnclaves}
        {enclaves.length === 1 && messages.oneEnclave}
        {enclaves.length > 1 && messages.manyEnclaves(enclaves.length)}{" "}
        {enclaves.length > 0 && messages.evidenceDetail}
      </p>
      <Facts>
        {enclaves.map(([mrEnclave, runBy]) => (
          <Fact
            key={mrEnclave}
            field={mrEnclave}
            name={messages.measurement}
            detail={messages.runBy(runBy.length)}
          >
            <Code value={mrEnclave} label={messages.measurement} />
          </Fact>
        ))}
      </Facts>
    </Section>
  );
}

function SignersPart({ signers }: { readonly signers: readonly Api.Signer[] }) {
  return (
    <Section title={messages.signers}>
      <Table
        label={messages.signers}
        items={signers}
        keyOf={({ signer }) => signer}
        columns={[
          { title: messages.signer, cell: ({ signer }) => <ShortCode value={signer} /> },
          { title: messages.node, cell: ({ node, source }) => node ?? source, wide: true },
          {
            title: messages.first,
            cell: ({ firstBlock }) => <BlockLink index={firstBlock} />,
            figures: true,
          },
          { title: messages.last, cell: ({ lastBlock }) => <BlockLink index={lastBlock} />, figures: true },
          { title: messages.count, cell: ({ blockCount }) => number(BigInt(blockCount)), figures: true },
        ]}
      />
    </Section>
  );
}

function BlockLink({ index }: { readonly index: string }) {
  return <Link to={fieldAddress(index)}>{number(BigInt(index))}</Link>;
}
