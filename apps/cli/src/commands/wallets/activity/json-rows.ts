/**
 * The rows of `mobilecoin activity --json` are a released format, in which everything is either received or sent. The
 * amounts received, less the amounts sent and the fees, add up to the balance, so one history entry can need several rows.
 */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Counterparty, HistoryEntry } from "@mobilecoin-ts/sdk";

interface Row extends Pick<HistoryEntry, "blockIndex" | "time" | "subaddressIndex"> {
  readonly kind: "received" | "sent";
  readonly tokenId: bigint;
  /** The amount in smallest units, without the fee. */
  readonly amount: bigint;
  readonly counterparty: Counterparty | undefined;
  readonly fee?: bigint;
  readonly recipients?: number;
  readonly gift?: { readonly event: "funded" | "claimed" | "cancelled" | "received"; readonly value: bigint };
}

/** Returns the JSON rows for a history entry. `self` is the sender of the account's payments to itself. */
export function toJsonRows(entry: HistoryEntry, self: Counterparty): readonly object[] {
  return listRows(entry, self).map(({ counterparty, ...row }) => ({
    ...row,
    counterparty:
      counterparty === undefined
        ? null
        : { addressHash: bytesToHex(counterparty.addressHash), contact: counterparty.contact ?? null },
    paymentRequestId: entry.paymentRequestId,
    historyKind: entry.kind,
    isIncomplete: entry.isIncomplete || undefined,
  }));
}

function listRows(entry: HistoryEntry, self: Counterparty): readonly Row[] {
  const { kind, blockIndex, time, subaddressIndex, counterparties } = entry;
  const { value, tokenId } = entry.amount;
  const fee = entry.fee?.value ?? 0n;
  const common = { blockIndex, time, tokenId, counterparty: undefined };
  const received = { kind: "received", ...common, amount: value, subaddressIndex } as const;
  const feeOnly = { kind: "sent", ...common, amount: 0n, fee, recipients: 0 } as const;
  const changes = entry.balanceChanges.map(
    ({ value, tokenId }): Row =>
      value > 0n
        ? { ...received, tokenId, amount: value }
        : { ...feeOnly, tokenId, amount: -value, fee: 0n, recipients: 1 },
  );
  if (entry.isIncomplete) return changes;
  switch (kind) {
    case "received":
      return [{ ...received, counterparty: counterparties[0] }];
    case "swap":
      return changes;
    case "merge":
    case "swapCancelled":
      return [feeOnly];
    case "giftFunded":
      return [{ ...(entry.origin === "thirdParty" ? received : feeOnly), gift: { event: "funded", value } }];
    case "giftCancelled":
      return [{ ...feeOnly, gift: { event: "cancelled", value: value + fee } }];
    case "giftClaimed":
      return [{ ...(changes[0] ?? feeOnly), gift: { event: "claimed", value } }];
    case "giftReceived":
      return [{ ...received, gift: { event: "received", value } }];
    case "sent":
    case "burn":
    case "selfTransfer": {
      // Funds that go to the change subaddress are neither sent nor received.
      let amount = value;
      const arrivals: Row[] = [];
      for (const { subaddressIndex, amount: paid } of counterparties) {
        if (subaddressIndex === undefined || paid === undefined) continue;
        if (subaddressIndex === CHANGE_SUBADDRESS) amount -= paid.value;
        else arrivals.push({ ...received, amount: paid.value, subaddressIndex, counterparty: self });
      }
      if (kind === "selfTransfer" && arrivals.length === 0) return [feeOnly];
      const recipients = entry.payeeCount ?? 1;
      return [{ ...feeOnly, amount, recipients, counterparty: counterparties.at(-1) }, ...arrivals];
    }
  }
}
