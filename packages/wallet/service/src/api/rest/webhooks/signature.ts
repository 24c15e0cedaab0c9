import { createHmac, randomBytes } from "node:crypto";

/** The signature headers of a webhook message, as defined by Standard Webhooks. */
export interface WebhookHeaders {
  /** The event's id, which is the same for every delivery attempt. */
  readonly "webhook-id": string;
  /** The time of the attempt, in Unix seconds. */
  readonly "webhook-timestamp": string;
  /**
   * One signature for each secret, separated by spaces. A signature is `v1,` followed by the base64 HMAC-SHA-256 of the
   * id, timestamp and body, joined by periods.
   */
  readonly "webhook-signature": string;
}

const PREFIX = "whsec_";

export function newWebhookSecret(): string {
  return PREFIX + randomBytes(32).toString("base64");
}

/** Returns the signature headers for a message. @param now The current time in Unix seconds. */
export function signWebhook(
  secrets: readonly string[],
  id: string,
  now: number,
  body: string,
): WebhookHeaders {
  return {
    "webhook-id": id,
    "webhook-timestamp": String(now),
    "webhook-signature": secrets.map((secret) => signatureOf(secret, id, String(now), body)).join(" "),
  };
}

function signatureOf(secret: string, id: string, time: string, body: string): string {
  const key = Buffer.from(secret.slice(PREFIX.length), "base64");
  return `v1,${createHmac("sha256", key).update(`${id}.${time}.${body}`).digest("base64")}`;
}
