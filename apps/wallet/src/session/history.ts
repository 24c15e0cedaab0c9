import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { HistoryKind, HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import { isCancellationEntry } from "@mobilecoin-ts/sdk/internal";
import { sanitizeText } from "../codes/untrusted-text.ts";
import { joinTakenOffers, listFormerNoteKeys } from "../migrations/history.ts";
import type { AccountRecord } from "../vault/records/account-record.ts";
import type { Contact } from "../vault/records/contact-records.ts";
import { listPositions } from "./entry-positions.ts";
import { joinSwaps } from "./known-swaps.ts";
import { formatChangeNoteKey, noteOfAddress } from "./notes.ts";
import type { EntryCategory, HistoryEntry } from "./session.ts";

export interface HistoryLabels extends Pick<AccountRecord, "swaps" | "offers"> {
  /** The name that identifies the account and its network in the vault's records. */
  readonly name: string;
  /** The SDK's entries identify both contacts and the user's accounts by id. */
  readonly contacts: readonly Contact[];
  readonly accounts: readonly Pick<Contact, "id" | "name">[];
  readonly notes: ReadonlyMap<string, string>;
  /** The codes of the addresses that this device paid, by address hash in hex. */
  readonly codes: ReadonlyMap<string, string>;
}

const CATEGORIES: Readonly<Record<HistoryKind, EntryCategory>> = {
  received: "received",
  sent: "sent",
  burn: "sent",
  selfTransfer: "selfTransfer",
  merge: "merged",
  swap: "swapped",
  swapCancelled: "offerCanceled",
  giftFunded: "giftCreated",
  giftCancelled: "giftCanceled",
  giftClaimed: "giftClaimed",
  giftReceived: "giftReceived",
};

/** Adds the user's names, notes and swaps to the SDK's entries, which must cover whole blocks. Keeps their order. */
export function describeHistory(
  entries: readonly LedgerEntry[],
  labels: HistoryLabels,
): readonly HistoryEntry[] {
  const contactByHash = new Map(labels.contacts.map((contact) => [contact.addressHash, contact]));
  const describe = (entry: LedgerEntry, positions: readonly string[]): HistoryEntry => {
    const { id, blockIndex, time, origin, paymentId, paymentRequestId, giftNote, payeeCount = 1 } = entry;
    const { change, fee } = measureEffect(entry);
    const isIncoming = entry.isIncomplete
      ? change > 0n
      : entry.kind === "received" || entry.kind === "giftReceived";
    const category = categorize(entry);
    const counterparty = category === "paymentCanceled" ? undefined : entry.counterparties.at(-1);
    const hash = counterparty && bytesToHex(counterparty.addressHash);
    // The recipient of the account's own payment needs no verification.
    const isProven = !isIncoming || counterparty?.contact !== undefined;
    const person = isProven && hash !== undefined ? contactByHash.get(hash) : undefined;
    const own = labels.accounts.find((account) => account.id === counterparty?.contact);
    return {
      id,
      positions,
      blockIndex,
      time,
      paymentId,
      counterparty,
      person,
      change,
      fee,
      proceeds: entry.balanceChanges.find(({ tokenId }) => tokenId !== entry.amount.tokenId),
      tokenId: entry.amount.tokenId,
      amount: entry.amount.value,
      category,
      isPending: origin === "unsettled",
      isTransfer: own !== undefined && payeeCount === 1,
      address: (counterparty?.address && hash && labels.codes.get(hash)) ?? person?.code,
      giftNote: giftNote && sanitizeText(giftNote),
      name: own?.name ?? person?.name ?? (hash && labels.notes.get(noteOfAddress(hash))),
      ...findNote(entry, positions, labels),
      ...(paymentRequestId === undefined ? {} : { paymentRequestId }),
      ...(isIncoming ? { kind: "received" } : { kind: "sent", recipients: payeeCount }),
    };
  };
  return [...Map.groupBy(entries, ({ blockIndex }) => blockIndex).values()].flatMap((reported) => {
    const block = joinTakenOffers(joinSwaps(reported, labels.swaps), labels.offers);
    const positions = listPositions(block);
    // The sender of such a deposit may be able to take it back, so it is not part of the displayed balance.
    return block.flatMap((entry, i) =>
      entry.kind === "giftFunded" && entry.origin === "thirdParty" ? [] : describe(entry, positions[i] ?? []),
    );
  });
}

/** Splits an entry's effect on the displayed balance of its token into the fee and the rest. */
export function measureEffect(entry: LedgerEntry): { readonly change: bigint; readonly fee: bigint } {
  const { kind, amount, balanceChanges, isIncomplete } = entry;
  const net = balanceChanges.find(({ tokenId }) => tokenId === amount.tokenId)?.value ?? 0n;
  // The fee of a swap is already deducted from the amount received, and only the taker's device knows it.
  if (isIncomplete || kind === "swap") return { change: net, fee: 0n };
  const fee = entry.fee?.value ?? 0n;
  // A gift leaves the SDK's balance when it is claimed, but the displayed balance when it is created.
  switch (kind) {
    case "giftFunded":
      return { change: -amount.value, fee };
    case "giftReceived":
    case "giftCancelled":
      return { change: amount.value + fee, fee };
    case "giftClaimed":
      return { change: net + amount.value, fee };
    default:
      return { change: net + fee, fee };
  }
}

function categorize(entry: LedgerEntry): EntryCategory {
  const { kind, isIncomplete, payeeCount } = entry;
  if (isIncomplete) return "incomplete";
  if (isCancellationEntry(entry)) return "paymentCanceled";
  return kind === "selfTransfer" && payeeCount === 0 ? "fee" : CATEGORIES[kind];
}

function findNote(
  { id, kind, blockIndex, paymentId, outputKeys }: LedgerEntry,
  positions: readonly string[],
  { name, notes }: HistoryLabels,
): Pick<HistoryEntry, "note" | "noteKey" | "otherNoteKeys"> {
  // A swap has other ids without the SDK's store, as after a restore, but its outputs stay the same.
  const byOutput = outputKeys.map((key) => `${name} ${blockIndex}-${bytesToHex(key)}`);
  const noteKey = (kind === "swap" ? byOutput[0] : undefined) ?? `${name} ${id}`;
  const byPriority = [
    [noteKey],
    byOutput,
    ...listFormerNoteKeys(name, positions),
    paymentId === undefined ? [] : [paymentId],
    outputKeys.map(formatChangeNoteKey),
  ].map((keys) => keys.filter((key) => notes.has(key)));
  const found = byPriority.find((keys) => keys.length > 0);
  return {
    noteKey,
    otherNoteKeys: byPriority.flat().filter((key) => key !== noteKey),
    note: found && [...new Set(found.map((key) => notes.get(key)))].join(" · "),
  };
}
