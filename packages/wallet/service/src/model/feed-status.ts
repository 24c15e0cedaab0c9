/**
 * A cursor that cannot be resumed may become valid when the service finds the events that it covers. Its reader therefore waits
 * while the service is catching up. A scan can take hours, so a reader that accepts a redelivery need not wait for one.
 */
import { WalletServiceError } from "./error.ts";
import type { SyncStatus } from "./sync.ts";

export type FeedStatus = Pick<SyncStatus, "hasCompleteFeeds" | "scanningAccountIds">;

/** Returns a retryable `UnknownCursor` error if waiting can still make a cursor valid, and otherwise undefined. */
export function findReasonToWait({
  hasCompleteFeeds = false,
  scanningAccountIds: [accountId] = [],
}: FeedStatus): WalletServiceError | undefined {
  if (hasCompleteFeeds && accountId === undefined) return undefined;
  const reason =
    accountId === undefined
      ? "the service is still catching up with the ledger"
      : `account ${accountId} is still scanning old blocks`;
  const alternative = hasCompleteFeeds
    ? ", or pass `redeliver=true` to receive all events again under the same ids, and skip those that you have already processed"
    : "";
  return new WalletServiceError(
    "UnknownCursor",
    `cannot resume from this cursor yet, because ${reason}: retry with the same cursor${alternative}`,
    {
      retryable: true,
      data: {
        recovery: "wait",
        ...(hasCompleteFeeds && { alternative: "redeliver" }),
        ...(accountId && { accountId }),
      },
    },
  );
}

/** Returns whether an error rejects a cursor whose reader may restart at the first event. */
export function allowsRedelivery(error: unknown): boolean {
  if (!(error instanceof WalletServiceError)) return false;
  return error.data.recovery === "redeliver" || error.data.alternative === "redeliver";
}
