import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { amount, Link, number, Section, Table, type Token, When } from "@mobilecoin-ts/ui";
import { Answered } from "../components/answered.tsx";
import { Fact, Facts } from "../components/facts.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { StepsDrawing } from "../components/steps-drawing.tsx";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { useAnswer } from "../source/explorer.ts";
import { tokenTitle } from "./known-tokens.ts";
import { messages } from "./messages.ts";
import { Signers } from "./signers.tsx";
import { TokenAmount, useToken } from "./token-amount.tsx";
import { TokenEvents } from "./token-events.tsx";
import "./token-page.css";

/** Shows a token's supply, history and minting rules. */
export function TokenPage({ tokenId }: { readonly tokenId: string }) {
  const token = useToken(tokenId);
  const path = `/tokens/${tokenId}`;
  const answer = useAnswer(path, responses.token);
  return (
    <ExplorerPage title={tokenTitle(tokenId, token)} back="/tokens">
      <Answered answer={answer} path={path} missing={messages.missing(tokenId)}>
        {(value) => (
          <>
            <SupplyPart token={value} />
            <SeriesPart tokenId={tokenId} token={token} />
            {value.minting !== null && <MintingPart tokenId={tokenId} minting={value.minting} />}
            <HistoryPart tokenId={tokenId} />
          </>
        )}
      </Answered>
    </ExplorerPage>
  );
}

function SupplyPart({ token }: { readonly token: Api.Token }) {
  const { tokenId, supply, origin, minted, burned } = token;
  const amountOf = (value: string) => <TokenAmount amount={{ tokenId, value }} />;
  return (
    <>
      <p class="token-supply">
        <span class="quiet">{messages.supply}</span>
        <TokenAmount amount={{ tokenId, value: supply }} size="large" />
      </p>
      <Facts>
        {origin !== "0" && <Fact name={messages.origin}>{amountOf(origin)}</Fact>}
        <Fact name={messages.minted}>{amountOf(minted)}</Fact>
        <Fact name={messages.burned}>{amountOf(burned)}</Fact>
      </Facts>
    </>
  );
}

function SeriesPart({ tokenId, token }: { readonly tokenId: string; readonly token: Token }) {
  const path = `/tokens/${tokenId}/series?points=200`;
  const answer = useAnswer(path, responses.tokenSeries);
  const status = useAnswer("/status", responses.status);
  const newest = status.state === "here" ? status.value.lastBlock?.index : undefined;
  return (
    <Section title={messages.supplyOverTime}>
      <Answered answer={answer} path={path}>
        {({ points }) =>
          points.length < 2 ? (
            <p class="quiet">{messages.noChange}</p>
          ) : (
            <StepsDrawing
              label={messages.supplyOverTime}
              steps={points.map(({ blockIndex, supply }) => ({
                at: BigInt(blockIndex),
                value: BigInt(supply),
              }))}
              to={BigInt(newest ?? points.at(-1)?.blockIndex ?? 0)}
              valueText={(value) => amount(value, token)}
              placeText={(at) => messages.atBlock(number(at))}
              hasHeight
              table={<PointsTable points={points} token={token} />}
            />
          )
        }
      </Answered>
    </Section>
  );
}

function PointsTable({ points, token }: Api.TokenSeries & { readonly token: Token }) {
  return (
    <Table
      label={messages.supplyOverTime}
      items={points}
      keyOf={({ blockIndex }) => blockIndex}
      columns={[
        {
          title: messages.block,
          cell: ({ blockIndex }) => <Link to={fieldAddress(blockIndex)}>{number(BigInt(blockIndex))}</Link>,
        },
        {
          title: messages.time,
          cell: ({ time }) => (time === null ? messages.unknownTime : <When time={Number(time) * 1_000} />),
          wide: true,
        },
        { title: messages.supply, cell: ({ supply }) => amount(BigInt(supply), token), figures: true },
      ]}
    />
  );
}

interface MintingPartProps {
  readonly tokenId: string;
  readonly minting: Api.ActiveMinting;
}

/** Renders mint limits as progress bars. */
function MintingPart({ tokenId, minting }: MintingPartProps) {
  const { sinceBlock, totalMintLimit, minted, configs } = minting;
  return (
    <Section title={messages.mintingTitle}>
      <p class="quiet">
        <Link to={fieldAddress(sinceBlock)}>{messages.mintingSince(number(BigInt(sinceBlock)))}</Link>
      </p>
      <Facts>
        <Fact name={messages.totalLimit}>
          <Limit tokenId={tokenId} used={minted} limit={totalMintLimit} />
        </Fact>
        {configs.map(({ mintLimit, signers, minted: used }, i) => (
          <Fact key={i} name={messages.config(i + 1)}>
            <Limit tokenId={tokenId} used={used} limit={mintLimit} />
            <Signers set={signers} />
          </Fact>
        ))}
      </Facts>
    </Section>
  );
}

function Limit({
  tokenId,
  used,
  limit,
}: {
  readonly tokenId: string;
  readonly used: string;
  readonly limit: string;
}) {
  const token = useToken(tokenId);
  const part = BigInt(limit) === 0n ? 0 : Number((BigInt(used) * 1_000n) / BigInt(limit)) / 10;
  return (
    <>
      {messages.used(amount(BigInt(used), token), amount(BigInt(limit), token))}
      <span class="limit" aria-hidden="true">
        <span class="limit-used" style={{ width: `${part}%` }} />
      </span>
    </>
  );
}

function HistoryPart({ tokenId }: { readonly tokenId: string }) {
  const path = `/tokens/${tokenId}/history?limit=50`;
  const answer = useAnswer(path, responses.tokenHistory);
  return (
    <Section title={messages.history}>
      <Answered answer={answer} path={path}>
        {(first) => <TokenEvents tokenId={tokenId} first={first} />}
      </Answered>
    </Section>
  );
}
