import type { Snapshot } from "../account/snapshot.ts";
import { SdkError } from "../error.ts";

/**
 * Returns a token's amounts after a sync.
 *
 * @throws SdkError `ServiceUnavailable` if the sync found no blocks. Every chain has one, so the balance is unknown.
 */
export function readSyncedAmounts(snapshot: Snapshot, tokenId?: bigint): ReturnType<Snapshot["amounts"]> {
  if (snapshot.blockCount > 0n) return snapshot.amounts(tokenId);
  throw new SdkError(
    "ServiceUnavailable",
    "the balance is unknown, because the wallet's ledger or Fog service has no blocks yet; retry later",
    { retryable: true, data: { service: "", uri: "", taken: "no" } },
  );
}
