import type { ComponentChildren } from "preact";
import "./empty.css";

export interface EmptyProps {
  /** A single sentence, such as `No payments yet.` */
  readonly children: ComponentChildren;
  /** A `Button` or `LinkButton` that helps the user add the first item. */
  readonly action?: ComponentChildren;
}

/** Renders the empty state of a list. */
export function Empty({ children, action }: EmptyProps) {
  return (
    <div class="empty">
      <p>{children}</p>
      {action}
    </div>
  );
}
