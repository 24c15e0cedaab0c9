import { Button } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useExpanded } from "./visit-state.ts";

export interface FirstOnesProps<Item> {
  /** Distinguishes the list from the others on its page. */
  readonly name: string;
  readonly items: readonly Item[];
  /** The number of items shown initially. */
  readonly count: number;
  /** The minimum number of items to show, so that a linked item is visible. */
  readonly atLeast?: number | undefined;
  readonly more: (left: number) => string;
  readonly children: (item: Item, position: number) => ComponentChildren;
}

/** Renders the first items of a list, with a button that reveals the rest. */
export function FirstOnes<Item>({ name, items, count, atLeast = 0, more, children }: FirstOnesProps<Item>) {
  const isWhole = useExpanded(name);
  const shown = isWhole.value ? items.length : Math.max(count, atLeast);
  const left = items.length - shown;
  return (
    <>
      <ul>{items.slice(0, shown).map(children)}</ul>
      {left > 0 && (
        <Button
          kind="quiet"
          onClick={() => {
            isWhole.value = true;
          }}
        >
          {more(left)}
        </Button>
      )}
    </>
  );
}
