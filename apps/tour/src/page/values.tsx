import type { ComponentChildren } from "preact";

export const MOB = { symbol: "MOB", decimals: 12 };

export function formatSeconds(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(2)}\u00a0s`;
}

/** Renders the start of a hex value. The whole value is its tooltip. */
export function Hex({ value }: { readonly value: string }) {
  return (
    <code class="hex" title={value}>
      {value.slice(0, 4)} {value.slice(4, 8)}…
    </code>
  );
}

/** Renders a named value in a description list. */
export function Value({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
