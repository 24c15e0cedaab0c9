import { Link } from "@mobilecoin-ts/ui";
import { type ComponentChildren, createContext } from "preact";
import { useContext, useEffect, useRef } from "preact/hooks";
import { fieldAddress } from "./field-place.ts";
import "./facts.css";

/** Where facts stand, so that each knows its own address. */
export interface FactsPlace {
  /** Undefined for a block of a file: only the chain's have addresses. */
  readonly blockIndex: string | undefined;
  /** The field that the address in use leads to. */
  readonly marked: string | undefined;
  /** Fields that a check found wrong. */
  readonly wrong: readonly string[];
}

export const FactsContext = createContext<FactsPlace>({
  blockIndex: undefined,
  marked: undefined,
  wrong: [],
});

/** Facts about one thing, each with its name. */
export function Facts({ children }: { readonly children: ComponentChildren }) {
  return <dl class="datum-list">{children}</dl>;
}

export interface FactProps {
  readonly name: string;
  /** As the API names it; its name then is a link to itself. */
  readonly field?: string | undefined;
  /** What it is good for, in a few words below it. */
  readonly detail?: string | undefined;
  readonly children: ComponentChildren;
}

export function Fact({ name, field, detail, children }: FactProps) {
  const { blockIndex, marked, wrong } = useContext(FactsContext);
  const row = useRef<HTMLDivElement>(null);
  const isMarked = field !== undefined && field === marked;
  const isWrong = field !== undefined && wrong.includes(field);
  useEffect(() => {
    if (isMarked) row.current?.scrollIntoView({ block: "center" });
  }, [isMarked]);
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
