import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { type ApiClient, ApiError, attempt, paymentOutcome, u64 } from "../world/api-client.ts";
import { HOT, type Party } from "../world/parties.ts";
import type { Cancellation } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";
import { fetchStatus, type Outcome } from "./statuses.ts";

export interface CancelledPayment {
  readonly key: string;
  /** Repeats the payment's request, and returns its status. */
  readonly repeat: () => Promise<{ readonly status: string }>;
  readonly feeTokenId: bigint;
  /** Whether the service has reported the payment as unpaid since its last request. */
  readonly wasUnpaid?: boolean;
  /** Whether the first request omits `final`, as a support tool's does. Its result never permits a refund. */
  readonly startsPlain?: boolean;
  readonly account?: Party;
  readonly api?: ApiClient;
}

const cancelResult = z.object({
  outcome: paymentOutcome,
  is_cancelled: z.boolean(),
  transaction_log: z.object({ id: z.string() }).nullable(),
  cancellation_log: z.object({ outcome: paymentOutcome }).nullable(),
  fee_amount: z.object({ value: u64 }),
});

/**
 * Cancels a payment, and returns `failed` once the cancellation is in the ledger, or `succeeded` if the payment landed
 * first. In the first case, it then repeats the payment's request, which must not pay.
 */
export async function cancelPayment(
  world: World,
  random: FuzzRandom,
  {
    key,
    repeat,
    feeTokenId,
    wasUnpaid = false,
    startsPlain = false,
    account = HOT,
    api = world.api,
  }: CancelledPayment,
): Promise<Outcome> {
  const { cancellations } = world.records;
  const record: Cancellation = cancellations.get(key) ?? { account };
  cancellations.set(key, record);
  const params = { account_id: world.accountIds.get(account), idempotency_key: key };
  let logId: string | undefined;
  let isUnpaid = wasUnpaid;

  const cancel = async (options: object) => {
    const result = await attempt(
      api.rpc("v2", "cancel_transaction", { ...params, ...options }, cancelResult),
    );
    isUnpaid ||= result.outcome === "unpaid";
    if (result instanceof ApiError) throw result;
    logId = result.transaction_log?.id;
    if (result.cancellation_log?.outcome === "paid") record.fee = result.fee_amount.value;
    if (result.is_cancelled) return "cancelled";
    return result.outcome === "paid" ? "tooLate" : new NotYet(`the outcome is ${result.outcome}`);
  };

  if (startsPlain) await attempt(cancel({}));
  record.result = await world.until<"cancelled" | "tooLate">(`the cancellation of ${key}`, async () => {
    if (logId !== undefined && random.once(2))
      isUnpaid ||= (await attempt(fetchStatus(world, random, { logId }))) === "failed";
    return cancel({ final: true, fee_token_id: feeTokenId });
  });
  if (record.result === "tooLate") {
    // The books are right, but a client of full-service would have paid again.
    if (isUnpaid)
      world.report("wrongPayout", `${key} was reported as unpaid, and paid without a new request`);
    world.count("lateCancels");
    return "succeeded";
  }
  await attempt(cancel({ dry_run: true }));
  await attempt(repeat());
  world.count(wasUnpaid ? "cancelsOfFailures" : "cancels");
  return "failed";
}
