/** The JSON forms of API keys, approvals, audit log entries and webhooks. Members without a value are omitted. */
import { z } from "zod";
import { type ApiKey, SCOPES } from "../../guard/api-key.ts";
import { type Approval, STATUSES } from "../../guard/approval.ts";
import { ACTIONS, type GuardEntry } from "../../guard/guard-entry.ts";
import type { Payout } from "../../guard/payout.ts";
import { amount } from "../shared/values/amount-json.ts";
import * as about from "../shared/values/descriptions.ts";
import * as out from "../shared/values/results.ts";
import { type Progress, TOPICS, type Webhook } from "./webhooks/webhook.ts";

const { described, text, integer, omitIfUndefined: optional } = out;
const time = out.plain(z.int().describe("Milliseconds since the Unix epoch."));

/** Returns a serializer that must list every member of `T`, so that a new member cannot be forgotten. */
function defineRecord<T>(title: string, fields: { [Name in keyof T]-?: out.Result<T[Name]> }): out.Result<T> {
  // The casts are safe because each member has a serializer of its type.
  return out.named(title, fields as out.Results) as out.Result<T>;
}

export const apiKeyJson = defineRecord<ApiKey>("ApiKey", {
  id: described(text, about.apiKeyId),
  name: described(text, about.keyName),
  scopes: described(out.listOf(out.plain(z.enum(SCOPES))), about.scopes),
  callsPerMinute: described(optional(integer), about.callsPerMinute),
  dailyLimits: described(optional(out.mapOf(out.decimal)), about.dailyLimits),
  approvalAbove: described(optional(out.mapOf(out.decimal)), about.approvalAbove),
  allowedAddresses: described(optional(out.listOf(text)), about.allowedAddresses),
  maxFees: described(optional(out.mapOf(out.decimal)), about.maxFees),
  createdAt: time,
  revokedAt: described(
    optional(time),
    "The time of the revocation, in milliseconds since the Unix epoch. Absent unless the key is revoked.",
  ),
});

const payout = defineRecord<Payout>("Payout", {
  accountId: described(text, about.payingAccountId),
  idempotencyKey: described(optional(text), "The payment's idempotency key. Absent if the request had none."),
  payees: described(
    out.listOf(
      out.object({
        address: described(
          text,
          "The payee's Base58 address, or one of the placeholders `gift code` and `unknown`.",
        ),
        amount: described(amount, "The value for this payee, in smallest units."),
      }),
    ),
    "The recipients, excluding the paying account itself.",
  ),
  fee: described(optional(amount), "The network fee, in smallest units. It can be absent in an old record."),
  redemptionMemo: described(
    optional(text),
    "The memo that determines who is credited for a burn, in hex. Absent for other payments.",
  ),
  cancels: described(
    optional(text),
    "The idempotency key of the payment that this one cancels. Absent for other payments.",
  ),
});

const approvalFields = {
  id: described(integer, "The number to pass to `POST /approvals`."),
  by: described(text, "The id of the API key that requested the payment."),
  payout: described(payout, "The payment that the approval covers."),
  askedAt: time,
  expiresAt: time,
  status: described(
    out.plain(z.enum(STATUSES)),
    "`pending`: it awaits a decision. `approved`: repeating the payment's request sends it. `refused`: it was rejected, or its payment was cancelled. `used`: it has allowed its payment. `expired`: it was not used in time.",
  ),
  decidedBy: described(
    optional(text),
    "The id of the API key that approved or rejected the request, or that cancelled its payment. Absent until then.",
  ),
};
export const approvalJson = defineRecord<Approval>("Approval", approvalFields);
export const approvalEventJson = out.named("ApprovalEvent", {
  cursor: described(text, about.eventCursor),
  ...approvalFields,
});

export const auditEntryJson = defineRecord<GuardEntry & { position: number }>("AuditEntry", {
  position: described(integer, "The entry's zero-based index in the log."),
  at: time,
  by: described(
    text,
    "The id of the acting API key: `operator` for the key that is set at startup, and `anybody` if the service has no keys.",
  ),
  action: described(
    out.plain(z.enum(ACTIONS)),
    "The kind of entry. `called`: a method that needs more than the `read` scope. `payout_allowed`: a payment that counts toward the key's limits unless it fails. `payout_void`: an allowed payment that got no transaction. `outflow_found`: spending that the ledger shows, but the store has no record of. The others name a rejection, a cancellation request, or a change to an approval, a key or a webhook.",
  ),
  method: described(optional(text), "The API method or route that was called, if the action has one."),
  refusal: described(optional(text), "The error code, if the action was rejected."),
  payout: described(optional(payout), "The payment that the entry concerns, if there is one."),
  approval: described(
    optional(integer),
    "The id of the approval that was requested, decided, used or restored, if there is one.",
  ),
  event: described(optional(integer), "The entry's cursor in the approvals feed, if it appears there."),
  subject: described(
    optional(text),
    "The id of the API key or webhook that was changed, or the idempotency key of a payment whose rebuild needs approval.",
  ),
});

export const webhookJson = defineRecord<Webhook>("Webhook", {
  id: described(text, about.webhookId),
  url: described(text, about.webhookUrl),
  topic: described(out.plain(z.enum(TOPICS)), about.topic),
  allowPrivate: described(out.bool, about.allowPrivate),
  redirects: described(integer, about.redirects),
  createdAt: time,
});

export const progressJson = defineRecord<Progress>("WebhookProgress", {
  cursor: described(
    optional(text),
    "The position after which delivery continues. Absent at the start of the feed.",
  ),
  deliveredAt: described(
    optional(time),
    "The time of the last successful delivery, in milliseconds since the Unix epoch. Absent before the first.",
  ),
  failures: described(integer, "The number of consecutive failed attempts."),
  failingSince: described(
    optional(time),
    "The time of the first of the consecutive failures, in milliseconds since the Unix epoch. Absent if there are none.",
  ),
  nextAttemptAt: described(
    optional(time),
    "The time of the next retry, in milliseconds since the Unix epoch. Absent if there are no failures.",
  ),
  lastFailure: described(
    optional(text),
    "The cause of the latest of the consecutive failures. Absent if there are none.",
  ),
  isStopped: described(
    out.bool,
    "Whether delivery has stopped after repeated failures. `POST /webhooks/resume` restarts it.",
  ),
});
