import { z } from "zod";
import * as about from "../../shared/values/descriptions.ts";
import { bool, described, integer, listOf, nullable, object, text } from "../../shared/values/results.ts";
import { progressJson, webhookJson } from "../record-json.ts";
import { defineRoute } from "../route.ts";
import { customHeaders } from "./custom-headers.ts";
import { MAX_REDIRECTS, TOPICS } from "./webhook.ts";

const DAY_SECONDS = 86_400;

const webhookId = z.object({ id: z.string().describe(about.webhookId) });

const WHOLE_WEBHOOK = { markers: [["id", "url", "topic", "created_at"]], schemas: [webhookJson.schema] };

/** The routes that operators use to manage webhooks. */
export const WEBHOOK_ROUTES = [
  defineRoute({
    method: "GET",
    path: "/webhooks",
    operationId: "listWebhooks",
    tag: "Webhooks",
    summary: "Lists the webhooks with their delivery progress.",
    scope: "manage",
    request: z.object({}),
    response: object({
      webhooks: described(
        listOf(
          object({
            webhook: described(webhookJson, about.webhook),
            progress: described(progressJson, "The position and the failures of its deliveries."),
          }),
        ),
        "All webhooks, including stopped ones.",
      ),
    }),
    handle: async (_, { webhooks }) => ({ webhooks: webhooks.all }),
  }),
  defineRoute({
    method: "POST",
    path: "/webhooks",
    operationId: "createWebhook",
    tag: "Webhooks",
    summary: "Adds a webhook, and returns its secret.",
    description:
      "A webhook's URL and headers cannot be changed. Remove the webhook instead, and add a replacement with the returned `after` and all of its headers.",
    errors: {
      InvalidArgument:
        "The URL or a header is not acceptable, for example because the receiver is private and `allow_private` is not set.",
      UnknownCursor: "The feed cannot resume from `after`, and `redeliver` is not set.",
    },
    scope: "manage",
    request: z.object({
      url: z.string().min(1).max(2_000).describe(about.webhookUrl),
      topic: z.enum(TOPICS).describe(about.topic),
      allow_private: z.boolean().default(false).describe(about.allowPrivate),
      redirects: z.uint32().default(0).describe(about.redirects),
      headers: customHeaders
        .nullish()
        .describe(
          "Up to 20 headers that the receiver requires, such as `Authorization`. They are sent only to the origin of `url`, which must use HTTPS unless `allow_private` is set. They are stored encrypted, are part of backups, and appear in no response, error, log or audit entry. They can have 8,000 characters of printable ASCII in total. Headers that the service controls, such as `Host`, `Content-*` and `Webhook-*`, are rejected.",
        ),
      after: z
        .string()
        .nullish()
        .describe(
          "The cursor to start after, or an empty string for all events. By default, only future events are sent.",
        ),
      redeliver: z
        .boolean()
        .nullish()
        .describe("Whether to send all events again if `after` cannot be resumed. Default: false."),
    }),
    accepts: [WHOLE_WEBHOOK],
    response: object({
      webhook: described(webhookJson, about.webhook),
      secret: described(text, about.webhookSecret),
    }),
    async handle(body, { webhooks, guard, key }) {
      const added = await webhooks.add({
        url: body.url,
        topic: body.topic,
        allowPrivate: body.allow_private,
        redirects: Math.min(body.redirects, MAX_REDIRECTS),
        headers: body.headers ?? undefined,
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
    tag: "Webhooks",
    summary: "Removes a webhook, and reports the events that it has not delivered.",
    errors: { WebhookNotFound: "The service has no webhook with this id." },
    scope: "manage",
    request: webhookId,
    accepts: [WHOLE_WEBHOOK],
    response: object({
      undelivered: described(
        object({
          count: described(
            nullable(integer),
            "The number of messages, up to 1,000. It is null if the feed cannot resume from the cursor.",
          ),
          hasMore: described(bool, "Whether there are more than 1,000."),
          after: described(
            text,
            "The `after` value with which a replacement webhook skips no event. If `count` is null, also pass `redeliver`.",
          ),
        }),
        "The messages that the receiver has not acknowledged.",
      ),
    }),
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
    tag: "Webhooks",
    summary: "Replaces a webhook's secret, and returns the new one. Both sign messages during the overlap.",
    description:
      "Give the receiver the new secret before the overlap ends. A leaked secret stays dangerous until the receiver stops accepting it. A rotation skips no event. If deliveries were failing, resume the webhook to retry immediately.\n\n" +
      "Up to three old secrets can overlap, so you can rotate again if you lose the response. A rotation can shorten their overlaps, but never extends them. A restored service uses the secrets in its backup, so take a backup afterwards.",
    errors: {
      InvalidArgument: "Three old secrets are still in use.",
      WebhookNotFound: "The service has no webhook with this id.",
    },
    scope: "manage",
    request: z.strictObject({
      id: z.string().describe(about.webhookId),
      overlap_seconds: z
        .uint32()
        .max(30 * DAY_SECONDS)
        .default(DAY_SECONDS)
        .describe(
          "The time for which old secrets also sign messages. The default is one day, the maximum is 30 days, and 0 retires them immediately.",
        ),
    }),
    response: object({ secret: described(text, about.webhookSecret) }),
    async handle({ id, overlap_seconds }, { webhooks, guard, key, call }) {
      const secret = await webhooks.rotate(id, 1000 * overlap_seconds);
      // A rotation has no action of its own: see `ACTIONS`.
      await guard.log.add({ by: key.id, action: "called", method: call.method, subject: id });
      return { secret };
    },
  }),
  defineRoute({
    method: "POST",
    path: "/webhooks/resume",
    operationId: "resumeWebhook",
    tag: "Webhooks",
    summary: "Retries delivery to a webhook immediately, even if it has stopped.",
    description: "Delivery continues from where it stopped.",
    errors: { WebhookNotFound: "The service has no webhook with this id." },
    scope: "manage",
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
