/** Withdrawals that rely on an idempotency key: the exchange repeats the request until it learns the outcome. */
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { txCodec, txOutCodec } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { type ApiClient, ApiError, attempt } from "../world/api-client.ts";
import { b58, HOT, OUTSIDE, TOP_UP } from "../world/parties.ts";
import type { Location, Order } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";
import { type CancelledPayment, cancelPayment } from "./cancellations.ts";
import { deposit } from "./depositors.ts";
import {
  createReceipt,
  fetchStatus,
  isFinal,
  loggedStatus,
  type Outcome,
  type Tracking,
} from "./statuses.ts";

export interface KeyedPayment {
  readonly version: "v1" | "v2";
  readonly key: string;
  readonly payees: readonly { readonly to: Location; readonly amount: Order["amount"] }[];
  /** The subaddress that pays. By default, any output of the hot account may be spent. */
  readonly from?: number;
  /** Whether the exchange retries a failed payment with this key. Otherwise, it cancels the payment. */
  readonly keepsKey?: boolean;
  readonly tombstone?: bigint;
  readonly fee?: bigint;
}

/** A fee for which nodes reject a transaction. The service cannot trust that, so the payment's outcome stays unknown. */
export const TOO_LOW_FEE = 1n;

const proposal = z.looseObject({
  tx_proto: z.string(),
  payload_txos: z.array(z.looseObject({ tx_out_proto: z.string() })),
});
export const builtPayment = z.object({ tx_proposal: proposal });

/** A response with a log, and with a proposal from which the client can derive receipts. */
const sentPayment = z.looseObject({ tx_proposal: z.unknown().optional() }).transform((response) => {
  const { id: logId, ...log } = loggedStatus.parse(response);
  return { ...log, logId, receipt: readReceipt(response.tx_proposal) };
});

/** Assigns an order its idempotency key, and returns its payment. */
export function toPayment(order: Order, key: string): KeyedPayment {
  const { customer, amount } = order;
  order.key = key;
  return { version: "v2", key, payees: [{ to: { party: OUTSIDE, subaddress: customer }, amount }] };
}

/**
 * Makes a payment, and returns `succeeded` once any API reports that, or `failed` once it is cancelled in the ledger.
 * After a failure, including one in a restored backup, the exchange either repeats the request or cancels it.
 */
export async function payWithKey(world: World, random: FuzzRandom, payment: KeyedPayment): Promise<Outcome> {
  const { api } = world;
  const { version, key, keepsKey } = payment;
  let tracking: (Tracking & { readonly dataLosses: number }) | undefined;
  let buildsFirst = version === "v2" && random.once(4);

  const send = async () => {
    if (!buildsFirst)
      return sendWithKey(world, payment, api, random.pick(["idempotency_key", "idempotencyKey"]));
    buildsFirst = false;
    const params = createParams(world, payment);
    const built = await api.rpc(version, "build_transaction", params, builtPayment);
    const sent = await api.rpc(
      version,
      "submit_transaction",
      { ...built, account_id: params.account_id },
      sentPayment,
    );
    return { ...sent, receipt: readReceipt(built.tx_proposal) };
  };

  const poll = async () => {
    const tracked = tracking;
    if (tracked === undefined) {
      const { dataLosses } = world;
      const { status, hadFailedInBackup, ...references } = await send();
      if (hadFailedInBackup && !keepsKey) return "failedInBackup";
      tracking = { ...references, dataLosses };
      return status;
    }
    const status = await fetchStatus(world, random, tracked);
    // A service that has forgotten the payment knows only this transaction, so the request must be repeated first.
    return tracked.dataLosses === world.dataLosses ? status : "forgotten";
  };

  const result = await world.until(key, async () => {
    const status = await attempt(poll());
    if (status instanceof ApiError) {
      // The transaction log may have been lost in a restore or a re-import.
      if (status.code !== "NoResponse") tracking = undefined;
      await handleRejection(world, payment, status);
      if (status.outcome !== "unpaid" || keepsKey || !random.once(3)) throw status;
      world.count("unpaidErrors");
      return "failed";
    }
    if (status === "failedInBackup") return status;
    // After a restore from backup, the service may report the transaction as built but not submitted.
    if (status !== "pending") tracking = undefined;
    if (status === "failed" && world.isCalm) world.report("unavailable", `${key} failed without a fault`);
    const isRetried = status === "failed" && keepsKey;
    return isFinal(status) && !isRetried ? status : new NotYet(`the status is ${status}`);
  });
  if (result === "succeeded") return result;
  if (result === "failedInBackup") world.count("failuresInBackup");
  return cancelWithKey(world, random, payment, { wasUnpaid: result === "failed" });
}

/** Cancels a payment of the hot account, and returns its final status. */
export function cancelWithKey(
  world: World,
  random: FuzzRandom,
  payment: KeyedPayment,
  options: Pick<CancelledPayment, "startsPlain" | "wasUnpaid"> = {},
): Promise<Outcome> {
  const { key, payees } = payment;
  const repeat = () => sendWithKey(world, payment);
  return cancelPayment(world, random, { ...options, key, repeat, feeTokenId: payees[0]!.amount.tokenId });
}

/** Sends a payment's request once, and returns its status and its references. */
export function sendWithKey(
  world: World,
  payment: KeyedPayment,
  api: ApiClient = world.api,
  keyName?: string,
) {
  return api.rpc(
    payment.version,
    "build_and_submit_transaction",
    createParams(world, payment, keyName),
    sentPayment,
  );
}

/** Returns the receipt for the first payee of a v2 proposal, or undefined for any other value. */
function readReceipt(json: unknown) {
  const { tx_proto: tx, payload_txos: [payee] = [] } = proposal.safeParse(json).data ?? {};
  if (tx === undefined || payee === undefined) return undefined;
  return createReceipt(txCodec.decode(hexToBytes(tx)), txOutCodec.decode(hexToBytes(payee.tx_out_proto)));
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
  } else if ((lacksFunds && !error.retryable) || world.isCalm) {
    world.report("unavailable", `${key} was rejected although the account has the funds: ${error.message}`);
  }
}

export function createParams(
  world: World,
  { version, key, payees, from, tombstone, fee }: KeyedPayment,
  keyName = "idempotency_key",
) {
  const pairs = payees.map(({ to, amount: { value, tokenId } }) => [
    b58(world.address(to.party, to.subaddress)),
    version === "v1" ? value : { value, token_id: tokenId },
  ]);
  return {
    account_id: world.accountIds.get(HOT),
    [keyName]: key,
    tombstone_block: tombstone,
    [version === "v1" ? "fee" : "fee_value"]: fee,
    [version === "v1" ? "addresses_and_values" : "addresses_and_amounts"]: pairs,
    ...(from !== undefined && { spend_subaddress: b58(world.address(HOT, from)) }),
  };
}
