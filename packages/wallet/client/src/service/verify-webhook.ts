/** Verifies messages according to Standard Webhooks (https://www.standardwebhooks.com). */

import { rejectExtraArguments } from "@mobilecoin-ts/sdk/internal/values";
import type { Deposit, InvoiceEvent, WithdrawalEvent } from "./api-types.ts";
import { ServiceClientError } from "./error.ts";
import { isMessage, type JsonObject, parseObject } from "./responses.ts";
import { type BodyChunks, type NodeRequest, openRequest } from "./webhook-request.ts";

/** A genuine webhook message. It can arrive more than once, so skip each `id` that you have already processed. */
export type WebhookEvent = {
  /** The value by which to skip a repeated message: a deposit's `public_key`, or else the `webhook-id` header. */
  readonly id: string;
} & (
  | Message<"deposits", Deposit>
  | Message<"withdrawals", WithdrawalEvent>
  | Message<"invoices", InvoiceEvent>
  | Message<"other", JsonObject>
);

type Message<Topic, Data> = {
  /** The feed, which determines the type of `data`. Approvals and full-service's messages have the topic `other`. */
  readonly topic: Topic;
  /** The message's body, in the format of the feed's events. */
  readonly data: Data;
};

/** The largest accepted difference between a message's timestamp and the clock. It limits replays. */
const TOLERANCE_SECONDS = 300;

/** The size of an invoice event with about 60,000 deposits. */
const MAX_BODY_BYTES = 16 * 1024 * 1024;

/** A sender adds a signature for each old secret during a rotation. */
const MAX_SIGNATURES = 4;

/**
 * Checks a webhook request's signature and age, and returns its event.
 *
 * It reads the request's body, and needs no API key. Store the event, and then respond with a 2xx status within 15 seconds.
 * Respond with 401 if it throws `InvalidWebhook`. A webhook receives the deposits of all accounts and tokens, so check
 * `data.account_id` and `data.amount.token_id` before you credit one.
 *
 * In Express, add the route before `express.json()`. If you have only the headers and the body, pass
 * `new Request("https://localhost", { method: "POST", headers, body })`, whose URL is not used.
 *
 * @param request A standard `Request`, or the request of Node.js or Express. Its body must be unread, or raw as
 * `express.raw()` leaves it.
 * @param secret The webhook's secret, which starts with `whsec_`.
 * @returns The event. It can arrive more than once, so skip each `id` that you have already processed.
 * @throws `InvalidWebhook` if the signature does not match, the timestamp is more than five minutes from this machine's
 * clock, or the body exceeds 16 MiB.
 * @throws `TypeError` if the secret is missing or malformed, or the body has been read or parsed.
 * @example
 * ```ts
 * import { verifyWebhook } from "@mobilecoin-ts/client/service";
 *
 * declare const secret: string; // The `secret` from webhooks.create
 *
 * export async function POST(request: Request): Promise<Response> {
 *   const event = await verifyWebhook(request, secret);
 *   if (event.topic === "invoices") console.log(event.data.invoice.state);
 *   return new Response();
 * }
 * ```
 */
export function verifyWebhook(
  request: Request | NodeRequest,
  secret: string | undefined,
): Promise<WebhookEvent>;
export async function verifyWebhook(
  request: Request | NodeRequest,
  secret: string | undefined,
  ...extra: unknown[]
): Promise<WebhookEvent> {
  rejectExtraArguments("verifyWebhook(request, secret)", extra);
  const keyBytes = decodeHash("whsec_", secret?.trim() ?? "");
  if (keyBytes === undefined)
    throw new TypeError(
      "expected the webhook's secret, which is whsec_ followed by 44 characters: check that it is set",
    );
  const { getHeader, chunks } = openRequest(request);
  const [id, time, signatures] = ["id", "timestamp", "signature"].map((name) => getHeader(`webhook-${name}`));
  if (!id || !time || !signatures) throw reject("it has no signature headers");
  if (!(Math.abs(Date.now() / 1000 - Number(time)) <= TOLERANCE_SECONDS))
    throw reject("its timestamp differs from this machine's clock by more than five minutes");

  const body = await readBody(chunks);
  const signed = await new Blob([`${id}.${time}.`, body]).arrayBuffer();
  const key = await crypto.subtle.importKey("raw", keyBytes, { name: "HMAC", hash: "SHA-256" }, false, [
    "verify",
  ]);
  for (const signature of signatures.split(" ", MAX_SIGNATURES)) {
    const bytes = decodeHash("v1,", signature);
    if (bytes !== undefined && (await crypto.subtle.verify("HMAC", key, bytes, signed)))
      return classify(id, parseObject(await body.text()));
  }
  throw reject("its signature does not match; check that the secret belongs to this webhook");
}

function classify(id: string, data: JsonObject): WebhookEvent {
  // A deposit's message id differs between a ledger and Fog, but its public key does not.
  if (isMessage<Deposit>(data, "txo_id")) return { topic: "deposits", id: data.public_key, data };
  if (isMessage<WithdrawalEvent>(data, "failure_reason")) return { topic: "withdrawals", id, data };
  if (isMessage<InvoiceEvent>(data, "invoice")) return { topic: "invoices", id, data };
  return { topic: "other", id, data };
}

async function readBody(body: BodyChunks): Promise<Blob> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  for await (const part of body) {
    const chunk = typeof part === "string" ? new TextEncoder().encode(part) : part;
    size += chunk.length;
    if (size > MAX_BODY_BYTES) throw reject(`its body exceeds ${MAX_BODY_BYTES} bytes`);
    chunks.push(new Uint8Array(chunk));
  }
  return new Blob(chunks);
}

/** Returns the 32 bytes that follow a prefix in base64, or undefined if the string has another form. */
function decodeHash(prefix: string, text: string): Uint8Array<ArrayBuffer> | undefined {
  const base64 = text.slice(prefix.length);
  if (!text.startsWith(prefix) || !/^[A-Za-z0-9+/]{43}=$/.test(base64)) return undefined;
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}

function reject(reason: string): ServiceClientError {
  return new ServiceClientError("InvalidWebhook", `rejected a webhook message, because ${reason}`);
}
