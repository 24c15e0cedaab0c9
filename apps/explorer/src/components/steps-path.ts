/** A value that applies from `at` until the next step. */
export interface Step {
  readonly at: bigint;
  readonly value: bigint;
}

/** A chart's x-axis range and maximum value. */
export interface Extent {
  readonly from: bigint;
  readonly to: bigint;
  readonly highest: bigint;
}

/** Returns the extent of a chart whose last value extends to position `to`. */
export function extentOf(steps: readonly Step[], to: bigint): Extent {
  let highest = 0n;
  for (const { value } of steps) if (value > highest) highest = value;
  return { from: steps[0]?.at ?? 0n, to, highest };
}

/** Returns `part / whole` with enough precision for drawing, however large the operands are. */
function ratio(part: bigint, whole: bigint): number {
  return whole <= 0n ? 0 : Number((part * 1_000_000n) / whole) / 1_000_000;
}

/** Returns an SVG path for the steps in a box of the given size, with zero at the bottom. */
export function stepsPath(steps: readonly Step[], extent: Extent, width: number, height: number): string {
  const { from, to, highest } = extent;
  const x = (at: bigint) => round(width * ratio(at - from, to - from));
  const y = (value: bigint) => round(height * (1 - ratio(value, highest)));
  const [first, ...rest] = steps;
  if (first === undefined) return "";
  const line = rest.map(({ at, value }) => `H${x(at)}V${y(value)}`).join("");
  return `M${x(first.at)} ${y(first.value)}${line}H${width}`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

/** Returns the step at fraction `part` (0 to 1) of the chart's width. */
export function stepAt(steps: readonly Step[], { from, to }: Extent, part: number): Step | undefined {
  const place = from + (BigInt(Math.round(part * 1_000_000)) * (to - from)) / 1_000_000n;
  return steps.findLast(({ at }) => at <= place) ?? steps[0];
}
