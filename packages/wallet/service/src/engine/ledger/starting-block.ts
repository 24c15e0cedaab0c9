/**
 * With verified blocks, an account is scanned from its starting block, and Fog names an import's earlier blocks. Absence is
 * proven only if the starting block is not after the account's first block. See docs/internals/adr/0024.
 */
import { AccountKey } from "@mobilecoin-ts/account";
import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import { type AccountRecord, keysOf } from "../../model/records/account-record.ts";

/** Returns the block from which every block is scanned for an account. */
export function findScanStart(record: AccountRecord, { verifiesBlocks }: LedgerReads): bigint {
  return verifiesBlocks ? (record.startingBlock ?? record.firstBlockIndex) : record.firstBlockIndex;
}

/** Returns whether Fog view may have records of an account from before it was added. */
export function hasFogHistory(record: AccountRecord): boolean {
  return record.isImported && record.mainAddress.fogReportUrl !== "" && keysOf(record) instanceof AccountKey;
}

/**
 * Returns the starting block of an account whose first block, if it is 0, is only the default. The scan then covers the
 * lifetime of every transaction that can still land.
 */
export function chooseStartingBlock(record: AccountRecord, blockCount: bigint): bigint {
  if (record.firstBlockIndex > 0n || !hasFogHistory(record)) return record.firstBlockIndex;
  return blockCount > MAX_TOMBSTONE_BLOCKS ? blockCount - MAX_TOMBSTONE_BLOCKS : 0n;
}
