import { Button, Empty, LinkButton, Notice, number, Page, route, Waiting } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type AccountView, useAccount } from "../../session/index.ts";
import { Beside } from "../beside.tsx";
import { useListPlace } from "../list-place.ts";
import { ReadingProgress } from "../reading-progress.tsx";
import { isWideScreen } from "../wide-screen.ts";
import { EntryDetails } from "./entry-details.tsx";
import { EntryList } from "./entry-list.tsx";
import { ExportSheet } from "./export-sheet.tsx";
import { Filters } from "./filters.tsx";
import { EVERYTHING } from "./find-entries.ts";
import { type HistoryState, useHistoryState } from "./history-state.ts";
import { ReceiptPage } from "./receipt-page.tsx";
import { words } from "./words.ts";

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
  const view = useAccount().view.value;
  const isExporting = useSignal(false);
  const notePlace = useListPlace(id);
  if (id !== undefined && !isWideScreen.value) {
    return (
      <Page title={words.entry} hideTitle back="/history">
        <EntryDetails id={id} />
      </Page>
    );
  }
  return (
    <Page
      title={words.title}
      back="/"
      actions={
        <>
          <LinkButton kind="quiet" to="/history/receipt">
            {words.check}
          </LinkButton>
          {view.history.length > 0 && (
            <Button
              kind="quiet"
              icon="download"
              label={words.export}
              onClick={() => {
                isExporting.value = true;
              }}
            />
          )}
        </>
      }
      aside={
        id === undefined ? undefined : (
          <Beside>
            <EntryDetails key={id} id={id} isBeside />
          </Beside>
        )
      }
    >
      <HistoryStanding view={view} />
      <div class="stack" onClickCapture={notePlace}>
        <Entries view={view} state={state} id={id} />
      </div>
      <ExportSheet
        open={isExporting.value}
        entries={state.found.value}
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
  const { found, all, change, drawn } = state;
  if (view.blockIndex === undefined) return view.standing.state === "loading" ? <Waiting count={8} /> : null;
  if (all.value.length === 0) {
    return (
      <Empty
        action={
          <LinkButton kind="main" to="/receive">
            {words.toReceive}
          </LinkButton>
        }
      >
        {words.nothingYet}
      </Empty>
    );
  }
  return (
    <>
      <Filters state={state} />
      {found.value.length === 0 ? (
        <Empty action={<Button onClick={() => change(EVERYTHING)}>{words.clear}</Button>}>
          {words.nothingFound}
        </Empty>
      ) : (
        <EntryList entries={found.value} current={id} drawn={drawn} />
      )}
    </>
  );
}

function HistoryStanding({ view: { standing, blockIndex } }: { readonly view: AccountView }) {
  const { refresh } = useAccount();
  if (standing.state === "lagging") {
    return (
      <Notice tone="lagging" title={words.lagging(number(standing.behind))}>
        {words.laggingWhat}
      </Notice>
    );
  }
  if (standing.state === "reading" || standing.state === "stopped") {
    return <ReadingProgress standing={standing} />;
  }
  if (standing.state !== "offline") return null;
  return (
    <Notice
      tone={blockIndex === undefined ? "failed" : "lagging"}
      title={words.offline}
      action={<Button onClick={() => void refresh()}>{words.again}</Button>}
    >
      {blockIndex === undefined ? words.notReached : words.asOf(number(blockIndex))}
    </Notice>
  );
}
