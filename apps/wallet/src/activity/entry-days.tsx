import { day, List } from "@mobilecoin-ts/ui";
import type { DayOfEntries } from "./entry-pages.ts";
import { EntryRow } from "./entry-row.tsx";
import { messages } from "./messages.ts";
import "./entry-days.css";

export interface EntryDaysProps {
  readonly days: readonly DayOfEntries[];
  /** The id of the entry whose details are open. */
  readonly current?: string | undefined;
  /** Whether to hide the counterparty. See `EntryRow`. */
  readonly hideCounterparty?: boolean | undefined;
}

/** Renders entries grouped under date headings. */
export function EntryDays({ days, current, hideCounterparty }: EntryDaysProps) {
  return (
    <>
      {days.map(({ moment, isContinued, entries }) => {
        const title = moment === undefined ? messages.unknownDate : day(moment);
        return (
          <section key={entries[0]?.id} class="entry-day" aria-label={title}>
            {!isContinued && <h3 class="entry-day-title">{title}</h3>}
            <List>
              {entries.map((entry) => (
                <EntryRow
                  key={entry.id}
                  entry={entry}
                  current={entry.id === current}
                  hideCounterparty={hideCounterparty}
                />
              ))}
            </List>
          </section>
        );
      })}
    </>
  );
}
