import type { ComponentChildren } from "preact";

export const MOB = { symbol: "MOB", decimals: 12 };

export function formatSeconds(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(2)}\u00a0s`;
}

/** Renders a named value in a description list. */
export function Value({
  name,
  children,
}: {
  readonly name: ComponentChildren;
  readonly children: ComponentChildren;
}) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
