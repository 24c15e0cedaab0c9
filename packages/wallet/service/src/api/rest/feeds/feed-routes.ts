import type { IncomingMessage } from "node:http";
import { RESPONSE_SENT, sendJson } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import { depositFields, depositJson, withdrawalJson } from "../../shared/feed-items.ts";
import * as about from "../../shared/values/descriptions.ts";
import { described, listOf, nullable, object, serialized, text } from "../../shared/values/results.ts";
import { pageLimit, readQuery, requireKnown } from "../parameters.ts";
import { approvalEventJson } from "../record-json.ts";
import { defineRoute, type Route, type RouteContext } from "../route.ts";
import { sendEvents } from "./event-stream.ts";
import type { FeedSource, Follower } from "./feed-source.ts";
import { startingCursor } from "./starting-cursor.ts";

const pageQuery = z.object({
  after: z
    .string()
    .optional()
    .describe(
      "The `cursor` of the last event that you have processed. By default, the feed starts at its first event.",
    ),
  limit: pageLimit.describe(about.pageLimit),
});
export const feedQuery = pageQuery.extend({
  redeliver: z
    .stringbool()
    .default(false)
    .describe(
      "`true` starts at the first event if `after` cannot be resumed, for example after a restore. Events keep their ids. It has no effect on a valid cursor, or while the service is catching up. It does not wait for an account that is scanning old blocks, whose events are appended later, unless that is an import or a rescan and no other account is current. Default: `false`.",
    ),
});

const cursor = described(
  nullable(text),
  "The `after` value for the next request. It is null if the page is empty and started at the beginning.",
);
const REASONS = { unknownSpends: "unknown_spends", ambiguous: "ambiguous" } as const;
const reason = described(
  serialized(z.enum(REASONS), (name: keyof typeof REASONS) => REASONS[name]),
  "`unknown_spends`: the account may have spent outputs whose key images are unknown. `ambiguous`: the account spent funds in the same block, and the ledger does not show which output is the change.",
);

export const FEED_ROUTES = [
  defineFeed({
    path: "/deposits",
    operationId: "listDeposits",
    tag: "Deposits",
    summary: "Lists the deposits of all accounts and tokens after a cursor.",
    description:
      "Deposits are listed in ledger order, as soon as their block is scanned. Those that the service finds late, such as the deposits to an address that you assign afterwards, are appended. The feed never retracts a deposit.",
    scope: "read",
    member: "deposits",
    feed: { topic: "deposits", event: depositJson.schema, summary: "Reports a deposit." },
  }),
  defineRoute({
    method: "GET",
    path: "/deposits/uncertain",
    operationId: "listUncertainDeposits",
    tag: "Deposits",
    summary: "Lists the outputs that may be either deposits or change.",
    description:
      "These outputs are in neither the deposit feed nor its webhooks. They are listed in ledger order. An output leaves the list once the service can classify it, so read the list from its start each time.",
    scope: "read",
    request: pageQuery,
    response: object({
      deposits: described(
        listOf(object({ ...depositFields, reason })),
        "The outputs that may be change, so they must not be credited automatically. Their cursors are valid only for this route.",
      ),
      cursor,
    }),
    async handle({ after, limit }, { engine }) {
      const deposits = await engine.reads.uncertainDeposits(after, limit);
      return { deposits, cursor: deposits.at(-1)?.cursor ?? after };
    },
  }),
  defineFeed({
    path: "/withdrawals",
    operationId: "listWithdrawalEvents",
    tag: "Withdrawals",
    summary: "Lists the outcomes of withdrawals after a cursor.",
    description:
      "The feed reports each withdrawal that has succeeded or failed, whichever API sent it. Automatic merges, splits, gift claims and cancellation transactions have no events. Neither has a request that was rejected before it had a transaction, or a payment that ended before the service had this feed, unless its log is rebuilt.\n\n" +
      "Each failed attempt has its own `id`, and leaves the feed after a retry or the removal of its account. A failure is withheld while a restore puts it in doubt, or while its account is scanning old blocks. It may then be listed twice, and it does not delay other events.\n\n" +
      "A withdrawal that a restored backup lacks gets its event when you repeat its request, with the same `id` if it succeeded. Over Fog, an account that lacks addresses can report `key_reused` for a cancelled withdrawal, until you assign them and repeat the request.",
    scope: "read",
    member: "withdrawals",
    feed: {
      topic: "withdrawals",
      event: withdrawalJson,
      summary: "Reports a withdrawal's success or failure.",
    },
  }),
  defineFeed({
    path: "/approvals",
    operationId: "listApprovalEvents",
    tag: "Approvals",
    summary: "Lists the recent approval requests and their changes after a cursor.",
    description:
      "The feed retains events for two days. Ids and cursors are random, so they are not in numerical order, and an id from before a restore never approves another payment. If a restored backup lacks a cursor's event, the feed starts again at its oldest event. Detect duplicates by the event's `cursor`.",
    scope: "read",
    member: "approvals",
    feed: { topic: "approvals", event: approvalEventJson.schema, summary: "Reports an approval's status." },
  }),
];

type FeedDeclaration = Required<Pick<Route, "path" | "operationId" | "tag" | "summary" | "scope" | "feed">> &
  Pick<Route, "narrowScope" | "description">;

/**
 * Declares a feed, which has three transports at one path: JSON pages that list the events in `member`, server-sent
 * events and WebSocket. All three resume after the cursor in `after`, or start with the first event if there is none.
 */
export function defineFeed({ member, ...route }: FeedDeclaration & { readonly member: string }): Route {
  return defineRoute<typeof feedQuery, never>({
    ...route,
    method: "GET",
    errors: { UnknownCursor: "The feed cannot resume from `after`." },
    request: feedQuery,
    // The source serializes each event, so that all transports deliver the same JSON.
    response: {
      schema: z.object({
        [member]: z
          .array(route.feed.event)
          .describe("The events that follow `after`, in the order of the feed."),
        cursor: cursor.schema,
      }),
      write: (page) => page,
    },
    alternativeType: "text/event-stream",
    async handle(query, context) {
      const { incoming, outgoing } = context.http.env;
      const source = context.sources[route.feed.topic];
      if (incoming.headers.accept?.includes("text/event-stream")) {
        await sendEvents(outgoing, await createFollower(source, query, incoming, context));
        return RESPONSE_SENT;
      }
      const after = await startingCursor(source, query.after, query.redeliver);
      const items = await source.read(after, query.limit);
      const events = items.map(({ json }) => json).join();
      const end = JSON.stringify(items.at(-1)?.cursor ?? after ?? null);
      return sendJson(context.http, 200, `{"${member}":[${events}],"cursor":${end}}\n`);
    },
  });
}

/** Creates the `Follower` for a streaming request. @throws WalletServiceError `InvalidArgument`, `UnknownCursor` */
export async function createFollower(
  source: FeedSource,
  query: z.output<typeof feedQuery>,
  request: IncomingMessage,
  { guard, call, closing }: Omit<RouteContext, "http">,
): Promise<Follower> {
  if (readQuery(request).has("limit"))
    requireKnown(`${call.method} as a stream`, ["after", "redeliver"], ["limit"]);
  // A reconnecting EventSource requests its original URL, and reports the last event that it received in this header.
  const lastEventId = request.headers["last-event-id"];
  const start = typeof lastEventId === "string" && lastEventId !== "" ? lastEventId : query.after;
  // Validate the cursor before the stream starts, while it is still possible to send an error response.
  const after = await startingCursor(source, start, query.redeliver);
  return { source, after, signal: closing, isAllowed: () => guard.isStillAllowed(call) };
}
