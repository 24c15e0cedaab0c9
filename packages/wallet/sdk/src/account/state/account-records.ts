import { equalBytes } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { type ExternalSubaddresses, omitExternal } from "../subaddresses/external-subaddresses.ts";
import { type IndexRange, IndexRanges } from "../subaddresses/index-ranges.ts";
import { decodeBlockCount, decodeRanges, encodeRanges } from "./stored-state.ts";

/** The record kind for the account's synced state. */
export const ACCOUNT_STATE = "account";

/**
 * The record kind for issued subaddresses, which are those that the caller has asked to track. Unlike the synced state,
 * these records cannot be rebuilt from the network.
 */
const ISSUED_SUBADDRESSES = "subaddresses";

/**
 * The record kind for the block from which `verifyBlocks` scans. It exists only if the scanned state has nothing from Fog.
 * Without it, such a wallet replaces the scanned state with an empty one. A view-only wallet over Fog deletes the record,
 * because it adds Fog's blocks to that state.
 */
export const VERIFIED_START = "verified-start";

/**
 * The record kind for the number of completed recoveries, which orders the states of wallets that share a store. If it is
 * lost, the wallet continues from the count in its synced state.
 */
const RECOVERIES = "recoveries";

const recoveriesCodec = message<{ readonly count: bigint }>("Recoveries", { count: f.uint64(1) });

/**
 * Returns the id under which the synced state and the issued subaddresses are stored. Fog wallets and ledger-scanning
 * wallets use different ids, so switching between the two loses no data.
 */
export function recordIdOf(isOverFog: boolean): string {
  return isOverFog ? "fog" : "";
}

/** Returns the highest block count to which a wallet has synced this store, over Fog or over a ledger. */
export async function readSyncedBlockCount(records: WalletRecords): Promise<bigint> {
  let highest = 0n;
  for (const isOverFog of [true, false]) {
    const state = await records.get(ACCOUNT_STATE, recordIdOf(isOverFog));
    const blockCount = state === undefined ? 0n : decodeBlockCount(state);
    if (blockCount > highest) highest = blockCount;
  }
  return highest;
}

/** Returns the number of recoveries that the store's wallets have completed. */
export async function readRecoveryCount(records: WalletRecords): Promise<bigint> {
  const stored = await records.get(RECOVERIES, "");
  return stored === undefined ? 0n : recoveriesCodec.decode(stored).count;
}

/** Records a completed recovery, and returns a count that exceeds both `known` and every earlier result. */
export async function countRecovery(records: WalletRecords, known: bigint): Promise<bigint> {
  let count = known + 1n;
  const update = records.update(RECOVERIES, "", (current) => {
    const stored = current === undefined ? 0n : recoveriesCodec.decode(current).count;
    if (stored >= count) count = stored + 1n;
    return recoveriesCodec.encode({ count });
  });
  // A full store must not stop a sync. The save that follows the recovery reports the store's failure.
  await update.catch(() => {});
  return count;
}

/** Returns the issued subaddresses, after removing the external ones from the store. */
export async function loadIssued(
  records: WalletRecords,
  id: string,
  external?: ExternalSubaddresses,
): Promise<readonly IndexRange[]> {
  const stored = decodeRanges(await records.get(ISSUED_SUBADDRESSES, id));
  const own = omitExternal(stored, external);
  if (own.length < stored.length) await records.update(ISSUED_SUBADDRESSES, id, () => encodeRanges(own));
  return own;
}

/**
 * Adds the issued subaddresses to the stored set, and returns them in encoded form. Pass the previous call's result as
 * `saved`. If the subaddresses have not changed since that call, nothing is written.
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
