import { Money, type MoneyProps } from "@mobilecoin-ts/ui";
import { useHiddenAmounts } from "./hidden-amounts.ts";
import { words } from "./words.ts";
import "./own-money.css";

/** Shows a private amount, masked with dots while amounts are hidden. */
export function OwnMoney(props: MoneyProps) {
  if (!useHiddenAmounts().areHidden) return <Money {...props} />;
  return (
    <span class={`own-money-hidden own-money-${props.size ?? "text"}`}>
      <span aria-hidden="true">••••</span>
      <span class="heard">{words.hidden}</span> <span class="own-money-unit">{props.token.symbol}</span>
    </span>
  );
}
