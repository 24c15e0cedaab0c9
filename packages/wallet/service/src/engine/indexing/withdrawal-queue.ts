import { addressesEqual } from "@mobilecoin-ts/account";
import { blake2b256, bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { isClaimId, isGeneratedKey } from "@mobilecoin-ts/sdk/internal";
import type { LogOutput, LogRecord } from "../../model/records/log-record.ts";
import type { Write } from "../../storage/database/program.ts";
import type { Tables } from "../../storage/tables.ts";
import type { AddressOwner } from "./assigned-addresses.ts";

/**
 * Returns the 32 bytes that identify an event. A key succeeds once, but each attempt can fail. Clients skip repeated ids, so
 * only facts that are fixed when an attempt is built may identify it: a backup can lack its submission or cancellation.
 */
export function hashEvent(log: LogRecord): Uint8Array {
  const attempt = log.status === "failed" ? [log.retries, log.tombstoneBlockIndex] : [];
  return blake2b256(
    "",
    utf8(JSON.stringify([log.accountId, log.idempotencyKey, log.status, attempt.join()])),
  );
}

export function nameEvent(log: LogRecord): string {
  return `withdrawal_${bytesToHex(hashEvent(log))}`;
}

/** Returns the name of an entry in the feed. The cancellation of a failed attempt is a new entry with the same event id. */
export function nameOutcome(log: LogRecord): string {
  return log.isCancelled ? `${nameEvent(log)} cancelled` : nameEvent(log);
}

/** Returns whether a change of a log ends a withdrawal. Merges, splits, claims and cancellations are not withdrawals. */
export function isNewOutcome(owner: AddressOwner, log: LogRecord, before: LogRecord | undefined): boolean {
  if (log.status !== "succeeded" && log.status !== "failed") return false;
  if (log.isMerge || log.cancels !== undefined || isClaimId(log.idempotencyKey)) return false;
  // The output pool pays the main address, with the change, under a generated key.
  const isToMain = ({ recipient }: LogOutput) => addressesEqual(recipient, owner.mainAddress);
  if (isGeneratedKey(log.idempotencyKey) && [...log.outputs, ...log.change].every(isToMain)) return false;
  return before === undefined || nameOutcome(before) !== nameOutcome(log);
}

/** Puts a payment at the end of the queue of outcomes to publish. */
export function* enqueueWithdrawal(
  tables: Tables,
  { accountId, idempotencyKey }: LogRecord,
  isRepeat = false,
): Write<void> {
  const key = tables.hash("queued withdrawal", accountId, idempotencyKey, String(isRepeat));
  const seq = yield* tables.withdrawalQueue.findEnd();
  yield* tables.withdrawalQueue.put([{ key, seq, value: { accountId, idempotencyKey, isRepeat } }]);
}
