import { addPage, splitDepositQuery } from "./arguments.ts";
import type { DepositQuery, Feed, FeedEvents, FeedPosition } from "./client-types.ts";
import { pageByCursor, type ReadPage } from "./paging.ts";
import { isTransient, type PollOptions, waitToPoll } from "./polling.ts";
import { rejectOptions } from "./reject-options.ts";
import type { RequestOptions, Transport } from "./transport.ts";

type OpenFeed<Event> = (api: Transport, query: DepositQuery, call?: RequestOptions) => ReadPage<Event>;

const FEEDS: { readonly [Name in Feed]: OpenFeed<FeedEvents[Name]> } = {
  deposits(api, query, call) {
    const [position, matches] = splitDepositQuery(query);
    return async (page) => {
      const body = await api.route("GET /deposits", toParams(position, page), "deposits", call);
      // The page's own cursor also advances past the deposits that do not match.
      return [body.deposits.filter(matches), body.cursor];
    };
  },
  withdrawals: (api, position, call) => async (page) => {
    const body = await api.route("GET /withdrawals", toParams(position, page), "withdrawals", call);
    return [body.withdrawals, body.cursor];
  },
  invoices: (api, position, call) => async (page) => {
    const body = await api.route("GET /invoices/events", toParams(position, page), "invoice_events", call);
    return [body.invoice_events, body.cursor];
  },
};

/** Yields a feed's events up to its current end. */
export async function* listFeed<Name extends Feed>(
  api: Transport,
  feed: Name,
  query: DepositQuery = {},
  options?: RequestOptions,
): AsyncGenerator<FeedEvents[Name]> {
  yield* pageByCursor(query, FEEDS[feed](api, query, options), options);
}

/** Implements `ServiceClient.follow`. */
export async function* followFeed<Name extends Feed>(
  api: Transport,
  feed: Name,
  query: DepositQuery = {},
  options: PollOptions = {},
): AsyncGenerator<FeedEvents[Name]> {
  if (!Object.hasOwn(FEEDS, feed))
    throw new TypeError(`expected the feed to be one of ${Object.keys(FEEDS).join(", ")}, got ${feed}`);
  rejectOptions(query, /^(signal|onRetry|pollInterval)$/, "pass it in the third argument");
  const read = FEEDS[feed](api, addPage(query, { redeliver: query.redeliver ?? true }), options);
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

/** Returns the query for a page of a feed. It includes unknown options, so that the service can reject restrictions. */
function toParams(position: FeedPosition, page: Parameters<ReadPage<unknown>>[0]) {
  const { after: _start, redeliver = false, ...others } = addPage(position, {});
  return { ...others, ...page, redeliver: String(redeliver) };
}
