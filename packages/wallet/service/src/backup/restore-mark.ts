/** The record by which a command notifies the next service that its store is outdated. Writing it needs no passphrase. */
import { utf8 } from "@mobilecoin-ts/crypto";
import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../engine/error.ts";

export const RESTORE_MARK = "restored";

export interface RestoreOptions {
  /**
   * The number of blocks within which every transaction that the store lacks expires. No payment is reported as failed
   * until then. Defaults to 20,160, the longest lifetime that the network accepts.
   */
  readonly transactionLifetime?: bigint | undefined;
}

/** Returns the record to store. @throws WalletServiceError `InvalidArgument` */
export function createMark({
  transactionLifetime: blocks = MAX_TOMBSTONE_BLOCKS,
}: RestoreOptions): StoredRecord {
  if (blocks >= 0n && blocks <= MAX_TOMBSTONE_BLOCKS) return { name: RESTORE_MARK, bytes: utf8(`${blocks}`) };
  const message = `expected a transaction lifetime from 0 to ${MAX_TOMBSTONE_BLOCKS} blocks, got ${blocks}`;
  throw new WalletServiceError("InvalidArgument", message);
}

/** Returns the transaction lifetime in a stored record, or the longest one if the record is damaged. */
export function readLifetime(mark: Uint8Array): bigint {
  const text = new TextDecoder().decode(mark);
  return /^\d{1,5}$/.test(text) ? BigInt(text) : MAX_TOMBSTONE_BLOCKS;
}
