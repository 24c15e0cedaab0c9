import { HoldButton, LinkButton, list, Notice, Page, Switch } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { clearLocalStorage } from "../../browser/local-storage.ts";
import { useTask } from "../../errors/use-task.ts";
import { verifyPath } from "../../navigation/account-paths.ts";
import { useSession } from "../../session/index.ts";
import { reloadPage } from "../../session/reload-guard.ts";
import { messages } from "./messages.ts";

/** Deletes all wallet data from this browser, after the user acknowledges any funds that could be lost. */
export function ErasePage() {
  const { vault, accounts } = useSession();
  const [isAcknowledged, setAcknowledged] = useState(false);
  const { isBusy, run, error } = useTask();
  const unverified = accounts.value.filter(({ provenAt }) => provenAt === undefined);
  const names = list(unverified.map(({ name }) => name));
  const erase = async () => {
    await vault.erase();
    // If this wallet existed only in memory, the stored data belongs to the wallet that has replaced it.
    if (!(await vault.exists())) clearLocalStorage();
    await reloadPage({ hash: "" });
  };
  return (
    <Page title={messages.erase} back="/settings/accounts">
      <p>{messages.eraseText}</p>
      {unverified.length > 0 && (
        <>
          <Notice
            tone="failed"
            title={messages.eraseWarningTitle}
            action={<LinkButton to={verifyPath(unverified[0]!.id)}>{messages.verifyPhrase}</LinkButton>}
          >
            {messages.eraseWarning(names)}
          </Notice>
          <Switch checked={isAcknowledged} onChange={setAcknowledged}>
            {messages.eraseAcknowledge(names)}
          </Switch>
        </>
      )}
      {error !== undefined && <Notice tone="failed" title={error} />}
      <div class="settings-narrow">
        <HoldButton
          kind="danger"
          busy={isBusy}
          disabled={unverified.length > 0 && !isAcknowledged}
          onConfirm={() => void run(erase)}
        >
          {messages.holdToErase}
        </HoldButton>
      </div>
    </Page>
  );
}
