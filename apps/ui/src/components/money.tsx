import { figure, type Sign, type Token } from "../format.ts";
import "./money.css";

export interface MoneyProps {
  /** The amount in the token's smallest unit. */
  readonly value: bigint;
  readonly token: Token;
  /** Use `always` to show positive amounts in green with a plus sign. */
  readonly sign?: Sign | undefined;
  /** The display size. `balance` takes its own line. Both `balance` and `large` shrink to fit long amounts. */
  readonly size?: "text" | "large" | "balance" | undefined;
}

/** Renders an exact amount without trailing zeros. */
export function Money({ value, token, sign = "none", size = "text" }: MoneyProps) {
  const text = figure(value, token.decimals, sign);
  const tone = sign === "always" && value > 0n ? " money-in" : "";
  const money = (
    <span
      class={`money money-${size}${tone}`}
      translate={false}
      style={{ "--characters": text.length + token.symbol.length / 2 + 0.5 }}
    >
      {text}
      <span class="money-unit"> {token.symbol}</span>
    </span>
  );
  return size === "balance" ? <span class="money-container">{money}</span> : money;
}
