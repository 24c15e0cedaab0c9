import { Empty, Icon, Initial, LinkButton, List, Page, Row, route, Section } from "@mobilecoin-ts/ui";
import { BackupButton } from "../../credentials/backup-button.tsx";
import { accountPath } from "../../navigation/account-paths.ts";
import { useSession } from "../../session/index.ts";
import { AccountPage } from "./account-page.tsx";
import { ActionRow } from "./action-row.tsx";
import { AddAccount } from "./add-account.tsx";
import { ErasePage } from "./erase-page.tsx";
import { messages } from "./messages.ts";
import { ChangePassword } from "./password-page.tsx";
import { PhraseState } from "./phrase-state.tsx";
import { ScanPage } from "./scan-page.tsx";

/** Routes `#/settings/accounts` and its subpages: `add`, `erase`, `passphrase`, `scan`, or an account id. */
export function AccountsPage() {
  const { accounts } = useSession();
  const name = route.value.parts[2];
  if (name === undefined) return <AllAccounts />;
  if (name === "add") return <AddAccount />;
  if (name === "erase") return <ErasePage />;
  if (name === "passphrase") return <ChangePassword />;
  if (name === "scan") return <ScanPage />;
  const account = accounts.value.find(({ id }) => id === name);
  if (account !== undefined) return <AccountPage key={name} account={account} />;
  return (
    <Page title={messages.notFound} back="/settings/accounts">
      <Empty action={<LinkButton to="/settings/accounts">{messages.allAccounts}</LinkButton>}>
        {messages.notFoundText}
      </Empty>
    </Page>
  );
}

export function AllAccounts() {
  const { accounts, vault } = useSession();
  return (
    <Page title={messages.title} back="/settings">
      <Section>
        <List label={messages.title}>
          {accounts.value.map((account) => (
            <Row
              key={account.id}
              to={accountPath(account.id)}
              leading={<Initial name={account.name} id={account.id} />}
              title={account.name}
              detail={<PhraseState account={account} />}
              trailing={<Icon name="forward" size={16} />}
            />
          ))}
        </List>
        <div>
          <LinkButton to="/settings/accounts/add" icon="add">
            {messages.addAccount}
          </LinkButton>
        </div>
      </Section>
      <Section title={messages.backup}>
        <p>{messages.backupText}</p>
        <div class="button-row">
          <BackupButton vault={vault} />
        </div>
      </Section>
      <Section title={messages.wallet}>
        <List>
          <ActionRow
            to="/settings/accounts/passphrase"
            icon="lock"
            title={messages.changePassword}
            detail={messages.changePasswordDetail}
          />
          <ActionRow
            to="/settings/accounts/erase"
            icon="warning"
            title={messages.erase}
            detail={messages.eraseDetail}
          />
        </List>
      </Section>
    </Page>
  );
}
