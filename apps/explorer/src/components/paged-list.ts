import { currentVisit } from "@mobilecoin-ts/ui";
import { type Signal, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { defineVisitState } from "./visit-state.ts";

/**
 * Returns a hook that holds the pages that a list has loaded. A new visit starts again whenever `first` is refreshed. A
 * return keeps the rows that the user left, because newer ones would move them.
 */
export function definePagedList<Pages>(): (name: string, first: Pages) => Signal<Pages> {
  const usePages = defineVisitState<Signal<Pages>>();
  return function usePagedList(name, first) {
    const pages = usePages(name, () => signal(first));
    useEffect(() => {
      if (!currentVisit.peek().isReturn) pages.value = first;
    }, [pages, first]);
    return pages;
  };
}
