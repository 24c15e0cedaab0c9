import { toast, Waiting } from "@mobilecoin-ts/ui";
import { isNewerReady } from "@mobilecoin-ts/ui/newest-version";
import { useSignalEffect } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { Start } from "../start/index.ts";
import { StorageWarning } from "../start/storage-warning.tsx";
import { messages } from "./messages.ts";
import { NetworkBadge } from "./network-badge.tsx";
import { RescueBackup } from "./rescue-backup.tsx";
import { AppStages } from "./stages.ts";
import {
  BrowserProblemPage,
  NetworkChangedPage,
  NetworkUnknownPage,
  StartupFailedPage,
} from "./startup-pages.tsx";

/** Renders the whole wallet, locked or unlocked. */
export function App() {
  const stages = useMemo(() => new AppStages(), []);
  useEffect(() => void stages.start(), [stages]);
  useSignalEffect(() => {
    if (isNewerReady.value) toast(messages.updateReady);
  });
  const network = stages.network.value;
  // The open wallet shows the storage warning inside its own layout.
  const vault = stages.current.value.kind === "open" ? undefined : stages.vault;
  return (
    <>
      {network !== undefined && <NetworkBadge network={network} />}
      {vault !== undefined && <StorageWarning vault={vault} />}
      <CurrentStage stages={stages} />
    </>
  );
}

function CurrentStage({ stages }: { readonly stages: AppStages }) {
  const stage = stages.current.value;
  switch (stage.kind) {
    case "opening":
      return (
        <main class="page">
          <Waiting shape="balance" />
        </main>
      );
    case "locked":
      return <Start vault={stage.vault} network={stage.network} onOpen={() => void stages.open()} />;
    case "open":
      return stage.wallet;
    case "blocked":
      return (
        <BrowserProblemPage problem={stage.problem}>
          {stage.problem.kind === "insecure" && <RescueBackup />}
        </BrowserProblemPage>
      );
    case "unknown":
      return <NetworkUnknownPage />;
    case "changed":
      return <NetworkChangedPage {...stage} />;
    case "failed":
      return <StartupFailedPage error={stage.error} vault={stage.vault} />;
  }
}
