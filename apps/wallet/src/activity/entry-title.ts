import type { Network } from "@mobilecoin-ts/sdk/worker";
import { nameAddress } from "../recipients/name-address.ts";
import { BURN } from "../recipients/payee.ts";
import type { HistoryEntry } from "../session/session.ts";
import { messages } from "./messages.ts";

/** The words that describe an entry. Rows, search and exports all take them from `describeEntry`. */
export interface EntryText {
  /** The counterparty: the user's name for it, or else the short form of the address that was paid. */
  readonly name: string | undefined;
  /** The headline of the entry's row. */
  readonly title: string;
  /** The user's note, or else the gift's. */
  readonly note: string | undefined;
}

/** Returns an entry's counterparty, headline and note. */
export function describeEntry(entry: HistoryEntry, network: Network): EntryText {
  const { category, isTransfer, name, address } = entry;
  const note = entry.note ?? (entry.giftNote || undefined);
  const isPayment = (category === "received" || category === "sent") && !isTransfer;
  if (isPayment && name !== undefined) return { name, title: addOtherRecipients(entry, name), note };
  if (!isPayment || address === undefined) return { name, title: labelEntry(entry), note };
  if (address === BURN.address) return { name: messages.burned, title: messages.burned, note };
  const short = nameAddress(address, network);
  return { name: short, title: messages.sentTo(addOtherRecipients(entry, short)), note };
}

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
