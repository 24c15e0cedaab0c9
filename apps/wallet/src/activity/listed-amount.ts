import type { Sign } from "@mobilecoin-ts/ui/format";
import type { HistoryEntry } from "../session/session.ts";

/**
 * Returns the amount to list for an entry: its effect on the balance without the fee, or the fee if nothing else moved.
 * A claimed gift does not affect the balance, so its value has no sign.
 */
export function listedAmount(entry: HistoryEntry): { readonly value: bigint; readonly sign: Sign } {
  if (entry.category === "giftClaimed") return { value: entry.amount, sign: "none" };
  return { value: entry.change === 0n ? -entry.fee : entry.change, sign: "always" };
}
