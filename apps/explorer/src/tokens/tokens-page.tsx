import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Empty, Link, number, Section, Table } from "@mobilecoin-ts/ui";
import { Answered } from "../components/answered.tsx";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { useAnswer } from "../source/explorer.ts";
import { FeesDrawing } from "./fees-drawing.tsx";
import { tokenNamed, tokenTitle } from "./known-tokens.ts";
import { messages } from "./messages.ts";
import { TokenAmount } from "./token-amount.tsx";
import { VersionsDrawing } from "./versions-drawing.tsx";

const SERIES = "/series?points=200";

/** Shows the supply of every token and the history of fees and block versions. */
export function TokensPage() {
  const tokens = useAnswer("/tokens", responses.tokenList);
  const series = useAnswer(SERIES, responses.chainSeries);
  const versions = useAnswer("/block-versions", responses.blockVersions);
  return (
    <ExplorerPage title={messages.title}>
      <p>{messages.detail}</p>
      <Answered answer={tokens} path="/tokens">
        {(value) => <TokenTable tokens={value.tokens} />}
      </Answered>
      {tokens.state === "here" && (
        <Answered answer={series} path={SERIES}>
          {({ spans }) => (
            <>
              <Section title={messages.fees}>
                <FeesDrawing spans={spans} />
              </Section>
              <Section title={messages.versions}>
                <Answered answer={versions} path="/block-versions">
                  {(value) => (
                    <VersionsDrawing versions={value.versions} lastBlock={spans.at(-1)?.lastBlock ?? "0"} />
                  )}
                </Answered>
              </Section>
            </>
          )}
        </Answered>
      )}
    </ExplorerPage>
  );
}

function TokenTable({ tokens }: Api.TokenList) {
  if (tokens.length === 0) return <Empty>{messages.none}</Empty>;
  return (
    <Table
      label={messages.title}
      items={tokens}
      keyOf={({ tokenId }) => tokenId}
      columns={[
        {
          title: messages.token,
          cell: ({ tokenId }) => (
            <Link to={`/tokens/${tokenId}`}>{tokenTitle(tokenId, tokenNamed(tokenId, tokens))}</Link>
          ),
          wide: true,
        },
        {
          title: messages.supply,
          cell: ({ tokenId, supply }) => <TokenAmount amount={{ tokenId, value: supply }} />,
          figures: true,
        },
        { title: messages.mints, cell: ({ mintCount }) => number(BigInt(mintCount)), figures: true },
        { title: messages.burns, cell: ({ burnCount }) => number(BigInt(burnCount)), figures: true },
        {
          title: messages.remainingLimit,
          cell: ({ tokenId, minting }) =>
            minting === null || minting.left === "0" ? (
              messages.notMintable
            ) : (
              <TokenAmount amount={{ tokenId, value: minting.left }} />
            ),
          figures: true,
        },
      ]}
    />
  );
}
