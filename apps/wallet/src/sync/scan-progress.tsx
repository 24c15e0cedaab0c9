import { Button, number } from "@mobilecoin-ts/ui";
import { type SyncStatus, useAccount } from "../session/index.ts";
import { messages } from "./messages.ts";
import "./scan-progress.css";

export interface ScanProgressProps {
  readonly syncStatus: SyncStatus & { readonly state: "reading" | "stopped" };
}

/** Shows the progress of a ledger scan, with controls to pause and resume it. */
export function ScanProgress({ syncStatus: { state, blocks, of } }: ScanProgressProps) {
  const { refresh, pauseScan } = useAccount();
  const text = messages.scanProgress(number(blocks), number(of));
  return (
    <div class="scan-progress">
      <p class="scan-progress-line">
        {text}
        {state === "reading" ? (
          <Button kind="quiet" onClick={pauseScan}>
            {messages.pauseScan}
          </Button>
        ) : (
          <Button kind="quiet" onClick={() => void refresh()}>
            {messages.resumeScan}
          </Button>
        )}
      </p>
      <progress class="scan-progress-bar" value={Number(blocks)} max={Number(of)} aria-label={text} />
      <p class="quiet small">{messages.scanExplanation}</p>
    </div>
  );
}
