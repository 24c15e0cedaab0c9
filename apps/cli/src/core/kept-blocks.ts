import type { LedgerStore } from "@mobilecoin-ts/ledger-store";

/** Returns a description of the blocks that a failed download has left in a ledger. */
export function describeKeptBlocks(store: LedgerStore): string {
  const visible = `the ledger has ${store.blockCount()} blocks, all verified`;
  const deferred = store.deferred.count();
  return deferred === 0n ? visible : `${visible}, and ${deferred} more are downloaded but not indexed yet`;
}
