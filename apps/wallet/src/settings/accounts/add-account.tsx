import { Button, Field, go, Notice, Page, useCloseOnBack } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { EnterPhrase } from "../../credentials/enter-phrase.tsx";
import { PasswordPrompt } from "../../credentials/password-prompt.tsx";
import { PhraseInput } from "../../credentials/phrase-input.ts";
import { messages as errorMessages } from "../../errors/messages.ts";
import { useTask } from "../../errors/use-task.ts";
import { ConnectDevice } from "../../ledger-device/connect-device.tsx";
import { messages as deviceMessages } from "../../ledger-device/messages.ts";
import { phrasePath } from "../../navigation/account-paths.ts";
import { useSession } from "../../session/index.ts";
import { isNameTaken } from "../../vault/account-names.ts";
import type { AccountSource } from "../../vault/vault.ts";
import { importBackup } from "./import-backup.ts";
import { messages } from "./messages.ts";

/** Creates or restores an additional account, then selects it. */
export function AddAccount() {
  const { vault, network, accounts, refreshAccounts, chooseAccount } = useSession();
  const [name, setName] = useState("");
  const [nameError, setNameError] = useState<string>();
  const [source, setSource] = useState<"phrase" | "device">();
  const [backup, setBackup] = useState<Uint8Array>();
  // A backup has its own account names, so restoring asks for a missing name only after a phrase.
  const [unnamed, setUnnamed] = useState<AccountSource>();
  const [phrase] = useState(() => new PhraseInput(vault));
  const { isBusy, run, error } = useTask();
  const showPreviousStep = () => {
    if (unnamed === undefined && backup === undefined) setSource(undefined);
    setUnnamed(undefined);
    setBackup(undefined);
  };
  const onBack = source === undefined ? undefined : showPreviousStep;
  useCloseOnBack(onBack);
  const add = async (keys: AccountSource = {}) => {
    const added = await vault.addAccount({
      name: name.trim(),
      ...keys,
    });
    await refreshAccounts();
    await chooseAccount(added.id);
    // A new recovery phrase is useless until it is written down, so show it first.
    go(keys.words === undefined ? phrasePath(added.id) : "/", { replace: true });
  };
  const requireFreeName = (next: () => void) => {
    if (isNameTaken(name, accounts.value)) setNameError(errorMessages.errors.NameTaken);
    else next();
  };
  const requireName = (next: () => void) => {
    if (name.trim() === "") setNameError(messages.nameRequired);
    else requireFreeName(next);
  };
  const showAccounts = async () => {
    await refreshAccounts();
    go("/settings/accounts", { replace: true });
  };
  if (source === "device") {
    return (
      <Page title={deviceMessages.connect} back="/settings/accounts" onBack={onBack}>
        <div class="settings-narrow">
          <ConnectDevice vault={vault} network={network} onAccount={add} />
        </div>
      </Page>
    );
  }
  if (source === "phrase" && unnamed === undefined) {
    return (
      <Page title={messages.restoreAccount} back="/settings/accounts" onBack={onBack}>
        <div class="settings-narrow">
          {backup === undefined ? (
            <EnterPhrase
              vault={vault}
              input={phrase}
              onPhrase={async (words) => (name.trim() === "" ? setUnnamed({ words }) : add({ words }))}
              onBackup={(_, file) => setBackup(file)}
            />
          ) : (
            <>
              <p>{messages.importBackupText}</p>
              {name.trim() !== "" && <p>{messages.importBackupName(name.trim())}</p>}
              <PasswordPrompt
                action={messages.continue}
                onSubmit={(password) => importBackup(vault, backup, password, name.trim()).then(showAccounts)}
              />
            </>
          )}
        </div>
      </Page>
    );
  }
  return (
    <Page
      title={unnamed ? messages.restoreAccount : messages.addAccount}
      back="/settings/accounts"
      onBack={onBack}
    >
      {!unnamed && <p>{messages.addText}</p>}
      <form
        class="settings-narrow"
        onSubmit={(event) => {
          event.preventDefault();
          requireName(() => void run(() => add(unnamed)));
        }}
      >
        <Field
          label={messages.name}
          hint={messages.addNameHint}
          error={nameError}
          value={name}
          maxLength={80}
          autocomplete="off"
          onInput={(text) => {
            setNameError(undefined);
            setName(text);
          }}
        />
        {error !== undefined && <Notice tone="failed" title={error} />}
        <Button type="submit" kind="main" full busy={isBusy}>
          {unnamed ? messages.continue : messages.createAccount}
        </Button>
        {!unnamed && (
          <>
            <Button full onClick={() => requireFreeName(() => setSource("phrase"))}>
              {messages.restoreAccount}
            </Button>
            <Button full onClick={() => requireName(() => setSource("device"))}>
              {deviceMessages.connect}
            </Button>
          </>
        )}
      </form>
    </Page>
  );
}
