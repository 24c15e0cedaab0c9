import { Notice } from "@mobilecoin-ts/ui";
import type { FailureReason } from "../errors/transfers/failure.ts";
import { useAccount } from "../session/index.ts";
import { isChainChanged } from "../session/resync.ts";
import { isClockSuspect } from "../session/wrong-clock.ts";
import { ClockNotice } from "../sync/clock-notice.tsx";
import { ResyncNotice } from "../sync/resync-notice.tsx";
import { messages } from "./messages.ts";

/** Warns if the network is unreachable or ahead of the displayed state. */
export function SyncNotice({
  failure,
}: {
  /** The failure that the page already reports. The notice does not repeat it. */
  readonly failure?: FailureReason | undefined;
}) {
  const { syncStatus } = useAccount().view.value;
  if (isChainChanged(syncStatus)) return <ResyncNotice />;
  if (isClockSuspect(syncStatus)) return failure === "wrongClock" ? null : <ClockNotice />;
  if (syncStatus.state === "offline") {
    if (failure === "unreachable" || failure === "outage") return null;
    return (
      <Notice tone="lagging" title={messages.offline}>
        {messages.offlineAdvice}
      </Notice>
    );
  }
  if (syncStatus.state !== "lagging") return null;
  return (
    <Notice tone="lagging" title={messages.lagging}>
      {messages.laggingAdvice}
    </Notice>
  );
}
