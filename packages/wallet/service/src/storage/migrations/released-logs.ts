import type { LogRecord } from "../../model/records/log-record.ts";

/**
 * Returns whether a log is the only record that its payment was made. Release 0.3 did not update the journal when an
 * equivalent transaction had paid a void payment.
 */
export function isPaidOnlyInLog(log: LogRecord, journalState: string): boolean {
  return log.status === "succeeded" && journalState !== "paid";
}
