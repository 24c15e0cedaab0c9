import { Notice } from "@mobilecoin-ts/ui";
import { ClockNotice } from "../home/clock-notice.tsx";
import { ResyncNotice } from "../home/resync-notice.tsx";
import { useAccount } from "../session/index.ts";
import { isChainChanged } from "../session/resync.ts";
import { isClockSuspect } from "../session/wrong-clock.ts";
import { messages } from "./messages.ts";

/** Warns if incoming payments may not be visible yet. */
export function SyncNotice() {
  const { syncStatus } = useAccount().view.value;
  if (isClockSuspect(syncStatus)) return <ClockNotice />;
  if (isChainChanged(syncStatus)) return <ResyncNotice />;
  if (syncStatus.state === "offline") {
    return (
      <Notice tone="lagging" title={messages.offline}>
        {messages.offlineAdvice}
      </Notice>
    );
  }
  return syncStatus.state === "lagging" ? <Notice tone="lagging" title={messages.lagging} /> : null;
}
