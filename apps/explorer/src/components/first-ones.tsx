import { Button } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";

export interface FirstOnesProps<Item> {
  readonly items: readonly Item[];
  /** Shown at first. */
  readonly count: number;
  /** That are there in any case, as an address leads to the last of them. */
  readonly atLeast?: number | undefined;
  readonly more: (left: number) => string;
  readonly children: (item: Item, position: number) => ComponentChildren;
}

/** A list that shows its first items, and the others when they are wanted. */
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
