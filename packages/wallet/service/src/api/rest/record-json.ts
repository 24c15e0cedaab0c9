/** The JSON forms of API keys, approvals, audit log entries and webhooks. Members without a value are omitted. */
import { z } from "zod";
import { type ApiKey, SCOPES } from "../../guard/api-key.ts";
import { type Approval, STATUSES } from "../../guard/approval.ts";
import { ACTIONS, type GuardEntry } from "../../guard/guard-entry.ts";
import type { Payout } from "../../guard/payout.ts";
import { amount } from "../shared/values/amount-json.ts";
import * as out from "../shared/values/results.ts";
import { type Progress, TOPICS, type Webhook } from "./webhooks/webhook.ts";

const { text, integer, omitIfUndefined: optional } = out;
const time = out.plain(z.int().describe("Milliseconds since the Unix epoch."));

/** Returns a serializer that must list every member of `T`, so that a new member cannot be forgotten. */
function defineRecord<T>(title: string, fields: { [Name in keyof T]-?: out.Result<T[Name]> }): out.Result<T> {
  // The casts are safe because each member has a serializer of its type.
  return out.named(title, fields as out.Results) as out.Result<T>;
}

export const apiKeyJson = defineRecord<ApiKey>("ApiKey", {
  id: text,
  name: text,
  scopes: out.listOf(out.plain(z.enum(SCOPES))),
  callsPerMinute: optional(integer),
  dailyLimits: optional(out.mapOf(out.decimal)),
  approvalAbove: optional(out.mapOf(out.decimal)),
  allowedAddresses: optional(out.listOf(text)),
  maxFees: optional(out.mapOf(out.decimal)),
  createdAt: time,
  revokedAt: optional(time),
});

const payout = defineRecord<Payout>("Payout", {
  accountId: text,
  idempotencyKey: optional(text),
  payees: out.listOf(out.object({ address: text, amount })),
  fee: optional(amount),
  redemptionMemo: optional(text),
  cancels: optional(text),
});

const approvalFields = {
  id: integer,
  by: text,
  payout,
  askedAt: time,
  expiresAt: time,
  status: out.plain(z.enum(STATUSES)),
  decidedBy: optional(text),
};
export const approvalJson = defineRecord<Approval>("Approval", approvalFields);
export const approvalEventJson = out.named("ApprovalEvent", { cursor: text, ...approvalFields });

export const auditEntryJson = defineRecord<GuardEntry & { position: number }>("AuditEntry", {
  position: integer,
  at: time,
  by: text,
  action: out.plain(z.enum(ACTIONS)),
  method: optional(text),
  refusal: optional(text),
  payout: optional(payout),
  approval: optional(integer),
  event: optional(integer),
  subject: optional(text),
});

export const webhookJson = defineRecord<Webhook>("Webhook", {
  id: text,
  url: text,
  topic: out.plain(z.enum(TOPICS)),
  allowPrivate: out.bool,
  redirects: integer,
  createdAt: time,
});

export const progressJson = defineRecord<Progress>("WebhookProgress", {
  cursor: optional(text),
  deliveredAt: optional(time),
  failures: integer,
  failingSince: optional(time),
  nextAttemptAt: optional(time),
  lastFailure: optional(text),
  isStopped: out.bool,
});
