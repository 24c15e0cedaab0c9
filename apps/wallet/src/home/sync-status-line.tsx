import { Button, Icon, number, relativeTime } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { listUnsynced } from "../payments/recent-payments.ts";
import type { AccountView } from "../session/index.ts";
import { statusOf } from "../session/payments/status.ts";
import { isClockSuspect } from "../session/wrong-clock.ts";
import { ClockNotice } from "../sync/clock-notice.tsx";
import { ScanProgress } from "../sync/scan-progress.tsx";
import { BalanceNote } from "./balance-note.tsx";
import { messages } from "./messages.ts";
import "./sync-status-line.css";

/** A sync more recent than this is described as "just now". */
const JUST_NOW_MS = 60_000;
const CLOCK_INTERVAL_MS = 15_000;

export interface SyncStatusLineProps {
  readonly view: AccountView;
  readonly onRefresh: () => void;
}

/** Shows how current the balance above it is. The block number is one tap away. */
export function SyncStatusLine({ view, onRefresh }: SyncStatusLineProps) {
  const { syncStatus, blockIndex } = view;
  // A stalled sync does not change the view, so "just now" needs a clock to expire.
  const [, setTick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTick(Date.now()), CLOCK_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  if (blockIndex === undefined) return null;
  return (
    <div>
      {syncStatus.state === "offline" && !isClockSuspect(syncStatus) && (
        <Warning text={messages.offline}>
          <Button kind="quiet" onClick={onRefresh}>
            {messages.tryAgain}
          </Button>
        </Warning>
      )}
      {syncStatus.state === "lagging" && <Warning text={messages.delayed} />}
      <BalanceNote summary={summaryOf(view)}>
        <p>{messages.asOfBlock(number(blockIndex))}</p>
        {syncStatus.state === "lagging" && <p>{messages.delayedExplanation(number(syncStatus.behind))}</p>}
      </BalanceNote>
      {isClockSuspect(syncStatus) && <ClockNotice onRetry={onRefresh} />}
      {(syncStatus.state === "reading" || syncStatus.state === "stopped") && (
        <ScanProgress syncStatus={syncStatus} />
      )}
    </div>
  );
}

function summaryOf(view: AccountView): string {
  const { syncStatus, asOf, outbox } = view;
  const { state } = syncStatus;
  if (state === "loading" || state === "reading") return messages.updating;
  if (state === "lagging" || state === "stopped" || asOf === undefined) return messages.notUpdated;

  // A sync with a stalled Fog succeeds, but the balance is not current until it reflects the wallet's own payments.
  const statuses = outbox.map((payment) => statusOf(payment, undefined, syncStatus, Date.now()));
  if (statuses.includes("delayed")) return messages.notUpdated;
  if (statuses.includes("pending") || statuses.includes("canceling") || listUnsynced(view).length > 0)
    return messages.updating;

  if (Date.now() - asOf.getTime() < JUST_NOW_MS) return messages.updatedJustNow;
  return messages.updated(relativeTime(asOf));
}

function Warning({ text, children }: { readonly text: string; readonly children?: ComponentChildren }) {
  return (
    <p class="sync-warning" role="status">
      <Icon name="clock" size={16} />
      {text}
      {children}
    </p>
  );
}
