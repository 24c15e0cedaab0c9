import type { ComponentChildren } from "preact";
import "./facts.css";

/** One line of `Facts`. */
export interface Fact {
  readonly name: ComponentChildren;
  readonly value: ComponentChildren;
}

export interface FactsProps {
  /** The rows to show. Undefined entries are skipped. */
  readonly facts: readonly (Fact | undefined)[];
  /** Whether the values are text, which is aligned next to its label instead of to the right. */
  readonly isText?: boolean | undefined;
}

/** Renders label-value pairs, one per line. */
export function Facts({ facts, isText }: FactsProps) {
  return (
    <dl class={`facts${isText ? " facts-text" : ""}`}>
      {facts
        .filter((fact) => fact !== undefined)
        .map(({ name, value }, index) => (
          <div key={index} class="facts-line">
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}
