/** Withdrawals that rely on an idempotency key: the exchange repeats the request until it learns the outcome. */
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiError, attempt } from "../world/api-client.ts";
import { addressOf, b58, HOT, TOP_UP } from "../world/parties.ts";
import type { Location, Order } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";
import { deposit } from "./depositors.ts";

export type Outcome = NonNullable<Order["status"]>;

export interface KeyedPayment {
  readonly version: "v1" | "v2";
  readonly key: string;
  readonly payees: readonly { readonly to: Location; readonly amount: Order["amount"] }[];
  /** The subaddress that pays. By default, any output of the hot account may be spent. */
  readonly from?: number;
}

/** The id and status of a transaction log in either version of the API. */
export const loggedStatus = z
  .object({
    transaction_log: z.object({
      id: z.string().optional(),
      transaction_log_id: z.string().optional(),
      status: z.string(),
    }),
  })
  .transform(({ transaction_log: log }) => ({
    id: log.id ?? log.transaction_log_id,
    status: log.status.replace("tx_status_", ""),
  }));

export function isFinal(status: string): status is Outcome {
  return status === "succeeded" || status === "failed";
}

/** Makes a payment and returns its final status. A failed payment may be retried with the same idempotency key. */
export function payWithKey(world: World, random: FuzzRandom, payment: KeyedPayment): Promise<Outcome> {
  const { api } = world;
  const { version, key } = payment;
  let logId: string | undefined;
  let buildsFirst = version === "v2" && random.once(4);

  const send = async () => {
    const params = { ...paramsOf(world, payment), [random.pick(["idempotency_key", "idempotencyKey"])]: key };
    if (!buildsFirst) return api.rpc(version, "build_and_submit_transaction", params, loggedStatus);
    buildsFirst = false;
    const built = await api.rpc(version, "build_transaction", params, z.object({ tx_proposal: z.unknown() }));
    return api.rpc(version, "submit_transaction", { ...built, account_id: params.account_id }, loggedStatus);
  };

  return world.until(key, async () => {
    const query = { transaction_log_id: logId };
    const log = await attempt(
      logId === undefined ? send() : api.rpc(version, "get_transaction_log", query, loggedStatus),
    );
    if (log instanceof ApiError) {
      // The transaction log may have been lost in a restore or a re-import.
      if (log.code !== "NoResponse") logId = undefined;
      await handleRejection(world, payment, log);
      throw log;
    }
    const isRetried = log.status === "failed" && random.once(2);
    // After a restore from backup, the service may report the transaction as built but not submitted.
    logId = log.status === "pending" ? log.id : undefined;
    if (log.status === "failed" && !world.network.isFaulty)
      world.report("unavailable", `${key} failed without a fault`);
    return isFinal(log.status) && !isRetried ? log.status : new NotYet(`the status is ${log.status}`);
  });
}

async function handleRejection(
  world: World,
  { key, from, payees }: KeyedPayment,
  error: ApiError,
): Promise<void> {
  const lacksFunds = error.code === "InsufficientFunds" || error.code === "WouldNeedDefragmentation";
  if (lacksFunds && from !== undefined) {
    // Other withdrawals may have spent this subaddress's outputs.
    for (const { amount } of payees)
      deposit(world, { party: HOT, subaddress: from }, { ...amount, value: amount.value + TOP_UP });
    await world.clock.sleep(3_000);
  } else if ((lacksFunds && !error.retryable) || !world.network.isFaulty) {
    world.report("unavailable", `${key} was rejected although the account has the funds: ${error.message}`);
  }
}

function paramsOf(world: World, { version, payees, from }: KeyedPayment) {
  const pairs = payees.map(({ to, amount: { value, tokenId } }) => [
    b58(addressOf(to.party, to.subaddress)),
    version === "v1" ? value : { value, token_id: tokenId },
  ]);
  return {
    account_id: world.accountIds.get(HOT),
    [version === "v1" ? "addresses_and_values" : "addresses_and_amounts"]: pairs,
    ...(from !== undefined && { spend_subaddress: b58(addressOf(HOT, from)) }),
  };
}
