import type { ComponentChildren } from "preact";
import { Icon } from "./icon.tsx";
import "./fold.css";

export interface FoldProps {
  readonly title: ComponentChildren;
  /** Content at the end of the summary line, which stays visible when collapsed. */
  readonly trailing?: ComponentChildren;
  readonly children: ComponentChildren;
  /** Whether the section is initially expanded. */
  readonly open?: boolean | undefined;
  readonly onToggle?: ((event: { readonly currentTarget: HTMLDetailsElement }) => void) | undefined;
}

/** Renders a collapsible section for rarely needed details. */
export function Fold({ title, trailing, children, open, onToggle }: FoldProps) {
  return (
    <details class="fold" open={open} onToggle={onToggle}>
      <summary class="fold-line">
        <Icon name="forward" size={16} />
        <span class="fold-title">{title}</span>
        {trailing}
      </summary>
      <div class="fold-content">{children}</div>
    </details>
  );
}
