import { Fold } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { extentOf, type Step, stepAt, stepsPath } from "./steps-path.ts";
import { words } from "./words.ts";
import "./steps-drawing.css";

export interface StepsDrawingProps {
  /** What is drawn, for those who listen; the table says the rest. */
  readonly label: string;
  /** In order. */
  readonly steps: readonly Step[];
  /** The last place, where the last value still holds. */
  readonly to: bigint;
  readonly valueText: (value: bigint) => string;
  readonly placeText: (at: bigint) => string;
  /** Where a step holds, if that is more than the place where it begins. */
  readonly spanText?: ((at: bigint) => string) | undefined;
  /** Says how high the drawing goes. */
  readonly hasHeight?: boolean | undefined;
  /** The same values as a `Table`. */
  readonly table: ComponentChildren;
}

const WIDTH = 1_000;
const HEIGHT = 200;

/** A value over the blocks of a chain. Whoever points at it reads the value there; the table behind it has them all. */
export function StepsDrawing(props: StepsDrawingProps) {
  const { label, steps, to, valueText, placeText, spanText = placeText, hasHeight = false, table } = props;
  const pointed = useSignal<number | undefined>(undefined);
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
        {hasHeight && <span class="steps-height">{words.upTo(valueText(extent.highest))}</span>}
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
      <Fold title={words.asTable}>{table}</Fold>
    </figure>
  );
}
