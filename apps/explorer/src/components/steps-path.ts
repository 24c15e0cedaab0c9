/** A value that holds from `at` on, until the next one. */
export interface Step {
  readonly at: bigint;
  readonly value: bigint;
}

/** What a drawing spans: its last place, and the value at its top. */
export interface Extent {
  readonly from: bigint;
  readonly to: bigint;
  readonly highest: bigint;
}

/** @param to the last place drawn, where the last value still holds */
export function extentOf(steps: readonly Step[], to: bigint): Extent {
  let highest = 0n;
  for (const { value } of steps) if (value > highest) highest = value;
  return { from: steps[0]?.at ?? 0n, to, highest };
}

/** Parts of a whole, exact enough to draw whatever the size of the numbers. */
function ratio(part: bigint, whole: bigint): number {
  return whole <= 0n ? 0 : Number((part * 1_000_000n) / whole) / 1_000_000;
}

/** The steps as a path in a box of this size, from below. */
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

/** The step that holds at a part (0 to 1) of the way through a drawing. */
export function stepAt(steps: readonly Step[], { from, to }: Extent, part: number): Step | undefined {
  const place = from + (BigInt(Math.round(part * 1_000_000)) * (to - from)) / 1_000_000n;
  return steps.findLast(({ at }) => at <= place) ?? steps[0];
}
