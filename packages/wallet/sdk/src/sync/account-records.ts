import { equalBytes } from "@mobilecoin-ts/crypto";
import type { WalletRecords } from "../store/wallet-records.ts";
import { type IndexRange, IndexRanges } from "./index-ranges.ts";
import { decodeRanges, encodeRanges } from "./stored-state.ts";

/** The record kind for the account's synced state. */
export const ACCOUNT_STATE = "account";

/**
 * The record kind for issued subaddresses. Unlike the synced state, these records cannot be rebuilt from the network.
 */
const ISSUED_SUBADDRESSES = "subaddresses";

/**
 * Returns the record id for both record kinds. Wallets over Fog use separate records, so that switching between Fog and
 * a ledger loses nothing.
 */
export function recordIdOf(isOverFog: boolean): string {
  return isOverFog ? "fog" : "";
}

export async function loadIssued(records: WalletRecords, id: string): Promise<readonly IndexRange[]> {
  return decodeRanges(await records.get(ISSUED_SUBADDRESSES, id));
}

/**
 * Adds subaddresses to the stored set. Does nothing if they equal `saved`, which is the value that the previous call
 * returned.
 */
export async function saveIssued(
  records: WalletRecords,
  id: string,
  issued: readonly IndexRange[],
  saved: Uint8Array,
): Promise<Uint8Array> {
  const encoded = encodeRanges(issued);
  if (equalBytes(encoded, saved)) return saved;
  await records.update(ISSUED_SUBADDRESSES, id, (current) => {
    const union = new IndexRanges();
    for (const range of [...decodeRanges(current), ...issued]) union.add(range);
    return encodeRanges(union.list);
  });
  return encoded;
}
