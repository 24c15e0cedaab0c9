import { Button, Empty, Initial, LinkButton, List, Page, Row, route, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useSession } from "../../session/index.ts";
import { backupName, saveFile } from "../../start/save-file.ts";
import { useTask } from "../../start/use-task.ts";
import { AccountPage } from "./account-page.tsx";
import { AddAccount } from "./add-account.tsx";
import { ErasePage } from "./erase-page.tsx";
import { ChangePassphrase } from "./passphrase-page.tsx";
import { phraseState } from "./phrase-state.ts";
import { words } from "./words.ts";

/** Routes `#/settings/accounts` and its subpages: `add`, `erase`, `passphrase`, or an account id. */
export function AccountsPage() {
  const { accounts } = useSession();
  const name = route.value.parts[2];
  if (name === undefined) return <AllAccounts />;
  if (name === "add") return <AddAccount />;
  if (name === "erase") return <ErasePage />;
  if (name === "passphrase") return <ChangePassphrase />;
  const account = accounts.value.find(({ id }) => id === name);
  if (account !== undefined) return <AccountPage key={name} account={account} />;
  return (
    <Page title={words.gone} back="/settings/accounts">
      <Empty action={<LinkButton to="/settings/accounts">{words.toAccounts}</LinkButton>}>{words.gone}</Empty>
    </Page>
  );
}

export function AllAccounts() {
  const { accounts } = useSession();
  return (
    <Page title={words.title} back="/settings">
      <List label={words.title}>
        {accounts.value.map((account) => (
          <Row
            key={account.id}
            to={`/settings/accounts/${encodeURIComponent(account.id)}`}
            leading={<Initial name={account.name} id={account.id} />}
            title={account.name}
            detail={phraseState(account)}
          />
        ))}
      </List>
      <div>
        <LinkButton to="/settings/accounts/add" icon="add">
          {words.add}
        </LinkButton>
      </div>
      <BackupFile />
      <Section title={words.passphrase}>
        <p>{words.passphraseMore}</p>
        <div>
          <LinkButton to="/settings/accounts/passphrase">{words.passphraseChange}</LinkButton>
        </div>
      </Section>
      <Section title={words.eraseTitle}>
        <p>{words.eraseMore}</p>
        <div>
          <LinkButton kind="danger" to="/settings/accounts/erase">
            {words.erase}
          </LinkButton>
        </div>
      </Section>
    </Page>
  );
}

function BackupFile() {
  const { vault } = useSession();
  const [isSaved, setSaved] = useState(false);
  const { isBusy, run, error } = useTask();
  const save = async () => {
    saveFile(backupName(), await vault.backup());
    setSaved(true);
  };
  return (
    <Section title={words.backup}>
      <p>{words.backupMore}</p>
      <div>
        <Button icon="download" busy={isBusy} onClick={() => void run(save)}>
          {words.backupSave}
        </Button>
      </div>
      <p class="quiet small" role="status">
        {error ?? (isSaved ? words.backupSaved : undefined)}
      </p>
    </Section>
  );
}
