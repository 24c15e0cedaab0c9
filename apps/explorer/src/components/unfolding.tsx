import { Icon } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import "./unfolding.css";

export interface UnfoldingProps {
  readonly title: ComponentChildren;
  /** A number before it, in second ink. */
  readonly leading?: string | undefined;
  readonly trailing?: ComponentChildren;
  /** The address in use leads here. */
  readonly isOpen: boolean;
  readonly isWrong?: boolean | undefined;
  readonly children: ComponentChildren;
}

/** A row of a dense list that unfolds. What is inside is only made when it is wanted: a block may have hundreds. */
export function Unfolding({ title, leading, trailing, isOpen, isWrong = false, children }: UnfoldingProps) {
  const isWanted = useSignal(isOpen || isWrong);
  useEffect(() => {
    if (isOpen) isWanted.value = true;
  }, [isOpen, isWanted]);
  return (
    <li>
      <details
        class="unfolding"
        data-wrong={isWrong || undefined}
        open={isWanted.value}
        onToggle={({ currentTarget }) => {
          isWanted.value = currentTarget.open;
        }}
      >
        <summary class="unfolding-line">
          <Icon name="forward" size={16} />
          {leading !== undefined && <span class="unfolding-leading">{leading}</span>}
          <span class="unfolding-title">{title}</span>
          {trailing !== undefined && <span class="unfolding-trailing">{trailing}</span>}
        </summary>
        {isWanted.value && <div class="unfolding-inside">{children}</div>}
      </details>
    </li>
  );
}
