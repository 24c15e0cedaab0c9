/** Withdrawals by clients that have no idempotency keys, give up by closing their connection, and repeat the request. */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiError, attempt, mobilecoindError, throwIfFailure } from "../world/api-client.ts";
import { type Endpoints, OPERATOR_KEY } from "../world/mortal-service.ts";
import { b58, HOT } from "../world/parties.ts";
import { NotYet, type World } from "../world/world.ts";
import { describeGatewayCall, readGatewayReceipt } from "./one-call-payments.ts";
import { buildFunded, type SinglePayment } from "./signed-payments.ts";
import { fetchStatus, isFinal, loggedStatus, type Outcome, type Tracking } from "./statuses.ts";

/** The service promises to reject repeats for ten minutes. */
const RETRY_PERIOD_MS = 9 * 60_000;
/** The number of requests that a client abandons before it becomes patient. */
const MAX_ABANDONED = 3;

/** Makes a payment, and returns its final status, or undefined if the client cannot learn it. */
export async function payImpatiently(
  world: World,
  random: FuzzRandom,
  payment: SinglePayment,
): Promise<Outcome | undefined> {
  const { clock, dataLosses } = world;
  const startedAt = clock.now();
  let abandoned = 0;
  const { tracking } = await buildFunded(
    world,
    { party: HOT, subaddress: payment.from },
    payment,
    async () => {
      // A backup lacks the payments that were made after it, so the manual forbids a repeat.
      if (world.dataLosses !== dataLosses || clock.now() - startedAt > RETRY_PERIOD_MS)
        return { tracking: undefined };
      for (;;) {
        const { endpoints } = world.service;
        if (endpoints === undefined || world.dataLosses !== dataLosses) return undefined;
        const patienceMs = abandoned < MAX_ABANDONED ? random.below(2 ** random.below(10)) : 60_000;
        const result = await attempt(send(world, random, endpoints, payment, patienceMs));
        if (result === undefined) {
          world.count("abandonedRequests");
          if (++abandoned > MAX_ABANDONED || random.once(2)) return undefined;
        } else if (result instanceof ApiError) {
          const logId = /check transaction log (\w+)/.exec(result.message)?.[1];
          if (result.code !== "RepeatedPayment" || logId === undefined) throw result;
          world.count("rejectedRepeats");
          return { tracking: { logId } };
        } else return { tracking: result };
      }
    },
  );
  if (tracking === undefined) return undefined;

  const { outcome } = await world.until(payment.name, async () => {
    const status = await attempt(fetchStatus(world, random, tracking));
    const isForgotten = status instanceof ApiError && status.code === "TransactionLogNotFound";
    if (isForgotten || world.dataLosses !== dataLosses) return { outcome: undefined };
    if (status instanceof ApiError) throw status;
    return isFinal(status) ? { outcome: status } : new NotYet(`the status is ${status}`);
  });
  return outcome;
}

/** Sends a payment through a randomly chosen API. Returns undefined if the client gave up. @throws ApiError */
async function send(
  world: World,
  random: FuzzRandom,
  endpoints: Endpoints,
  payment: SinglePayment,
  patienceMs: number,
): Promise<Tracking | undefined> {
  const { to, amount } = payment;
  const api = amount.tokenId === 0n ? random.pick(["v1", "v2", "gateway"]) : "v2";
  if (api === "gateway") {
    const { path, body } = describeGatewayCall(world, payment);
    const response = await post(world, endpoints.gatewayUrl + path, body, patienceMs);
    if (response === undefined) return undefined;
    if (!response.startsWith("{")) throw mobilecoindError(response.replace(/^Failed: /, ""), new Headers());
    throwIfFailure(JSON.parse(response));
    return { receipt: readGatewayReceipt(response) };
  }

  const value = String(amount.value);
  const params = {
    account_id: world.accountIds.get(HOT),
    recipient_public_address: b58(to),
    ...(api === "v1" ? { value_pmob: value } : { amount: { value, token_id: String(amount.tokenId) } }),
  };
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method: "build_and_submit_transaction", params });
  const response = await post(world, `${endpoints.url}/wallet${api === "v1" ? "" : "/v2"}`, body, patienceMs);
  if (response === undefined) return undefined;
  const json: unknown = JSON.parse(response);
  throwIfFailure(json);
  return { logId: z.object({ result: loggedStatus }).parse(json).result.id };
}

/**
 * Returns a response's body, or undefined if there was none. A client that gives up closes only its own direction, and
 * still reads a response that is already on its way, because no server can know that such a response was discarded.
 */
async function post({ clock }: World, url: string, body: string, patienceMs: number) {
  const headers = { "content-type": "application/json", "x-api-key": OPERATOR_KEY };
  const outgoing = request(url, { method: "POST", headers, agent: false });
  const response = new Promise<IncomingMessage>((resolve, reject) => {
    outgoing.on("response", resolve).on("error", reject);
  })
    .then(text)
    // A broken connection has no response.
    .catch(() => undefined);
  const sent = once(outgoing.end(body), "finish").catch(() => {});
  await clock.hold(Promise.race([sent, response]));
  await Promise.race([response, clock.sleep(patienceMs)]);
  outgoing.socket?.end();
  return clock.hold(response);
}
