import { Button, LinkButton, Notice, toast } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { BackupButton } from "../credentials/backup-button.tsx";
import { useTask } from "../errors/use-task.ts";
import { VaultError } from "../vault/error.ts";
import type { Vault } from "../vault/vault.ts";
import { messages } from "./messages.ts";
import "./start.css";

export interface StorageWarningProps {
  readonly vault: Vault;
  /** Whether a session is open, so that the recovery phrase page is available. */
  readonly hasSession?: boolean;
}

/** Warns, above any page, that the browser has deleted the vault, and offers ways to save it from memory. */
export function StorageWarning({ vault, hasSession = false }: StorageWarningProps) {
  const state = useStorageState(vault);
  const [isReplaced, setReplaced] = useState(false);
  const { isBusy, run, error } = useTask();
  if (state === "stored") return null;
  const text = messages.storageCleared;
  const save = async () => {
    try {
      await vault.saveToStorage();
      toast(text.saved);
    } catch (failure) {
      if (!(failure instanceof VaultError && failure.is("VaultExists"))) throw failure;
      setReplaced(true);
    }
  };
  return (
    <aside class="storage-warning" aria-label={text.title}>
      <Notice
        tone="failed"
        title={text.title}
        action={
          state === "locked" ? undefined : (
            <div class="button-row">
              <Button kind="main" busy={isBusy} onClick={() => void run(save)}>
                {text.save}
              </Button>
              {hasSession && <LinkButton to="/settings/phrase">{text.viewPhrase}</LinkButton>}
              {(isReplaced || error !== undefined) && <BackupButton vault={vault} />}
            </div>
          )
        }
      >
        {state === "locked" ? text.locked : (error ?? (isReplaced ? text.otherWallet : text.text))}
      </Notice>
    </aside>
  );
}

/** Returns `stored`, or else whether the vault in memory is `locked` or `unlocked`. */
function useStorageState(vault: Vault) {
  const read = () => {
    if (!vault.isStorageCleared) return "stored";
    return vault.isOpen ? "unlocked" : "locked";
  };
  const [state, setState] = useState(read);
  useEffect(() => {
    setState(read());
    return vault.watch(() => setState(read()));
  }, [vault]);
  return state;
}
