import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { describeEntry } from "../../activity/entry-title.ts";
import { messages } from "../../activity/messages.ts";
import { type HistoryEntry, tokenOf, useSession } from "../../session/index.ts";
import { decimalSeparator } from "./decimal-separator.ts";
import { type EntryFilter, EntryFinder, NO_FILTER } from "./find-entries.ts";

/** The history filter and its results. */
export interface HistoryState {
  readonly filter: ReadonlySignal<EntryFilter>;
  readonly change: (change: Partial<EntryFilter>) => void;
  readonly all: ReadonlySignal<readonly HistoryEntry[]>;
  readonly results: ReadonlySignal<readonly HistoryEntry[]>;
  /** The number of rendered list pages. */
  readonly pageCount: Signal<number>;
}

/** Returns state that persists across the history and its entry pages, so that going back restores the list. */
export function useHistoryState(person: string | undefined): HistoryState {
  const session = useSession();
  const state = useMemo(() => {
    const filter = signal<EntryFilter>({ ...NO_FILTER, person });
    const pageCount = signal(0);
    const all = computed(() => session.account.value.view.value.history);
    const finder = computed(
      () =>
        new EntryFinder({
          decimalsOf: (id) => tokenOf(session.network, id).decimals,
          decimalPoint: decimalSeparator(),
          labels: messages.categories,
          describe: (entry) => describeEntry(entry, session.network),
        }),
    );
    const results = computed(() => finder.value.find(all.value, filter.value));
    const change = (part: Partial<EntryFilter>) => {
      filter.value = { ...filter.value, ...part };
      pageCount.value = 1;
    };
    return { filter, change, all, results, pageCount };
  }, [session, person]);
  // Add the first rows after the filters have been painted, because doing both in one frame blocks a slow phone.
  useEffect(() => {
    state.pageCount.value ||= 1;
  }, [state]);
  return state;
}
