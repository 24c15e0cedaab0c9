import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Button, currentVisit, Empty, Link, Notice, number, Section } from "@mobilecoin-ts/ui";
import { useSignalEffect } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { HiddenInShort } from "../about/hidden.tsx";
import { Answered } from "../components/answered.tsx";
import { fieldAddress } from "../components/field-place.ts";
import { MoreButton } from "../components/more-button.tsx";
import { useReading } from "../components/use-reading.ts";
import { defineVisitState } from "../components/visit-state.ts";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { useAnswer, useExplorer } from "../source/explorer.ts";
import { INITIAL_ROW_COUNT, NewestBlocks } from "../source/newest-blocks.ts";
import { BlockTable } from "./block-table.tsx";
import { messages } from "./messages.ts";
import { SearchBox } from "./search-box.tsx";
import "./home-page.css";

const NEWEST = `/blocks?limit=${INITIAL_ROW_COUNT}`;
const useNewestBlocks = defineVisitState<NewestBlocks>();

/** Shows the chain status and a live list of the latest blocks. */
export function HomePage() {
  const status = useAnswer("/status", responses.status);
  const newest = useAnswer(NEWEST, responses.blockPage);
  return (
    <ExplorerPage title={messages.explorer} search={<SearchBox isProminent />}>
      <Answered answer={status} path="/status" shape="balance">
        {(value) => <ChainStats status={value} />}
      </Answered>
      <HiddenInShort />
      {status.state !== "failed" && (
        <Answered answer={newest} path={NEWEST}>
          {(page) => <LiveBlocks page={page} />}
        </Answered>
      )}
    </ExplorerPage>
  );
}

function ChainStats({ status }: { readonly status: Api.Status }) {
  const { lastBlock, freshness, outputCount, keyImageCount, chainId } = status;
  const shown = number(BigInt(status.blockCount));
  if (lastBlock === null) return null;
  return (
    <>
      <dl class="chain-stats">
        <div>
          <dt>{messages.lastBlock}</dt>
          <dd>
            <Link class="chain-stats-block" to={fieldAddress(lastBlock.index)}>
              {number(BigInt(lastBlock.index))}
            </Link>
          </dd>
        </div>
        <div>
          <dt>{messages.outputs}</dt>
          <dd>{number(BigInt(outputCount))}</dd>
        </div>
        <div>
          <dt>{messages.keyImages}</dt>
          <dd>{number(BigInt(keyImageCount))}</dd>
        </div>
        {chainId !== null && (
          <div>
            <dt>{messages.chain}</dt>
            <dd>{chainName(chainId)}</dd>
          </div>
        )}
      </dl>
      {freshness.state === "behind" && freshness.networkBlockCount !== null && (
        <Notice tone="lagging" title={messages.behind}>
          {messages.behindDetail(lastOf(status.blockCount), lastOf(freshness.networkBlockCount))}
        </Notice>
      )}
      {freshness.state === "indexing" && (
        <Notice tone="lagging" title={messages.indexing}>
          {messages.indexingDetail(shown, number(BigInt(freshness.ledgerBlockCount)))}
        </Notice>
      )}
    </>
  );
}

/** Returns the formatted index of the last block in a chain of `blockCount` blocks. */
function lastOf(blockCount: string): string {
  return number(BigInt(blockCount) - 1n);
}

function chainName(chainId: string): string {
  return chainId in messages.chains ? messages.chains[chainId as keyof typeof messages.chains] : chainId;
}

function LiveBlocks({ page }: { readonly page: Api.BlockPage }) {
  const { api, answers, chain } = useExplorer();
  const newest = useNewestBlocks("blocks", () => new NewestBlocks(api, chain, page));
  useEffect(() => {
    // The rows must not move while a return restores the scroll position.
    newest.isRead = currentVisit.peek().isReturn;
    return newest.listen();
  }, [newest]);
  useEffect(() => newest.add(page.blocks), [newest, page]);
  useSignalEffect(() => {
    if (newest.newestIndex.value !== page.blocks[0]?.index) answers.renew("/status");
  });
  const { rows, waitingCount, isLive, hasMore } = newest;
  const reading = useReading((isRead) => {
    newest.isRead = isRead;
  });
  if (rows.value.length === 0) return <Empty>{messages.empty}</Empty>;
  return (
    <Section
      title={messages.newest}
      action={
        waitingCount.value > 0 ? (
          <Button kind="quiet" onClick={() => newest.showWaiting()}>
            {messages.newBlocks(waitingCount.value)}
          </Button>
        ) : (
          <span class="live" data-live={isLive.value}>
            {isLive.value !== undefined && (isLive.value ? messages.live : messages.reconnecting)}
          </span>
        )
      }
    >
      <div {...reading}>
        <BlockTable blocks={rows.value} />
      </div>
      {hasMore.value && <MoreButton onMore={() => newest.more()}>{messages.older}</MoreButton>}
    </Section>
  );
}
