import type { HistoryEntry } from "../session/session.ts";
import { messages } from "./messages.ts";

/** Returns the label for a transfer between the user's accounts, or else for the entry's category. */
export function labelEntry({ category, isTransfer, name = "" }: HistoryEntry): string {
  if (isTransfer && category === "sent") return messages.transferTo(name);
  if (isTransfer && category === "received") return messages.transferFrom(name);
  return messages.categories[category];
}
