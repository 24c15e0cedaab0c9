import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { Logger } from "@mobilecoin-ts/service";
import type { Terminal } from "./terminal.ts";

/** Returns a description of the blocks that a failed download has left in a ledger. */
export function describeKeptBlocks(store: LedgerStore): string {
  const visible = `the ledger has ${store.blockCount()} blocks, all verified`;
  const deferred = store.deferred.count();
  return deferred === 0n ? visible : `${visible}, and ${deferred} more are downloaded but not indexed yet`;
}

/** Warns if a reader omits downloaded blocks, which would otherwise appear to be lost. A server passes its logger. */
export function warnIfSyncUnfinished(store: LedgerStore, output: Terminal | Logger): void {
  const count = store.deferred.count();
  if (count === 0n) return;
  const warning = `this command omits ${count} downloaded blocks that are not indexed yet; to include them, let the sync or import finish, or run it again if it has stopped`;
  if ("err" in output) output.err.write(`warning: ${warning}\n`);
  else output.warn(warning);
}

/** Opens a ledger read-only, and warns if its sync is unfinished. Throws the same errors as `LedgerStore.open`. */
export function openLedgerToRead(directory: string, output: Terminal | Logger): LedgerStore {
  const store = LedgerStore.open(directory, { readOnly: true });
  warnIfSyncUnfinished(store, output);
  return store;
}
