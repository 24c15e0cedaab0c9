/** State that belongs to a browser history entry, so that Back shows a page as the user left it. */
import { LruMap } from "@mobilecoin-ts/runtime";
import { currentVisit } from "@mobilecoin-ts/ui";
import { type Signal, signal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { type Explorer, useExplorer } from "../source/explorer.ts";

/** Browsers limit a tab's history to 50 or 100 entries. */
const MAX_VISITS = 100;

/**
 * Returns a hook that creates one value per visit and name. A component that stays mounted during a navigation, such as
 * one to a block's field, takes its value to the new visit. Another API URL or a replaced chain discards all values.
 */
export function defineVisitState<T extends object>(): (name: string, create: () => T) => T {
  const explorers = new WeakMap<Explorer, LruMap<Map<string, T>>>();
  return function useVisitState(name, create) {
    const explorer = useExplorer();
    const visits = explorers.get(explorer) ?? new LruMap<Map<string, T>>(MAX_VISITS);
    explorers.set(explorer, visits);
    const { id } = currentVisit.value;
    const values = visits.get(id) ?? new Map<string, T>();
    visits.set(id, values);

    const mounted = useRef<{ readonly explorer: Explorer; readonly name: string; readonly value: T }>(
      undefined,
    );
    const kept = mounted.current?.explorer === explorer ? mounted.current : undefined;
    const value = values.get(name) ?? (kept?.name === name ? kept.value : create());
    values.set(name, value);
    mounted.current = { explorer, name, value };
    return value;
  };
}

const useFlag = defineVisitState<Signal<boolean>>();

/** Returns whether the part of the page with this name is expanded. */
export function useExpanded(name: string, isInitiallyExpanded = false): Signal<boolean> {
  return useFlag(name, () => signal(isInitiallyExpanded));
}

/** Returns the props that bind a `details` element to the result of `useExpanded`. */
export function bindDetails(isExpanded: Signal<boolean>) {
  return {
    open: isExpanded.value,
    onToggle({ currentTarget }: { readonly currentTarget: HTMLDetailsElement }) {
      isExpanded.value = currentTarget.open;
    },
  };
}
