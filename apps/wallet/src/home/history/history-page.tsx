import { Button, Empty, LinkButton, Notice, number, Page, route, Waiting } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { OlderHistory } from "../../activity/older-history.tsx";
import { useListPosition } from "../../navigation/list-position.ts";
import { SidePanel } from "../../navigation/side-panel.tsx";
import { isWideScreen } from "../../navigation/wide-screen.ts";
import { type AccountView, useAccount, useWholeHistory } from "../../session/index.ts";
import { isChainChanged } from "../../session/resync.ts";
import { seemsOffline } from "../../session/seems-offline.ts";
import { isClockSuspect } from "../../session/wrong-clock.ts";
import { ClockNotice } from "../../sync/clock-notice.tsx";
import { ResyncNotice } from "../../sync/resync-notice.tsx";
import { ScanProgress } from "../../sync/scan-progress.tsx";
import { messages as homeMessages } from "../messages.ts";
import { ArchivedPayments } from "./archived-payments.tsx";
import { EntryDetails } from "./entry-details.tsx";
import { EntryList } from "./entry-list.tsx";
import { ExportSheet } from "./export-sheet.tsx";
import { Filters } from "./filters.tsx";
import { NO_FILTER } from "./find-entries.ts";
import { type HistoryState, useHistoryState } from "./history-state.ts";
import { messages } from "./messages.ts";
import { ReceiptPage } from "./receipt-page.tsx";

export function HistoryPage() {
  const { parts, query } = route.value;
  const [, name] = parts;
  return name === "receipt" ? <ReceiptPage /> : <History id={name} person={query.get("person")} />;
}

export interface HistoryProps {
  /** The id of the entry whose details are open. */
  readonly id?: string | undefined;
  /** The id of a contact to filter by initially. */
  readonly person?: string | undefined;
}

/** Shows the full history. On wide screens, an entry's details appear next to the list. */
export function History({ id, person }: HistoryProps) {
  const state = useHistoryState(person);
  const view = useWholeHistory();
  const isExporting = useSignal(false);
  const savePosition = useListPosition(id);
  if (id !== undefined && !isWideScreen.value) {
    return (
      <Page title={messages.details} hideTitle back="/history">
        <EntryDetails id={id} />
      </Page>
    );
  }
  return (
    <Page
      title={messages.title}
      back="/"
      actions={
        <>
          <LinkButton kind="quiet" to="/history/receipt">
            {messages.verifyReceipt}
          </LinkButton>
          {view.history.length > 0 && (
            <Button
              kind="quiet"
              busy={view.historyState !== "complete"}
              icon="download"
              label={messages.export}
              onClick={() => {
                isExporting.value = true;
              }}
            />
          )}
        </>
      }
      aside={
        id === undefined ? undefined : (
          <SidePanel>
            <EntryDetails key={id} id={id} isBeside />
          </SidePanel>
        )
      }
    >
      <SyncNotice view={view} />
      <div class="stack" onClickCapture={savePosition}>
        <Entries view={view} state={state} id={id} />
      </div>
      <ArchivedPayments />
      <ExportSheet
        open={isExporting.value && view.historyState === "complete"}
        entries={state.results.value}
        total={view.history.length}
        onClose={() => {
          isExporting.value = false;
        }}
      />
    </Page>
  );
}

interface EntriesProps {
  readonly view: AccountView;
  readonly state: HistoryState;
  readonly id: string | undefined;
}

function Entries({ view, state, id }: EntriesProps) {
  const { results, all, change, pageCount } = state;
  if (view.blockIndex === undefined)
    return view.syncStatus.state === "loading" ? <Waiting count={8} /> : null;
  const isComplete = view.historyState === "complete";
  if (isComplete && all.value.length === 0) {
    return (
      <Empty
        action={
          <LinkButton kind="main" to="/receive">
            {messages.receive}
          </LinkButton>
        }
      >
        {messages.empty}
      </Empty>
    );
  }
  return (
    <>
      <Filters state={state} showsTotals={isComplete} />
      {isComplete && results.value.length === 0 ? (
        <Empty action={<Button onClick={() => change(NO_FILTER)}>{messages.clearFilters}</Button>}>
          {messages.noResults}
        </Empty>
      ) : (
        <EntryList entries={results.value} current={id} pageCount={pageCount}>
          <OlderHistory />
        </EntryList>
      )}
    </>
  );
}

function SyncNotice({ view: { syncStatus, blockIndex } }: { readonly view: AccountView }) {
  const { refresh } = useAccount();
  if (isChainChanged(syncStatus)) return <ResyncNotice />;
  if (syncStatus.state === "lagging") {
    return (
      <Notice tone="lagging" title={homeMessages.delayed}>
        {homeMessages.delayedExplanation(number(syncStatus.behind))}
      </Notice>
    );
  }
  if (syncStatus.state === "reading" || syncStatus.state === "stopped") {
    return <ScanProgress syncStatus={syncStatus} />;
  }
  if (isClockSuspect(syncStatus)) return <ClockNotice onRetry={() => void refresh()} />;
  if (syncStatus.state !== "offline") return null;
  return (
    <Notice
      tone={blockIndex === undefined ? "failed" : "lagging"}
      title={homeMessages.offline}
      action={<Button onClick={() => void refresh()}>{homeMessages.tryAgain}</Button>}
    >
      {blockIndex === undefined ? messages.unreachable : messages.asOfBlock(number(blockIndex))}
      {blockIndex === undefined && seemsOffline(syncStatus) && ` ${homeMessages.checkConnection}`}
    </Notice>
  );
}
