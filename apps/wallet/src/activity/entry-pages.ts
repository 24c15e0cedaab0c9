import type { HistoryEntry } from "../session/session.ts";
import { timeOf } from "./entry-facts.ts";

/** The entries for one day. */
export interface DayOfEntries {
  /** The time of the newest entry in Unix milliseconds, or undefined if the ledger has no timestamps. */
  readonly moment: number | undefined;
  /** Whether the previous page ended with the same day. */
  readonly isContinued: boolean;
  readonly entries: readonly HistoryEntry[];
}

/** The number of entries rendered at a time, small enough to stay responsive on a slow phone. */
export const PAGE_LENGTH = 10;

/** Returns one page of a list, grouped by day. The cost is independent of the list's length. */
export function entryPage(all: readonly HistoryEntry[], page: number): readonly DayOfEntries[] {
  const start = page * PAGE_LENGTH;
  const days: { moment: number | undefined; isContinued: boolean; entries: HistoryEntry[] }[] = [];
  let before = start === 0 ? undefined : dayOf(all[start - 1]);
  for (const entry of all.slice(start, start + PAGE_LENGTH)) {
    const day = dayOf(entry);
    const last = days.at(-1);
    if (last !== undefined && day === before) last.entries.push(entry);
    else days.push({ moment: timeOf(entry), isContinued: day === before, entries: [entry] });
    before = day;
  }
  return days;
}

/** Returns a key for the entry's day in the user's time zone. */
function dayOf(entry: HistoryEntry | undefined): string {
  const moment = entry && timeOf(entry);
  return moment === undefined ? "unknown" : new Date(moment).toDateString();
}
