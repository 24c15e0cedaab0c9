/** The record by which a command notifies the next service that its store is outdated. Writing it needs no passphrase. */
import { utf8 } from "@mobilecoin-ts/crypto";
import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../model/error.ts";

export const RESTORE_MARK = "restored";

/** The key of the failure horizon that applies to all payments. No idempotency key is blank. */
export const ALL_PAYMENTS = "";

export interface RestoreOptions {
  /**
   * The number of blocks within which every transaction that the store lacks expires. No older payment is reported as
   * failed until then. Defaults to the longest lifetime that the store has recorded, which is at least 50 blocks, or to
   * 20,160 for a store from release 0.4 or earlier.
   */
  readonly transactionLifetime?: bigint | undefined;
}

export interface RestoreMark {
  readonly lifetime: bigint;
  /** Whether the lifetime is only a minimum, because the operator did not specify it. */
  readonly isMinimum: boolean;
}

/**
 * Returns the record to store.
 *
 * @param earlier A mark that no service has read. Its lifetime still applies unless the operator specifies one.
 * @throws WalletServiceError `InvalidArgument`
 */
export function createMark(
  { transactionLifetime: blocks }: RestoreOptions,
  earlier?: Uint8Array,
): StoredRecord {
  if (blocks === undefined)
    return { name: RESTORE_MARK, bytes: utf8(`${earlier ? readMark(earlier).lifetime : 0n}+`) };
  if (blocks >= 0n && blocks <= MAX_TOMBSTONE_BLOCKS) return { name: RESTORE_MARK, bytes: utf8(`${blocks}`) };
  const message = `expected a transaction lifetime from 0 to ${MAX_TOMBSTONE_BLOCKS} blocks, got ${blocks}`;
  throw new WalletServiceError("InvalidArgument", message);
}

/** Parses a stored record. A damaged record has the longest lifetime. */
export function readMark(bytes: Uint8Array): RestoreMark {
  const [, blocks, plus] = /^(\d{1,5})(\+?)$/.exec(new TextDecoder().decode(bytes)) ?? [];
  return { lifetime: blocks === undefined ? MAX_TOMBSTONE_BLOCKS : BigInt(blocks), isMinimum: plus !== "" };
}
