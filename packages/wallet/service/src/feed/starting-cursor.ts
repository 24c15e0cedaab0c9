import { WalletServiceError } from "../engine/error.ts";
import type { FeedSource } from "./feed-source.ts";

/**
 * Returns the cursor from which a reader continues: its own, or undefined to start at the first event. If its own cannot
 * be resumed exactly, `redeliver` opts in to receiving all events again under the same ids.
 *
 * @throws WalletServiceError `UnknownCursor`. With `redeliver`, only if the cursor is malformed or the service is still catching up.
 */
export function startingCursor(
  source: FeedSource,
  after: string | undefined,
  redeliver: boolean,
): string | undefined {
  try {
    source.read(after, 1);
    return after;
  } catch (error) {
    if (redeliver && error instanceof WalletServiceError && error.data.recovery === "redeliver")
      return undefined;
    throw error;
  }
}
