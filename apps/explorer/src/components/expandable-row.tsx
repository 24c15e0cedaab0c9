import { currentVisit, Icon } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { bindDetails, useExpanded } from "./visit-state.ts";
import "./expandable-row.css";

export interface UnfoldingProps {
  /** Distinguishes the row from the others on its page. */
  readonly name: string;
  readonly title: ComponentChildren;
  /** A number shown before the title, in the secondary text color. */
  readonly leading?: string | undefined;
  readonly trailing?: ComponentChildren;
  /** Whether the current URL links to this row. */
  readonly isOpen: boolean;
  readonly isWrong?: boolean | undefined;
  readonly children: ComponentChildren;
}

/**
 * Renders an expandable row. The contents are rendered only when expanded, because a block can have hundreds of rows.
 */
export function Unfolding({
  name,
  title,
  leading,
  trailing,
  isOpen,
  isWrong = false,
  children,
}: UnfoldingProps) {
  const isWanted = useExpanded(name, isOpen || isWrong);
  useEffect(() => {
    if (isOpen && !currentVisit.peek().isReturn) isWanted.value = true;
  }, [isOpen, isWanted]);
  return (
    <li>
      <details class="expandable" data-wrong={isWrong || undefined} {...bindDetails(isWanted)}>
        <summary class="expandable-line">
          <Icon name="forward" size={16} />
          {leading !== undefined && <span class="expandable-leading">{leading}</span>}
          <span class="expandable-title">{title}</span>
          {trailing !== undefined && <span class="expandable-trailing">{trailing}</span>}
        </summary>
        {isWanted.value && <div class="expandable-content">{children}</div>}
      </details>
    </li>
  );
}
