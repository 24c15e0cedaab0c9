import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { formatAmount, type HistoryEntry } from "@mobilecoin-ts/sdk";
import { isCancellationEntry } from "@mobilecoin-ts/sdk/internal";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import type { StoredSubaddress } from "../../../wallet/subaddress-store.ts";

type Cells = readonly [event: string, amount: string, party: string, detail: string];

/** Returns the table cells that describe a history entry. */
export function toTextRow(
  entry: HistoryEntry,
  subaddresses: readonly StoredSubaddress[],
  network?: TokenSource,
): string[] {
  const time =
    entry.time === undefined ? "" : new Date(Number(entry.time) * 1000).toISOString().replace(".000Z", "Z");
  const cells = entry.isIncomplete
    ? describeIncomplete(entry, subaddresses, network)
    : describe(entry, subaddresses, network);
  return [`block ${entry.blockIndex}`, time, ...cells];
}

function describe(
  entry: HistoryEntry,
  subaddresses: readonly StoredSubaddress[],
  network: TokenSource,
): Cells {
  const amount = formatAmount(entry.amount, network);
  const fee = entry.fee === undefined ? "" : `fee ${formatAmount(entry.fee, network)}`;
  switch (entry.kind) {
    case "received":
      return ["received", amount, `from ${nameParty(entry, "sender")}`, describeArrival(entry, subaddresses)];
    case "sent": {
      const { payeeCount = 1 } = entry;
      const others = payeeCount > 1 ? ` and ${payeeCount - 1} more` : "";
      // The fee is unknown if the payment came from a wallet that does not write memos.
      return ["paid", amount, `to ${nameParty(entry, "recipient")}${others}`, fee || "fee included"];
    }
    case "selfTransfer": {
      if (isCancellationEntry(entry)) return ["payment cancelled", amount, "", fee];
      const names = entry.counterparties.flatMap(({ subaddressIndex: index }) =>
        index === undefined || index === CHANGE_SUBADDRESS ? [] : nameSubaddress(index, subaddresses),
      );
      return ["self-transfer", amount, `to ${names.join(", ") || "this account"}`, fee];
    }
    case "burn":
      return ["burned", amount, "", fee];
    case "merge":
      return ["merged outputs", amount, "", fee];
    case "swap":
      return ["swapped", amount, entry.proceeds ? `for ${formatAmount(entry.proceeds, network)}` : "", fee];
    case "swapCancelled":
      return ["swap offer cancelled", amount, "", fee];
    case "giftFunded":
      return entry.origin === "thirdParty"
        ? ["gift deposit", amount, "from an unknown sender", "the sender may take it back"]
        : ["gift funded", amount, "", fee];
    case "giftClaimed":
      return ["gift claimed", amount, "by its recipient", fee];
    case "giftCancelled":
      return ["gift cancelled", amount, "", fee];
    case "giftReceived":
      return ["gift received", amount, "", fee];
  }
}

function describeIncomplete(
  entry: HistoryEntry,
  subaddresses: readonly StoredSubaddress[],
  network: TokenSource,
): Cells {
  const changes = entry.balanceChanges.map(
    (change) => `${change.value > 0n ? "+" : ""}${formatAmount(change, network)}`,
  );
  const amount = changes.join(", ") || "no change";
  // A payer can forge a change memo, so such an output is still listed as received.
  return entry.kind === "received"
    ? ["received", amount, "incomplete: may be this account's change", describeArrival(entry, subaddresses)]
    : ["balance changed", amount, "incomplete: inputs or change not identified", ""];
}

function nameParty({ counterparties }: HistoryEntry, role: "sender" | "recipient"): string {
  const party = counterparties.at(-1);
  if (party === undefined) return `an unknown ${role}`;
  return party.contact ?? `address ${bytesToHex(party.addressHash)}`;
}

/** Describes the subaddress that received a payment, unless it is the default one. */
function describeArrival(
  { subaddressIndex }: HistoryEntry,
  subaddresses: readonly StoredSubaddress[],
): string {
  return subaddressIndex ? `at ${nameSubaddress(subaddressIndex, subaddresses)}` : "";
}

function nameSubaddress(index: bigint, subaddresses: readonly StoredSubaddress[]): string {
  return `subaddress ${subaddresses.find((stored) => stored.index === index)?.name ?? index}`;
}
