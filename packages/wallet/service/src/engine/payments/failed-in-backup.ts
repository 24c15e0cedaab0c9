/**
 * A payment that had failed in a restored backup may have been refunded or paid in another way since. While its failure
 * is in doubt, no request builds or sends it. A call returns the unchanged log if it can show the log's `doubt`, and
 * otherwise throws.
 */
import { SdkError } from "@mobilecoin-ts/sdk";
import { canonicalLeg } from "@mobilecoin-ts/sdk/internal";
import type { ServiceOrder, TransactionLog } from "../../model/engine.ts";
import { toUnknownOutcome } from "./error-outcome.ts";
import type { LogsContext, PaymentLogs } from "./payment-logs.ts";

/**
 * Returns the log of a key's payment if it had failed in the backup and is in doubt.
 *
 * @throws SdkError `IdempotencyKeyReused` if `isRepeated` finds that the request has other terms.
 */
export async function findFailedInBackup(
  { horizon }: LogsContext,
  logs: PaymentLogs,
  idempotencyKey: string,
  isRepeated: (log: TransactionLog) => boolean,
): Promise<TransactionLog | undefined> {
  const log = horizon.restoreCount > 0n ? await logs.find(idempotencyKey) : undefined;
  if (!log?.doubt?.hadFailedInBackup) return undefined;
  if (isRepeated(log)) return log;
  throw new SdkError(
    "IdempotencyKeyReused",
    "the idempotency key belongs to a payment with different payees or amounts",
    { data: { outcome: "unknown" } },
  );
}

/** Checks a log for a call whose result cannot show `doubt`. @throws SdkError `OutcomeUnknown` */
export function requireNotFailedInBackup(log: TransactionLog | undefined): void {
  if (!log?.doubt?.hadFailedInBackup) return;
  const { id, idempotencyKey, doubt } = log;
  const problem = `nothing was built or sent, because this payment had failed in the restored backup and is in doubt until block ${doubt.endBlockIndex}`;
  const advice = `wait until transaction log ${id} is final, and build the payment again only if it has failed and you still owe it`;
  throw toUnknownOutcome(
    new SdkError("OutcomeUnknown", problem),
    { id, idempotencyKey },
    "elsewhere",
    advice,
  );
}

/** Returns whether a log pays exactly these payees, in any order. */
export function hasPayees({ outputs }: TransactionLog, payees: ServiceOrder["payees"]): boolean {
  const requested = payees.map(({ to, amount }) => canonicalLeg({ recipient: to, amount }));
  return outputs.map(canonicalLeg).sort().join() === requested.sort().join();
}
