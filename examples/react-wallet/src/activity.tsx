import type { UseHistoryResult } from "@mobilecoin-ts/client/react";
import { describeError, formatAmount, type HistoryEntry } from "@mobilecoin-ts/client/worker";

const LABELS = {
  received: "Received",
  sent: "Sent",
  selfTransfer: "Sent to yourself",
  burn: "Burned",
  merge: "Merged funds",
  swap: "Swapped",
  swapCancelled: "Offer canceled",
  giftFunded: "Gift created",
  giftClaimed: "Gift claimed",
  giftCancelled: "Gift canceled",
  giftReceived: "Gift received",
};

export function Activity({ history }: { history: UseHistoryResult }) {
  const { entries, hasMore, isLoadingMore, loadMore, error } = history;
  return (
    <section>
      <h2>Activity</h2>
      {entries === undefined && <p>Loading…</p>}
      {entries?.length === 0 && <p>No payments yet. Get test MOB to try the wallet.</p>}
      <ol>
        {entries?.map((entry) => (
          <li key={entry.id}>
            <span>
              <span>{describeEntry(entry)}</span>
              <small>{describeTime(entry)}</small>
            </span>
            <b translate="no">
              {entry.balanceChanges
                .map((change) => `${change.value > 0n ? "+" : ""}${formatAmount(change)}`)
                .join(", ")}
            </b>
          </li>
        ))}
      </ol>
      {error && <p role="alert">{describeError(error)}</p>}
      {hasMore && (
        <button type="button" disabled={isLoadingMore} onClick={loadMore}>
          Show more
        </button>
      )}
    </section>
  );
}

function describeEntry({ kind, amount, isIncomplete }: HistoryEntry): string {
  if (isIncomplete) return "Balance changed";
  return kind === "selfTransfer" && amount.value === 0n ? "Cancellation fee" : LABELS[kind];
}

function describeTime({ time, blockIndex }: HistoryEntry): string {
  return time === undefined ? `Block ${blockIndex}` : new Date(Number(time) * 1000).toLocaleString();
}
