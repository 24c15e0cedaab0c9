import { Money, type MoneyProps } from "@mobilecoin-ts/ui";
import { useHiddenAmounts } from "./hidden-amounts.ts";
import { messages } from "./messages.ts";
import "./maskable-money.css";

/** Shows a private amount, masked with dots while amounts are hidden. */
export function MaskableMoney(props: MoneyProps) {
  if (!useHiddenAmounts().areHidden) return <Money {...props} />;
  return (
    <span class={`masked-money masked-money-${props.size ?? "text"}`}>
      <span aria-hidden="true">••••</span>
      <span class="sr-only">{messages.hidden}</span>{" "}
      <span class="masked-money-unit" translate={false}>
        {props.token.symbol}
      </span>
    </span>
  );
}
