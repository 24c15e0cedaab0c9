import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Code, exactTime, Link, LinkButton, number, Section, ShortCode, Table } from "@mobilecoin-ts/ui";
import { Fact, Facts, FactsContext } from "../components/facts.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { FirstOnes } from "../components/truncated-list.tsx";
import { useExplorer } from "../source/explorer.ts";
import { TokenAmount } from "../tokens/token-amount.tsx";
import { type Verification, VerificationLine } from "../verification/verification.tsx";
import { messages } from "./messages.ts";
import { BurnsPart, MintConfigsPart, MintsPart } from "./mint-parts.tsx";
import { OutputFold } from "./output-fold.tsx";
import "./block-view.css";

const INITIAL_VISIBLE_COUNT = 50;

export interface BlockViewProps {
  readonly block: Api.Block;
  readonly verification: Verification;
  /** The field that the current URL links to. */
  readonly marked?: string | undefined;
  /**
   * Whether the block comes from the chain. If it does, its fields have permalinks. Blocks from files have no
   * permalinks.
   */
  readonly isOnChain: boolean;
}

/** Renders a block's details and its verification result. */
export function BlockView({ block, verification, marked, isOnChain }: BlockViewProps) {
  const { header } = block;
  const wrong =
    verification.state === "done" ? verification.report.wrongFields.map(({ field }) => field) : [];
  const place = { blockIndex: isOnChain ? header.index : undefined, marked, wrong };
  return (
    <FactsContext value={place}>
      <VerificationLine verification={verification} />
      <HeaderPart block={block} isOnChain={isOnChain} />
      <MintsPart mints={block.mints} />
      <BurnsPart burns={block.burns} />
      <MintConfigsPart configs={block.mintConfigs} />
      <OutputsPart outputs={block.outputs} marked={marked} />
      <KeyImagesPart keyImages={block.keyImages} marked={marked} />
      {isOnChain && <SignersPart block={block} />}
    </FactsContext>
  );
}

function HeaderPart({ block, isOnChain }: { readonly block: Api.Block; readonly isOnChain: boolean }) {
  const { header, time, fees } = block;
  const { rootElement } = header;
  const isFirst = header.index === "0";
  return (
    <Section title={messages.header} action={isOnChain && <ArchiveLink index={header.index} />}>
      <Facts>
        <Fact name={messages.time} detail={time === null ? undefined : messages.unsignedTime}>
          {time === null ? messages.unknownTime : exactTime(Number(time) * 1_000)}
        </Fact>
        <Fact name={messages.id} field="header.id">
          <Code value={header.id} label={messages.id} />
        </Fact>
        {!isFirst && (
          <Fact name={messages.parent} field="header.parentId">
            {isOnChain && (
              <div>
                <Link to={fieldAddress(`${BigInt(header.index) - 1n}`)}>
                  {messages.block(number(BigInt(header.index) - 1n))}
                </Link>
              </div>
            )}
            <Code value={header.parentId} label={messages.parent} />
          </Fact>
        )}
        <Fact name={messages.contentsHash} field="header.contentsHash">
          <Code value={header.contentsHash} label={messages.contentsHash} />
        </Fact>
        <Fact name={messages.cumulativeOutputs} field="header.cumulativeOutputCount">
          {number(BigInt(header.cumulativeOutputCount))}
        </Fact>
        <Fact
          name={messages.root}
          field="header.rootElement.hash"
          detail={messages.rootRange(number(BigInt(rootElement.from)), number(BigInt(rootElement.to)))}
        >
          <Code value={rootElement.hash} label={messages.root} />
        </Fact>
        <Fact name={messages.version} field="header.version">
          {header.version}
        </Fact>
        {fees !== null && fees.length > 0 && (
          <Fact name={messages.feesTitle}>
            {fees.map((fee) => (
              <div key={fee.tokenId}>
                <TokenAmount amount={fee} />
              </div>
            ))}
          </Fact>
        )}
      </Facts>
    </Section>
  );
}

/** Renders a download link for the block's archive file, using the standard archive file name. */
function ArchiveLink({ index }: { readonly index: string }) {
  const { api } = useExplorer();
  return (
    <LinkButton
      kind="quiet"
      icon="download"
      to={`${api.address}/blocks/${index}/archive`}
      download={`${BigInt(index).toString(16).padStart(16, "0")}.pb`}
    >
      {messages.download}
    </LinkButton>
  );
}

/** Returns the 1-based position of the linked item in `list` so that it can be shown, or 0 if none is linked. */
function reaching(marked: string | undefined, list: string): number {
  const [, found, position = 0] = /^(\w+)\[(\d+)\]/.exec(marked ?? "") ?? [];
  return found === list ? Number(position) + 1 : 0;
}

function OutputsPart({ outputs, marked }: Pick<Api.Block, "outputs"> & Pick<BlockViewProps, "marked">) {
  return (
    <Section title={`${messages.outputs} (${number(outputs.length)})`}>
      <p class="quiet">{outputs.length === 0 ? messages.noOutputs : messages.outputsDetail}</p>
      <FirstOnes
        name="outputs"
        items={outputs}
        count={INITIAL_VISIBLE_COUNT}
        atLeast={reaching(marked, "outputs")}
        more={messages.more}
      >
        {(output, position) => <OutputFold key={output.publicKey} output={output} position={position} />}
      </FirstOnes>
    </Section>
  );
}

function KeyImagesPart({ keyImages, marked }: Pick<Api.Block, "keyImages"> & Pick<BlockViewProps, "marked">) {
  return (
    <Section title={`${messages.keyImages} (${number(keyImages.length)})`}>
      <p class="quiet">{keyImages.length === 0 ? messages.noKeyImages : messages.keyImagesDetail}</p>
      <FirstOnes
        name="keyImages"
        items={keyImages}
        count={INITIAL_VISIBLE_COUNT}
        atLeast={reaching(marked, "keyImages")}
        more={messages.more}
      >
        {(keyImage, position) => (
          <li key={keyImage}>
            <Facts>
              <Fact name={`${position + 1}`} field={`keyImages[${position}]`}>
                <Code value={keyImage} label={messages.keyImageIn} />
              </Fact>
            </Facts>
          </li>
        )}
      </FirstOnes>
    </Section>
  );
}

/** Lists the signatures that each source reports. The verification section shows whether they are valid. */
function SignersPart({ block }: { readonly block: Api.Block }) {
  const { signatures, isComplete, violations } = block;
  return (
    <Section title={messages.signedBy}>
      {violations.map(({ source, kind, detail }) => (
        <p key={source + kind} class="block-violation">
          {messages.violation}: {source}: {detail}
        </p>
      ))}
      {signatures.length === 0 ? (
        <p class="quiet">{messages.noSignatures}</p>
      ) : (
        <Table
          label={messages.signedBy}
          items={signatures}
          keyOf={({ signature }) => signature}
          columns={[
            { title: messages.node, cell: ({ node, source }) => node ?? source, wide: true },
            { title: messages.signer, cell: ({ signer }) => <ShortCode value={signer} /> },
            {
              title: messages.signedAt,
              cell: ({ signedAt }) => exactTime(Number(signedAt) * 1_000),
            },
          ]}
        />
      )}
      {!isComplete && <p class="quiet">{messages.incomplete}</p>}
    </Section>
  );
}
