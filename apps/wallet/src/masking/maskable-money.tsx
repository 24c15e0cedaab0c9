import { Money, type MoneyProps } from "@mobilecoin-ts/ui";
import { MASK, useHiddenAmounts } from "./hidden-amounts.ts";
import { messages } from "./messages.ts";
import "./maskable-money.css";

/** Shows an amount, masked with dots while amounts are hidden. A masked amount of size `balance` is a button that reveals them. */
export function MaskableMoney(props: MoneyProps) {
  const { areHidden, show } = useHiddenAmounts();
  if (!areHidden) return <Money {...props} />;
  const masked = (
    <span class={`masked-money masked-money-${props.size ?? "text"}`}>
      <span aria-hidden="true">{MASK}</span>
      <span class="sr-only">{messages.hidden}</span>{" "}
      <span class="masked-money-unit" translate={false}>
        {props.token.symbol}
      </span>
    </span>
  );
  if (props.size !== "balance") return masked;
  return (
    <div>
      <button type="button" class="masked-money-button" onClick={show} title={messages.show}>
        {masked}
      </button>
    </div>
  );
}
