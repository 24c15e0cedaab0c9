import type { WalletEngine } from "../../../model/engine.ts";
import { depositJson } from "../../shared/feed-items.ts";
import type { FeedSource } from "./feed-source.ts";

/** The maximum number of deposits that one message to full-service's webhook covers. */
const MAX_DEPOSITS_PER_MESSAGE = 1000;

/** Returns the feed of an engine's deposits. */
export function depositSource(engine: WalletEngine): FeedSource {
  return {
    name: "deposit",
    read: async (after, limit) =>
      (await engine.reads.deposits(after, limit)).map((deposit) => ({
        // The public key would be the same over Fog, but receivers have stored these ids, so they must not change.
        id: `deposit_${deposit.txoId}`,
        cursor: deposit.cursor,
        json: JSON.stringify(depositJson.write(deposit)),
      })),
    last: () => engine.lastDepositCursor,
    next: (after, signal) => engine.nextDeposit(after, signal),
  };
}

/**
 * Returns the feed for full-service's webhook. Each event lists the accounts that received funds, without any details.
 */
export function accountSource(engine: WalletEngine): FeedSource {
  return {
    ...depositSource(engine),
    name: "account",
    async read(after) {
      const deposits = await engine.reads.deposits(after, MAX_DEPOSITS_PER_MESSAGE);
      const last = deposits.at(-1);
      if (last === undefined) return [];
      const accounts = [...new Set(deposits.map(({ accountId }) => accountId))];
      return [{ id: `accounts_${last.txoId}`, cursor: last.cursor, json: JSON.stringify({ accounts }) }];
    },
  };
}
