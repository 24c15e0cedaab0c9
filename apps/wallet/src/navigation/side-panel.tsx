import type { ComponentChildren } from "preact";
import "./side-panel.css";

/** Renders a details panel that stays visible next to a list while the list scrolls. */
export function SidePanel({ children }: { readonly children: ComponentChildren }) {
  return <div class="side-panel">{children}</div>;
}
