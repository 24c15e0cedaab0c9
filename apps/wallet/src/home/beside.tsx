import type { ComponentChildren } from "preact";
import "./beside.css";

/** Renders a details panel that stays visible next to a list while the list scrolls. */
export function Beside({ children }: { readonly children: ComponentChildren }) {
  return <div class="beside">{children}</div>;
}
