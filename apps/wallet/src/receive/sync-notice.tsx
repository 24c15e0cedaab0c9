import { Notice } from "@mobilecoin-ts/ui";
import { useAccount } from "../session/index.ts";
import { isChainChanged } from "../session/resync.ts";
import { isClockSuspect } from "../session/wrong-clock.ts";
import { ClockNotice } from "../sync/clock-notice.tsx";
import { ResyncNotice } from "../sync/resync-notice.tsx";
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
