import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import "./section.css";

export interface SectionProps {
  readonly title?: string | undefined;
  /** A quiet button or link shown at the end of the heading line. */
  readonly action?: ComponentChildren;
  readonly children: ComponentChildren;
}

/** Renders a page section with an optional heading. */
export function Section({ title, action, children }: SectionProps) {
  const id = useId();
  return (
    <section class="section" aria-labelledby={title === undefined ? undefined : id}>
      {title !== undefined && (
        <header class="section-head">
          <h2 id={id}>{title}</h2>
          {action}
        </header>
      )}
      {children}
    </section>
  );
}
