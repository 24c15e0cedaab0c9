import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { ActivityEntry, Balance } from "@mobilecoin-ts/sdk";
import type { OwnOffer } from "./account-record.ts";
import { attribute, type Cause, isOwnSpend, type JournalPayment } from "./attribution.ts";
import { noteOfAddress } from "./notes.ts";
import type { Contact, EntryCategory, HistoryEntry } from "./session.ts";

export interface HistorySources {
  /** The wallet's activity, oldest first. Contacts are identified by id. */
  readonly activity: readonly ActivityEntry[];
  readonly contacts: readonly Contact[];
  readonly notes: ReadonlyMap<string, string>;
  /** Returns the note key for an entry id. */
  readonly noteKeyOf: (id: string) => string;
  /** The journal's payments, read after `activity`, so that they include every payment that it shows. */
  readonly payments: Iterable<JournalPayment>;
  readonly offers: readonly OwnOffer[];
  /** The first block in which to report payments from other devices, or undefined to report none. */
  readonly alertsFrom: bigint | undefined;
  /** The keys of the payments that need no warning. */
  readonly recognized: readonly string[];
  /** The keys of the payments that were reported earlier. A payment that has since become pending cannot explain them. */
  readonly reported: ReadonlySet<string>;
}

export interface History {
  /** The entries, newest first. */
  readonly entries: readonly HistoryEntry[];
  /** The payments sent by another device with the same recovery phrase, newest first. */
  readonly madeElsewhere: readonly HistoryEntry[];
  /** The keys that `recognized` lacks: those of this browser's confirmed payments, and those of `madeElsewhere`. */
  readonly unrecognized: { readonly own: readonly string[]; readonly elsewhere: readonly string[] };
}

const GIFT_CATEGORIES = {
  funded: "giftCreated",
  claimed: "giftClaimed",
  cancelled: "giftCanceled",
  received: "giftReceived",
} as const;

/** Combines an account's ledger activity with its journal and the user's contacts and notes. */
export function historyOf({
  activity,
  contacts,
  notes,
  noteKeyOf,
  payments,
  offers,
  alertsFrom,
  recognized,
  reported,
}: HistorySources): History {
  const contactById = new Map(contacts.map((contact) => [contact.id, contact]));
  const contactByHash = new Map(contacts.map((contact) => [contact.addressHash, contact]));
  const causes = attribute(activity, payments, offers);
  const counts = new Map<string, number>();
  const entries: HistoryEntry[] = [];
  const madeElsewhere: HistoryEntry[] = [];
  const recognizedKeys = new Set(recognized);
  const own: string[] = [];
  const elsewhere: string[] = [];
  for (const entry of activity) {
    const { kind, blockIndex, tokenId, counterparty } = entry;
    const position = `${blockIndex}.${tokenId}`;
    const id = `${position}.${nextOrdinal(counts, position)}`;
    // The sender of such a deposit may be able to take it back, so it is not part of the displayed balance.
    if (kind === "received" && entry.gift?.event === "funded") continue;
    const cause = causes.get(entry);
    const payment = typeof cause === "string" ? undefined : cause;
    const hash = counterparty && bytesToHex(counterparty.addressHash);
    const person =
      (counterparty?.contact === undefined ? undefined : contactById.get(counterparty.contact)) ??
      // The recipient of the account's own payment needs no verification.
      (kind === "sent" && hash !== undefined ? contactByHash.get(hash) : undefined);
    const described: HistoryEntry = {
      ...entry,
      ...{ id, person, category: categoryOf(entry, cause), change: changeOf(entry) },
      name: person?.name ?? (hash === undefined ? undefined : notes.get(noteOfAddress(hash))),
      noteKey: noteKeyOf(id),
      // Release 0.2 stored notes under the entry's id.
      note: notes.get(noteKeyOf(id)) ?? notes.get(id) ?? (payment && notes.get(payment.id)),
      purpose: payment?.purpose,
      paymentId: payment?.id,
    };
    entries.push(described);
    if (!isOwnSpend(entry) || alertsFrom === undefined || blockIndex < alertsFrom) continue;
    // Unlike the id, this key does not change if the wallet later finds a different entry in the same block.
    const spend = `${position} ${described.change}`;
    const key = `${spend} ${nextOrdinal(counts, spend)}`;
    if (recognizedKeys.has(key)) continue;
    if (cause === undefined || (cause === "pending" && reported.has(key))) {
      elsewhere.push(key);
      madeElsewhere.push(described);
    } else if (cause !== "pending") own.push(key);
  }
  return {
    entries: entries.reverse(),
    madeElsewhere: madeElsewhere.reverse(),
    unrecognized: { own, elsewhere },
  };
}

/** Returns the number of earlier occurrences of `key`, and records this one in `counts`. */
function nextOrdinal(counts: Map<string, number>, key: string): number {
  const before = counts.get(key) ?? 0;
  counts.set(key, before + 1);
  return before;
}

/** Returns the balances to display. They exclude unclaimed gifts, which the user has already given away. */
export function withoutGifts(
  balances: ReadonlyMap<bigint, Balance>,
  activity: readonly ActivityEntry[],
): ReadonlyMap<bigint, Balance> {
  const displayed = new Map(balances);
  for (const entry of activity) {
    const balance = displayed.get(entry.tokenId);
    if (balance === undefined || entry.gift === undefined) continue;
    const total = balance.total + giftAdjustment(entry);
    displayed.set(entry.tokenId, { ...balance, total });
  }
  // A view-only account does not count a gift until it knows the key image, so there may be nothing to subtract.
  for (const [tokenId, balance] of displayed) {
    if (balance.total < balance.spendable) displayed.set(tokenId, { ...balance, total: balance.spendable });
  }
  return displayed;
}

function changeOf(entry: ActivityEntry): bigint {
  return (entry.kind === "received" ? entry.amount : -entry.amount) + giftAdjustment(entry);
}

/** Returns the correction that moves a gift's outflow from the time of its claim to the time of its creation. */
function giftAdjustment({ gift }: ActivityEntry): bigint {
  if (gift === undefined || gift.event === "received") return 0n;
  return gift.event === "funded" ? -gift.value : gift.value;
}

function categoryOf(entry: ActivityEntry, cause: Cause | undefined): EntryCategory {
  if (entry.gift !== undefined) return GIFT_CATEGORIES[entry.gift.event];
  const purpose = typeof cause === "string" ? undefined : cause?.purpose;
  if (purpose === "swap" || cause === "offer") return "swapped";
  if (purpose === "merge") return "merged";
  if (purpose === "cancelSwap") return "offerCanceled";
  if (entry.kind === "received") return "received";
  return entry.recipients === 0 ? "fee" : "sent";
}
