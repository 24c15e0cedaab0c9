import { Button, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { backupName, saveFile } from "./save-file.ts";
import { StartPage } from "./start-page.tsx";
import { useTask } from "./use-task.ts";
import { words } from "./words.ts";

export interface ForgottenProps {
  /** Exports the locked vault as a file. */
  readonly backup: () => Promise<Uint8Array>;
  readonly onRestore: () => void;
  readonly onBack: () => void;
}

/** Explains the options for a user who has forgotten the password. */
export function Forgotten({ backup, onRestore, onBack }: ForgottenProps) {
  const [isSaved, setSaved] = useState(false);
  const { isBusy, run, error } = useTask();
  const save = async () => {
    saveFile(backupName(), await backup());
    setSaved(true);
  };
  return (
    <StartPage title={words.forgotten} onBack={onBack}>
      <p>{words.forgottenText}</p>
      <p class="quiet">{words.forgottenLoss}</p>
      {error !== undefined && <Notice tone="failed" title={error} />}
      <div class="start-form">
        <Button icon={isSaved ? "check" : "download"} full busy={isBusy} onClick={() => void run(save)}>
          {isSaved ? words.saved : words.saveLocked}
        </Button>
        <Button kind="main" full onClick={onRestore}>
          {words.restoreInstead}
        </Button>
      </div>
    </StartPage>
  );
}
