import { Fold } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { BackupButton } from "../credentials/backup-button.tsx";
import { ShowPhrase } from "../credentials/show-phrase.tsx";
import type { Vault, VaultAccount } from "../vault/vault.ts";
import { messages } from "./messages.ts";

/** Offers the recovery phrases and the backup of an unlocked vault whose session could not be opened. */
export function RescueKeys({ vault }: { readonly vault: Vault }) {
  const [accounts, setAccounts] = useState<readonly VaultAccount[]>([]);
  // Changing this remounts the phrases, which hides them.
  const [round, setRound] = useState(0);
  const hide = () => setRound((previous) => previous + 1);
  useEffect(() => {
    // If the accounts cannot be read, only the backup is offered.
    vault.accounts().then(setAccounts, () => {});
    return vault.watch(({ type }) => type === "locked" && setAccounts([]));
  }, [vault]);
  return (
    <>
      <BackupButton vault={vault} full />
      {accounts
        .filter(({ isWatched }) => !isWatched)
        .map(({ id, name, wordCount }) => (
          <Fold key={`${id} ${round}`} title={messages.phraseOf(name)}>
            <ShowPhrase
              wordCount={wordCount}
              words={(password) => vault.words(id, password)}
              onWritten={hide}
            />
          </Fold>
        ))}
    </>
  );
}
