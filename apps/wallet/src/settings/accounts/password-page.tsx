import { LinkButton, Notice, Page } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { NewPassword } from "../../credentials/new-password.tsx";
import { PasswordPrompt } from "../../credentials/password-prompt.tsx";
import { useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";

export function ChangePassword() {
  const { vault } = useSession();
  const [old, setOld] = useState<string>();
  const [isDone, setDone] = useState(false);
  return (
    <Page title={messages.changePassword} back="/settings/accounts">
      <div class="settings-narrow">
        {isDone ? (
          <Notice
            tone="good"
            title={messages.passwordChanged}
            action={<LinkButton to="/settings/accounts">{messages.allAccounts}</LinkButton>}
          >
            {messages.passwordChangedText}
          </Notice>
        ) : old === undefined ? (
          <>
            <p>{messages.currentPassword}</p>
            <PasswordPrompt
              action={messages.continue}
              onSubmit={async (password) => {
                // Report a wrong password now, before the user chooses a new one.
                await vault.confirm(password);
                setOld(password);
              }}
            />
          </>
        ) : (
          <NewPassword
            label={messages.newPassword}
            action={messages.changePassword}
            onSubmit={async (next) => {
              await vault.changePassword(old, next);
              setDone(true);
            }}
          />
        )}
      </div>
    </Page>
  );
}
