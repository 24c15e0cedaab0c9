import { checkMinimum, type Funds } from "../amount/amount-entry.ts";
import type { ReadAmount } from "../amount/read-amount.ts";
import { messages } from "./messages.ts";

/** Returns the error for a partial offer's minimum amount. The field itself reports text that is not an amount. */
export function checkMinFill(read: ReadAmount, given: bigint | undefined, funds: Funds): string | undefined {
  if ("problem" in read) return read.problem === "empty" ? messages.minimumMissing : undefined;
  return read.amount > (given ?? read.amount) ? messages.minimumTooHigh : checkMinimum(read.amount, funds);
}
