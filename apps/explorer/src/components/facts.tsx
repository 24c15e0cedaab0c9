import { Link } from "@mobilecoin-ts/ui";
import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import { fieldAddress } from "./field-place.ts";
import { useScrollToMarked } from "./use-scroll-to-marked.ts";
import "./facts.css";

/** The context that each `Fact` needs to build its permalink. */
export interface FactsPlace {
  /** The block's index, or undefined for a block from a file, which has no permalinks. */
  readonly blockIndex: string | undefined;
  /** The field that the current URL links to. */
  readonly marked: string | undefined;
  /** The fields that failed verification. */
  readonly wrong: readonly string[];
}

export const FactsContext = createContext<FactsPlace>({
  blockIndex: undefined,
  marked: undefined,
  wrong: [],
});

/** Renders a list of labelled values. */
export function Facts({ children }: { readonly children: ComponentChildren }) {
  return <dl class="datum-list">{children}</dl>;
}

export interface FactProps {
  readonly name: string;
  /** The field's path in the API. If set, the label is a permalink to the field. */
  readonly field?: string | undefined;
  /** A short explanation, shown below the value. */
  readonly detail?: string | undefined;
  readonly children: ComponentChildren;
}

export function Fact({ name, field, detail, children }: FactProps) {
  const { blockIndex, marked, wrong } = useContext(FactsContext);
  const isMarked = field !== undefined && field === marked;
  const isWrong = field !== undefined && wrong.includes(field);
  const row = useScrollToMarked<HTMLDivElement>(isMarked, "center");
  return (
    <div ref={row} class="datum" data-marked={isMarked || undefined} data-wrong={isWrong || undefined}>
      <dt>
        {field === undefined || blockIndex === undefined ? (
          name
        ) : (
          <Link class="datum-link" to={fieldAddress(blockIndex, field)}>
            {name}
          </Link>
        )}
      </dt>
      <dd>
        {children}
        {detail !== undefined && <span class="datum-detail">{detail}</span>}
      </dd>
    </div>
  );
}
