/**
 * Change can go to any 64-bit subaddress index, and no search covers them all. Change beyond the subaddresses that every
 * wallet scans therefore records its index in the last 8 bytes of its memo, where any wallet with the view key can read it.
 */
import { CHANGE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { concat, equalBytes, readU64le, u64le } from "@mobilecoin-ts/crypto";

/** A wallet that is restored from its recovery phrase scans the subaddresses below this index. */
export const SCANNED_SUBADDRESSES = 100n;
const INDEX_AT = 58;

/** Returns the 66-byte memo for change to a subaddress. The memo is unchanged if every wallet finds that subaddress. */
export function writeChangeIndex(memoPayload: Uint8Array, index = CHANGE_SUBADDRESS): Uint8Array {
  if (index < SCANNED_SUBADDRESSES || index === CHANGE_SUBADDRESS) return memoPayload;
  return concat(memoPayload.subarray(0, INDEX_AT), u64le(index));
}

/** Returns the index that a memo records, if it is that of the subaddress with this 32-byte spend public key. */
export function readChangeIndex(
  view: ViewAccountKey,
  memoPayload: Uint8Array,
  spendPublicKey: Uint8Array,
): bigint | undefined {
  const index = readU64le(memoPayload.subarray(INDEX_AT));
  if (index < SCANNED_SUBADDRESSES) return undefined;
  return equalBytes(view.subaddressSpendPublicKey(index).encode(), spendPublicKey) ? index : undefined;
}
