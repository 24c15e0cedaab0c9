import type { Sign } from "@mobilecoin-ts/ui/format";
import { labelEntry } from "../activity/entry-title.ts";
import { listedAmount } from "../activity/listed-amount.ts";
import type { HistoryEntry } from "../session/session.ts";
import { messages } from "./messages.ts";

/** Returns the latest payment with each contact, keyed by contact id. */
export function lastEntries(history: readonly HistoryEntry[]): ReadonlyMap<string, HistoryEntry> {
  const last = new Map<string, HistoryEntry>();
  for (const entry of history) {
    if (entry.person !== undefined && !last.has(entry.person.id)) last.set(entry.person.id, entry);
  }
  return last;
}

/** Returns an entry's label and amount in Activity as one line. "Sent" and "Received" already state the amount's sign. */
export function summarizeEntry(entry: HistoryEntry, format: (value: bigint, sign: Sign) => string): string {
  const { value, sign } = listedAmount(entry);
  if (entry.category === "received" && !entry.isTransfer) return messages.lastReceived(format(value, "none"));
  if (entry.category === "sent" && !entry.isTransfer) return messages.lastSent(format(-value, "none"));
  return `${labelEntry(entry)} · ${format(value, sign)}`;
}
