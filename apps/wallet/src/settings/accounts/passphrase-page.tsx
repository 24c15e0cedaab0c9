import { LinkButton, Notice, Page } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useSession } from "../../session/index.ts";
import { NewPassphrase } from "../../start/new-passphrase.tsx";
import { AskPassphrase } from "../../start/unlock.tsx";
import { words } from "./words.ts";

export function ChangePassphrase() {
  const { vault } = useSession();
  const [old, setOld] = useState<string>();
  const [isDone, setDone] = useState(false);
  return (
    <Page title={words.passphraseChange} back="/settings/accounts">
      <div class="settings-narrow">
        {isDone ? (
          <Notice
            tone="good"
            title={words.passphraseDone}
            action={<LinkButton to="/settings/accounts">{words.toAccounts}</LinkButton>}
          />
        ) : old === undefined ? (
          <>
            <p>{words.passphraseOld}</p>
            <AskPassphrase
              action={words.goOn}
              onGiven={async (passphrase) => {
                // Report a wrong password now, before the user chooses a new one.
                await vault.confirm(passphrase);
                setOld(passphrase);
              }}
            />
          </>
        ) : (
          <NewPassphrase
            label={words.passphraseNew}
            action={words.passphraseChange}
            onChosen={async (next) => {
              await vault.changePassphrase(old, next);
              setDone(true);
            }}
          />
        )}
      </div>
    </Page>
  );
}
