import type { HistoryEntry } from "../session/session.ts";
import { messages } from "./messages.ts";

/** Returns the label for a transfer between the user's accounts, or else for the entry's category. */
export function labelEntry({ category, isTransfer, name = "" }: HistoryEntry): string {
  if (isTransfer && category === "sent") return messages.transferTo(name);
  if (isTransfer && category === "received") return messages.transferFrom(name);
  return messages.categories[category];
}

/** Returns a recipient's name, followed by the number of other recipients if the payment had several. */
export function addOtherRecipients(entry: HistoryEntry, name: string): string {
  return entry.kind === "sent" && entry.recipients > 1
    ? messages.recipientAndOthers(name, entry.recipients - 1)
    : name;
}
