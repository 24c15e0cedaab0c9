import { readParams, splitDepositQuery } from "./arguments.ts";
import { readArgument } from "./check-fields.ts";
import type { DepositQuery, Feed, FeedEvents, FeedPosition } from "./client-types.ts";
import { pageByCursor, type ReadPage } from "./paging.ts";
import { isTransient, POLL_OPTIONS, type PollOptions, waitToPoll } from "./polling.ts";
import type { RequestOptions, Transport } from "./transport.ts";

/** Checks a query, and returns the function that reads a page of the feed. */
type OpenFeed<Event> = (
  api: Transport,
  query: DepositQuery,
  defaults: FeedPosition,
  call?: RequestOptions,
) => ReadPage<Event>;

const FEEDS: { readonly [Name in Feed]: OpenFeed<FeedEvents[Name]> } = {
  deposits(api, query, defaults, call) {
    const [position, matches] = splitDepositQuery(query);
    return async (page) => {
      const body = await api.route("GET /deposits", toParams(position, defaults, page), "deposits", call);
      // The page's own cursor also advances past the deposits that do not match.
      return [body.deposits.filter(matches), body.cursor];
    };
  },
  withdrawals(api, query, defaults, call) {
    const position = readParams("withdrawals.events", query);
    return async (page) => {
      const body = await api.route(
        "GET /withdrawals",
        toParams(position, defaults, page),
        "withdrawals",
        call,
      );
      return [body.withdrawals, body.cursor];
    };
  },
  invoices(api, query, defaults, call) {
    const position = readParams("invoices.events", query);
    return async (page) => {
      const body = await api.route(
        "GET /invoices/events",
        toParams(position, defaults, page),
        "invoice_events",
        call,
      );
      return [body.invoice_events, body.cursor];
    };
  },
};

/** Yields a feed's events up to its current end. */
export async function* listFeed<Name extends Feed>(
  api: Transport,
  feed: Name,
  query: DepositQuery = {},
  options?: RequestOptions,
): AsyncGenerator<FeedEvents[Name]> {
  yield* pageByCursor(query, FEEDS[feed](api, query, { redeliver: false }, options), options);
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
  const options = readArgument(pollOptions, "the options of follow", POLL_OPTIONS);
  const read = FEEDS[feed](api, query, { redeliver: true }, { signal: options.signal });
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

/** Returns the query for a page of a feed. */
function toParams(position: FeedPosition, defaults: FeedPosition, page: Parameters<ReadPage<unknown>>[0]) {
  return { ...page, redeliver: String(position.redeliver ?? defaults.redeliver) };
}
