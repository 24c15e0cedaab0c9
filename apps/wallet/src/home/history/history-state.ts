import { language } from "@mobilecoin-ts/ui";
import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { type HistoryEntry, tokenOf, useSession } from "../../session/index.ts";
import { type EntryFilter, EntryFinder, EVERYTHING } from "./find-entries.ts";

/** The history filter and its results. */
export interface HistoryState {
  readonly filter: ReadonlySignal<EntryFilter>;
  readonly change: (change: Partial<EntryFilter>) => void;
  readonly all: ReadonlySignal<readonly HistoryEntry[]>;
  readonly found: ReadonlySignal<readonly HistoryEntry[]>;
  /** The number of rendered list pages. */
  readonly drawn: Signal<number>;
}

/** Returns state that persists across the history and its entry pages, so that going back restores the list. */
export function useHistoryState(person: string | undefined): HistoryState {
  const session = useSession();
  return useMemo(() => {
    const filter = signal<EntryFilter>({ ...EVERYTHING, person });
    const drawn = signal(1);
    const all = computed(() => session.account.value.view.value.history);
    const finder = computed(
      () =>
        new EntryFinder({
          decimalsOf: (id) => tokenOf(session.network, id).decimals,
          decimalPoint: language.value === "de" ? "," : ".",
        }),
    );
    const found = computed(() => finder.value.find(all.value, filter.value));
    const change = (part: Partial<EntryFilter>) => {
      filter.value = { ...filter.value, ...part };
      drawn.value = 1;
    };
    return { filter, change, all, found, drawn };
  }, [session, person]);
}
