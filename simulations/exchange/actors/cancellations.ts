import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { type ApiClient, ApiError, attempt, paymentOutcome, u64 } from "../world/api-client.ts";
import { HOT, type Party } from "../world/parties.ts";
import type { Cancellation } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";
import { fetchStatus, isFinal, type Outcome, STATUSES } from "./statuses.ts";

interface CancelledPayment {
  readonly key: string;
  /** Repeats the payment's request, and returns its status. */
  readonly repeat: () => Promise<{ readonly status: string }>;
  readonly account?: Party;
  readonly api?: ApiClient;
}

const COUNTS = { cancelled: "cancels", tooLate: "lateCancels", failed: "cancelsOfFailures" };

const cancelResult = z.object({
  outcome: paymentOutcome,
  transaction_log: z.object({ id: z.string(), is_cancelled: z.boolean().optional() }).nullable(),
  cancellation_log: z.object({ outcome: paymentOutcome }).nullable(),
  fee_amount: z.object({ value: u64 }),
});

/**
 * Cancels a payment, and returns `failed` once a response or an error reports the outcome `unpaid`, or `succeeded` if
 * the payment landed first. If the cancellation landed, it then repeats the payment's request, which must not pay.
 */
export async function cancelPayment(
  world: World,
  random: FuzzRandom,
  { key, repeat, account = HOT, api = world.api }: CancelledPayment,
): Promise<Outcome> {
  const { cancellations } = world.records;
  const record: Cancellation = cancellations.get(key) ?? { account };
  cancellations.set(key, record);
  const params = { account_id: world.accountIds.get(account), idempotency_key: key };
  let logId: string | undefined;
  let isMissing = false;

  const cancel = async (isDryRun: boolean) => {
    const result = await api.rpc("v2", "cancel_transaction", { ...params, dry_run: isDryRun }, cancelResult);
    logId = result.transaction_log?.id;
    if (result.transaction_log?.is_cancelled) record.result = "cancelled";
    if (result.cancellation_log?.outcome === "paid") record.fee = result.fee_amount.value;
    return STATUSES[result.outcome];
  };
  const poll = async () => {
    // A restored service cannot cancel a payment that its backup lacks, until the request has been repeated.
    if (isMissing) return (await repeat()).status;
    return logId !== undefined && random.once(2) ? fetchStatus(world, random, { logId }) : cancel(false);
  };

  const outcome = await world.until(`the cancellation of ${key}`, async () => {
    const status = await attempt(poll());
    isMissing = status instanceof ApiError && status.code === "TransactionLogNotFound";
    if (!(status instanceof ApiError))
      return isFinal(status) ? status : new NotYet(`the status is ${status}`);
    if (status.outcome === "unpaid") return "failed";
    logId = undefined;
    throw status;
  });
  if (outcome === "succeeded") record.result = "tooLate";
  else await attempt(cancel(true));
  if (record.result === "cancelled") await attempt(repeat());
  world.count(COUNTS[record.result ?? "failed"]);
  return outcome;
}
