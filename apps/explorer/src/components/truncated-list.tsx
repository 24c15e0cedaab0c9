import { Button } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";

export interface FirstOnesProps<Item> {
  readonly items: readonly Item[];
  /** The number of items shown initially. */
  readonly count: number;
  /** The minimum number of items to show, so that a linked item is visible. */
  readonly atLeast?: number | undefined;
  readonly more: (left: number) => string;
  readonly children: (item: Item, position: number) => ComponentChildren;
}

/** Renders the first items of a list, with a button that reveals the rest. */
export function FirstOnes<Item>({ items, count, atLeast = 0, more, children }: FirstOnesProps<Item>) {
  const isWhole = useSignal(false);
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
