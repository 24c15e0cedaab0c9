import { Fold } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { messages } from "./messages.ts";
import { extentOf, type Step, stepAt, stepsPath } from "./steps-path.ts";
import { bindDetails, useExpanded } from "./visit-state.ts";
import "./steps-drawing.css";

export interface StepsDrawingProps {
  /** The chart's label for screen readers. The table provides the data. */
  readonly label: string;
  /** The steps, in ascending order. */
  readonly steps: readonly Step[];
  /** The end of the x-axis. The last value extends to this position. */
  readonly to: bigint;
  readonly valueText: (value: bigint) => string;
  readonly placeText: (at: bigint) => string;
  /** Formats the range that a step covers. Defaults to `placeText`. */
  readonly spanText?: ((at: bigint) => string) | undefined;
  /** Whether to show the chart's maximum value. */
  readonly hasHeight?: boolean | undefined;
  /** A `Table` of the charted values. */
  readonly table: ComponentChildren;
}

const WIDTH = 1_000;
const HEIGHT = 200;

/** Renders a step chart of a value by block. Hovering shows the value at that block, and a table lists all values. */
export function StepsDrawing(props: StepsDrawingProps) {
  const { label, steps, to, valueText, placeText, spanText = placeText, hasHeight = false, table } = props;
  const pointed = useSignal<number | undefined>(undefined);
  const isTableOpen = useExpanded(label);
  const extent = extentOf(steps, to);
  const part = pointed.value;
  const step = part === undefined ? steps.at(-1) : stepAt(steps, extent, part);
  const path = stepsPath(steps, extent, WIDTH, HEIGHT);
  return (
    <figure class="steps-drawing">
      <figcaption class="steps-caption">
        {step !== undefined && (
          <>
            <strong>{valueText(step.value)}</strong> <span class="quiet">{spanText(step.at)}</span>
          </>
        )}
        {hasHeight && <span class="steps-height">{messages.peak(valueText(extent.highest))}</span>}
      </figcaption>
      <div
        class="steps-box"
        onPointerMove={({ currentTarget, clientX }) => {
          const { left, width } = currentTarget.getBoundingClientRect();
          pointed.value = Math.min(1, Math.max(0, (clientX - left) / width));
        }}
        onPointerLeave={() => {
          pointed.value = undefined;
        }}
      >
        <svg class="steps-svg" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" role="img">
          <title>{label}</title>
          <path class="steps-area" d={`${path}V${HEIGHT}H0z`} />
          <path class="steps-path" d={path} />
        </svg>
        {part !== undefined && <span class="steps-pointer" style={{ left: `${100 * part}%` }} />}
      </div>
      <div class="steps-ends" aria-hidden="true">
        <span>{placeText(extent.from)}</span>
        <span>{placeText(extent.to)}</span>
      </div>
      <Fold title={messages.asTable} {...bindDetails(isTableOpen)}>
        {table}
      </Fold>
    </figure>
  );
}
