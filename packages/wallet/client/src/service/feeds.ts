import type { Routes } from "./api-types.ts";
import { createDepositFilter, readParams } from "./arguments.ts";
import { type Fields, readArgument } from "./check-fields.ts";
import type { DepositQuery, Feed, FeedEvents } from "./client-types.ts";
import { pageByCursor, type ReadPage } from "./paging.ts";
import { isTransient, POLL_OPTIONS, type PollOptions, waitToPoll } from "./polling.ts";
import type { RequestOptions, Transport } from "./transport.ts";

const POSITION: Fields = { after: "string", redeliver: "boolean" };
const DEPOSIT_QUERY: Fields = { ...POSITION, account_id: "string", token_id: "integer" };

type ReadFeed<Event> = (
  api: Transport,
  params: Routes["GET /deposits"]["params"],
  call: RequestOptions | undefined,
  query: DepositQuery,
) => ReturnType<ReadPage<Event>>;

const FEEDS: { readonly [Name in Feed]: ReadFeed<FeedEvents[Name]> } = {
  async deposits(api, params, call, query) {
    const matches = createDepositFilter(query);
    const body = await api.route("GET /deposits", params, "deposits", call);
    // The page's own cursor also advances past the deposits that do not match.
    return [body.deposits.filter(matches), body.cursor];
  },
  async withdrawals(api, params, call) {
    const body = await api.route("GET /withdrawals", params, "withdrawals", call);
    return [body.withdrawals, body.cursor];
  },
  async invoices(api, params, call) {
    const body = await api.route("GET /invoices/events", params, "invoice_events", call);
    return [body.invoice_events, body.cursor];
  },
};

/** Checks a query, and returns the function that reads a page of its events. */
function openFeed<Name extends Feed>(
  api: Transport,
  feed: Name,
  given: DepositQuery,
  redelivers: boolean,
  call?: RequestOptions,
): ReadPage<FeedEvents[Name]> {
  const query = readParams(given, feed === "deposits" ? DEPOSIT_QUERY : POSITION);
  const redeliver = String(query.redeliver ?? redelivers);
  return (page) => FEEDS[feed](api, { ...page, redeliver }, call, query);
}

/** Yields a feed's events up to its current end. */
export async function* listFeed<Name extends Feed>(
  api: Transport,
  feed: Name,
  query: DepositQuery = {},
  options?: RequestOptions,
): AsyncGenerator<FeedEvents[Name]> {
  yield* pageByCursor(query, openFeed(api, feed, query, false, options), options);
}

/** Implements `ServiceClient.follow`. */
export async function* followFeed<Name extends Feed>(
  api: Transport,
  feed: Name,
  query: DepositQuery = {},
  pollOptions: PollOptions = {},
): AsyncGenerator<FeedEvents[Name]> {
  if (!Object.hasOwn(FEEDS, feed))
    throw new TypeError(`expected the feed to be one of ${Object.keys(FEEDS).join(", ")}, got ${feed}`);
  const options = readArgument(pollOptions, "the options", POLL_OPTIONS);
  const read = openFeed(api, feed, query, true, { signal: options.signal });
  const readWithRetries: typeof read = async (page) => {
    for (let round = 1; ; round++) {
      try {
        return await read(page);
      } catch (error) {
        if (!isTransient(error)) throw error;
        await waitToPoll(round, options, error);
      }
    }
  };
  for (let { after } = query; ; await waitToPoll(1, options))
    after = yield* pageByCursor({ after }, readWithRetries, options);
}
