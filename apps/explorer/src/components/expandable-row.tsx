import { currentVisit, Icon } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useContext, useEffect } from "preact/hooks";
import { FactsContext } from "./facts.tsx";
import { isWithin } from "./field-place.ts";
import { useScrollToMarked } from "./use-scroll-to-marked.ts";
import { bindDetails, useExpanded } from "./visit-state.ts";
import "./expandable-row.css";

export interface UnfoldingProps {
  /** Distinguishes the row from the others on its page. */
  readonly name: string;
  readonly title: ComponentChildren;
  /** A number shown before the title, in the secondary text color. */
  readonly leading?: string | undefined;
  readonly trailing?: ComponentChildren;
  /** The row's path in the API. The row opens if the URL links to it or to one of its fields. */
  readonly field?: string;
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
  field,
  isWrong = false,
  children,
}: UnfoldingProps) {
  const { marked } = useContext(FactsContext);
  const isOpen = field !== undefined && isWithin(marked, field);
  const isMarked = isOpen && marked === field;
  const row = useScrollToMarked<HTMLLIElement>(isMarked, "start");
  const isWanted = useExpanded(name, isOpen || isWrong);
  useEffect(() => {
    if (isOpen && !currentVisit.peek().isReturn) isWanted.value = true;
  }, [isOpen, isWanted]);
  return (
    <li ref={row} class="expandable-item" data-marked={isMarked || undefined}>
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
