import { allowsRedelivery } from "../../../model/feed-status.ts";
import type { FeedSource } from "./feed-source.ts";

/**
 * Returns the cursor from which a reader continues, or undefined to start at the first event. This is normally the
 * reader's own cursor. If the feed cannot resume exactly from that cursor and `redeliver` is set, the reader receives
 * all events again, with their original ids.
 *
 * @throws WalletServiceError `UnknownCursor`. With `redeliver`, this is thrown only if the cursor is malformed or the
 * service is still catching up. One account's scan does not count, unless the service has no other account to serve.
 */
export async function startingCursor(
  source: FeedSource,
  after: string | undefined,
  redeliver: boolean,
): Promise<string | undefined> {
  try {
    await source.read(after, 1);
    return after;
  } catch (error) {
    if (redeliver && allowsRedelivery(error)) return undefined;
    throw error;
  }
}
