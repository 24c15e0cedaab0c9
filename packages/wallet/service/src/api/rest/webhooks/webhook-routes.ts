import { z } from "zod";
import { bool, integer, listOf, nullable, object, text } from "../../shared/values/results.ts";
import { progressJson, webhookJson } from "../record-json.ts";
import { defineRoute } from "../route.ts";
import { MAX_REDIRECTS, TOPICS } from "./webhook.ts";

const DAY_SECONDS = 86_400;

const webhookId = z.object({ id: z.string() });

const WHOLE_WEBHOOK = { markers: [["id", "url", "topic", "created_at"]], schemas: [webhookJson.schema] };

/** The routes that operators use to manage webhooks. */
export const WEBHOOK_ROUTES = [
  defineRoute({
    method: "GET",
    path: "/webhooks",
    operationId: "listWebhooks",
    summary: "Lists the webhooks with their delivery progress.",
    scope: "manage",
    spends: false,
    request: z.object({}),
    response: object({ webhooks: listOf(object({ webhook: webhookJson, progress: progressJson })) }),
    handle: async (_, { webhooks }) => ({ webhooks: webhooks.all }),
  }),
  defineRoute({
    method: "POST",
    path: "/webhooks",
    operationId: "createWebhook",
    summary: "Adds a webhook, and returns its secret.",
    scope: "manage",
    spends: false,
    request: z.object({
      url: z.string().min(1).max(2_000),
      topic: z.enum(TOPICS),
      allow_private: z.boolean().default(false),
      redirects: z.uint32().default(0),
      after: z.string().nullish(),
      redeliver: z.boolean().nullish(),
    }),
    accepts: [WHOLE_WEBHOOK],
    response: object({ webhook: webhookJson, secret: text }),
    async handle(body, { webhooks, guard, key }) {
      const added = await webhooks.add({
        url: body.url,
        topic: body.topic,
        allowPrivate: body.allow_private,
        redirects: Math.min(body.redirects, MAX_REDIRECTS),
        after: body.after ?? undefined,
        redeliver: body.redeliver ?? undefined,
      });
      await guard.log.add({ by: key.id, action: "webhook_added", subject: added.webhook.id });
      return added;
    },
  }),
  defineRoute({
    method: "POST",
    path: "/webhooks/remove",
    operationId: "removeWebhook",
    summary: "Removes a webhook, and reports the events that it has not delivered.",
    scope: "manage",
    spends: false,
    request: webhookId,
    accepts: [WHOLE_WEBHOOK],
    response: object({ undelivered: object({ count: nullable(integer), hasMore: bool, after: text }) }),
    async handle({ id }, { webhooks, guard, key }) {
      const undelivered = await webhooks.readBacklog(id);
      await webhooks.remove(id);
      await guard.log.add({ by: key.id, action: "webhook_removed", subject: id });
      return { undelivered };
    },
  }),
  defineRoute({
    method: "POST",
    path: "/webhooks/rotate",
    operationId: "rotateWebhookSecret",
    summary: "Replaces a webhook's secret, and returns the new one. Both sign messages during the overlap.",
    scope: "manage",
    spends: false,
    request: z.strictObject({
      id: z.string(),
      overlap_seconds: z
        .uint32()
        .max(30 * DAY_SECONDS)
        .default(DAY_SECONDS),
    }),
    response: object({ secret: text }),
    async handle({ id, overlap_seconds }, { webhooks, guard, key, call }) {
      const secret = await webhooks.rotate(id, 1000 * overlap_seconds);
      // Earlier releases cannot open an audit log that has a new action.
      await guard.log.add({ by: key.id, action: "called", method: call.method, subject: id });
      return { secret };
    },
  }),
  defineRoute({
    method: "POST",
    path: "/webhooks/resume",
    operationId: "resumeWebhook",
    summary: "Retries delivery to a webhook immediately, even if it has stopped.",
    scope: "manage",
    spends: false,
    request: webhookId,
    accepts: [WHOLE_WEBHOOK],
    response: object({}),
    async handle({ id }, { webhooks, guard, key }) {
      await webhooks.resume(id);
      await guard.log.add({ by: key.id, action: "webhook_resumed", subject: id });
      return {};
    },
  }),
];
