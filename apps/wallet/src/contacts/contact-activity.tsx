import { Link, Section } from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { EntryDays } from "../activity/entry-days.tsx";
import { entryPage } from "../activity/entry-pages.ts";
import { OlderHistory } from "../activity/older-history.tsx";
import { TotalsTable } from "../activity/totals-table.tsx";
import { type Contact, useWholeHistory } from "../session/index.ts";
import { messages } from "./messages.ts";

/** The number of history entries shown. */
const RECENT_COUNT = 5;

/** Shows the payments between the account and a contact. */
export function ContactActivity({ contact: { id } }: { readonly contact: Contact }) {
  const { history, historyState } = useWholeHistory();
  const entries = useMemo(() => history.filter(({ person }) => person?.id === id), [history, id]);
  if (historyState !== "complete") return <OlderHistory />;
  if (entries.length === 0) {
    return (
      <Section title={messages.activity}>
        <p class="quiet">{messages.noPayments}</p>
      </Section>
    );
  }
  return (
    <Section
      title={messages.activity}
      action={
        entries.length > RECENT_COUNT && (
          <Link to={`/history?person=${encodeURIComponent(id)}`}>{messages.seeAll}</Link>
        )
      }
    >
      {entries.length > 2 && <TotalsTable entries={entries} />}
      <div>
        <EntryDays hideCounterparty days={entryPage(entries.slice(0, RECENT_COUNT), 0)} />
      </div>
    </Section>
  );
}
