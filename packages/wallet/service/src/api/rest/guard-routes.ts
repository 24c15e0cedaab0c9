import { z } from "zod";
import * as about from "../shared/values/descriptions.ts";
import { described, integer, listOf, object, text } from "../shared/values/results.ts";
import {
  keyChangesRequest,
  keySettingsRequest,
  toKeyChanges,
  toKeySettings,
} from "./key-settings-request.ts";
import { pageLimit, queryCount } from "./parameters.ts";
import { apiKeyJson, approvalJson, auditEntryJson } from "./record-json.ts";
import { defineRoute } from "./route.ts";

/** The routes that operators use to manage API keys and approvals and to read the audit log. */
export const GUARD_ROUTES = [
  defineRoute({
    method: "GET",
    path: "/keys",
    operationId: "listKeys",
    tag: "API keys",
    summary: "Lists all API keys, including revoked ones.",
    scope: "manage",
    request: z.object({}),
    response: object({
      keys: described(listOf(apiKeyJson), "All API keys, including revoked ones, without their secrets."),
    }),
    handle: async (_, { guard }) => ({ keys: guard.keys }),
  }),
  defineRoute({
    method: "POST",
    path: "/keys",
    operationId: "createKey",
    tag: "API keys",
    summary: "Creates an API key, and returns its secret.",
    errors: { InvalidArgument: "No key would remain that can manage API keys." },
    scope: "manage",
    needsUnrestrictedKey: true,
    request: keySettingsRequest,
    response: object({
      key: described(apiKeyJson, about.apiKey),
      secret: described(text, "The value for the `X-API-KEY` header. It cannot be retrieved later."),
    }),
    handle: (settings, { guard, key }) => guard.createKey(key, toKeySettings(settings)),
  }),
  defineRoute({
    method: "POST",
    path: "/keys/change",
    operationId: "changeKey",
    tag: "API keys",
    summary: "Changes the settings of an API key.",
    description:
      "A setting that you omit stays, and only `null` removes a limit. A setting that you pass is replaced as a whole, so list all of its scopes, tokens or addresses. Only `max_fees` keeps the tokens that you omit.",
    errors: {
      InvalidArgument: "No key would remain that can manage API keys.",
      ApiKeyNotFound: "The service has no API key with this id.",
    },
    scope: "manage",
    needsUnrestrictedKey: true,
    request: z.strictObject({
      id: z.string().describe(about.apiKeyId),
      settings: keyChangesRequest.describe("The settings to change. To remove a limit, set it to `null`."),
    }),
    response: object({ key: described(apiKeyJson, about.apiKey) }),
    handle: async ({ id, settings }, { guard, key }) => ({
      key: await guard.changeKey(key, id, toKeyChanges(settings)),
    }),
  }),
  defineRoute({
    method: "POST",
    path: "/keys/revoke",
    operationId: "revokeKey",
    tag: "API keys",
    summary: "Revokes an API key permanently.",
    description: "The key's open streams end too.",
    errors: {
      InvalidArgument: "No key would remain that can manage API keys.",
      ApiKeyNotFound: "The service has no API key with this id.",
    },
    scope: "manage",
    request: z.object({ id: z.string().describe(about.apiKeyId) }),
    // A part of the record, such as some of its scopes, may be meant to restrict the call.
    accepts: [{ markers: [["name", "scopes", "created_at"]], schemas: [apiKeyJson.schema] }],
    response: object({ key: described(apiKeyJson, about.apiKey) }),
    handle: async ({ id }, { guard, key }) => ({ key: await guard.revokeKey(key, id) }),
  }),
  defineRoute({
    method: "GET",
    path: "/approvals/pending",
    operationId: "listPendingApprovals",
    tag: "Approvals",
    summary: "Lists the payments that are waiting for approval.",
    scope: "read",
    request: z.object({}),
    response: object({
      approvals: described(listOf(approvalJson), "The requests whose `status` is `pending`."),
    }),
    handle: async (_, { guard }) => ({
      approvals: guard.log.approvals.filter(({ status }) => status === "pending"),
    }),
  }),
  defineRoute({
    method: "POST",
    path: "/approvals",
    operationId: "decideApproval",
    tag: "Approvals",
    summary: "Approves or rejects a payment that another API key requested.",
    errors: { ApprovalNotFound: "The service has no approval request with this id." },
    scope: "approve",
    request: z.strictObject({
      id: z.int().min(0).describe("The `id` of the approval request."),
      approve: z
        .boolean()
        .describe(
          "True to approve the payment, or false to reject it. An approved payment is sent when its request is repeated. Rejecting a rebuild or a pending payment stops that payment, but sends no cancellation, so an earlier transaction can still land. To finish cancelling it, call `cancel_transaction` with `final`.",
        ),
    }),
    response: object({ approval: described(approvalJson, "The request after the decision.") }),
    handle: async ({ id, approve }, { guard, key }) => ({ approval: await guard.decide(key, id, approve) }),
  }),
  defineRoute({
    method: "GET",
    path: "/audit-log",
    operationId: "listAuditEntries",
    tag: "Audit log",
    summary: "Lists the audit log's entries from a zero-based position.",
    scope: "manage",
    request: z.object({
      from: queryCount
        .default(0)
        .describe("The zero-based position of the first entry to return. Default: 0."),
      limit: pageLimit.describe(about.pageLimit),
    }),
    response: object({
      entries: described(listOf(auditEntryJson), "One page of entries, oldest first."),
      length: described(integer, "The number of entries in the whole log."),
    }),
    async handle({ from, limit }, { guard: { log } }) {
      const entries = (await log.read(from, limit)).map(({ position, value }) => ({ position, ...value }));
      return { entries, length: log.length };
    },
  }),
];
