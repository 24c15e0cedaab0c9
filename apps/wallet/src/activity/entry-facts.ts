import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { HistoryEntry } from "../session/session.ts";

/** Returns the entry's time in Unix milliseconds, or undefined if the ledger has no timestamp. */
export function timeOf({ time }: Pick<HistoryEntry, "time">): number | undefined {
  return time === undefined ? undefined : Number(time) * 1000;
}

/** Returns the counterparty's address hash in hex, or undefined if no memo identifies one. */
export function addressHashOf({ counterparty }: Pick<HistoryEntry, "counterparty">): string | undefined {
  return counterparty && bytesToHex(counterparty.addressHash);
}

/** Returns one entry for each token that an entry moved: both sides of a swap, or else the entry itself. */
export function splitByToken(entry: HistoryEntry): readonly HistoryEntry[] {
  if (entry.proceeds === undefined) return [entry];
  const { tokenId, value } = entry.proceeds;
  return [
    entry,
    {
      ...entry,
      kind: "received",
      tokenId,
      amount: value < 0n ? -value : value,
      change: value,
      fee: 0n,
      positions: entry.positions.slice(1),
    },
  ];
}
