import { Button, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { backupName, saveFile } from "../browser/save-file.ts";
import { useTask } from "../errors/use-task.ts";
import type { Vault } from "../vault/vault.ts";
import { messages } from "./messages.ts";

export interface BackupButtonProps {
  readonly vault: Pick<Vault, "backup">;
  readonly full?: boolean;
}

/** Renders a button that downloads the encrypted vault. */
export function BackupButton({ vault, full }: BackupButtonProps) {
  const [isSaved, setSaved] = useState(false);
  const { isBusy, run, error } = useTask();
  const save = async () => {
    saveFile(backupName(), await vault.backup());
    setSaved(true);
  };
  return (
    <>
      <Button icon={isSaved ? "check" : "download"} full={full} busy={isBusy} onClick={() => void run(save)}>
        {isSaved ? messages.backupDownloaded : messages.downloadBackup}
      </Button>
      {error !== undefined && <Notice tone="failed" title={error} />}
    </>
  );
}
