import { Button, Field, go, LinkButton, List, Notice, Page, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { PasswordPrompt } from "../../credentials/password-prompt.tsx";
import { PhraseQuiz } from "../../credentials/phrase-quiz.tsx";
import { useTask } from "../../errors/use-task.ts";
import { messages as deviceMessages } from "../../ledger-device/messages.ts";
import { phrasePath, SCAN_PATH, verifyPath } from "../../navigation/account-paths.ts";
import { useSession } from "../../session/index.ts";
import { useUnjournaled } from "../../session/payments/use-intents.ts";
import { messages as syncMessages } from "../../sync/messages.ts";
import type { VaultAccount } from "../../vault/vault.ts";
import { ActionRow } from "./action-row.tsx";
import { messages } from "./messages.ts";
import { NoPhraseNotice, PhraseState } from "./phrase-state.tsx";

interface AccountProps {
  readonly account: VaultAccount;
}

/** Renders an account's settings: its name, recovery phrase and removal. */
export function AccountPage({ account }: AccountProps) {
  const session = useSession();
  const [name, setName] = useState(account.name);
  const { run, error, clearError } = useTask();
  const current = session.account.value;
  const isBuilding = useUnjournaled().some(({ isRunning }) => isRunning);
  // Only the current account's journal is open.
  const mayHaveOpenPayments =
    current.id !== account.id ||
    isBuilding ||
    [...current.view.value.payments.values()].some(
      ({ id, outcome }) => outcome === "unknown" || current.payments.attempts.value.get(id)?.isRunning,
    );
  const rename = async () => {
    const next = name.trim();
    if (next === "") return setName(account.name);
    if (next === account.name) return;
    await session.vault.renameAccount(account.id, next);
    await session.refreshAccounts();
  };
  const openScan = async () => {
    await session.chooseAccount(account.id);
    go(SCAN_PATH);
  };
  return (
    <Page title={account.name} back="/settings/accounts">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void run(rename);
        }}
      >
        <Field
          label={messages.name}
          hint={messages.nameHint}
          value={name}
          maxLength={80}
          autocomplete="off"
          onInput={(text) => {
            setName(text);
            clearError();
          }}
          onBlur={() => void run(rename)}
        />
      </form>
      {error !== undefined && <Notice tone="failed" title={error} />}
      {account.isWatched ? (
        <>
          <NoPhraseNotice account={account} />
          <List>
            <ActionRow
              onClick={() => void run(openScan)}
              icon="search"
              title={syncMessages.scanStart.earlier}
              detail={syncMessages.scanStart.earlierDetail}
            />
          </List>
        </>
      ) : (
        <Section title={messages.phrase}>
          <List>
            <ActionRow
              to={phrasePath(account.id)}
              icon="key"
              title={messages.viewPhrase}
              detail={messages.viewPhraseDetail}
            />
            <ActionRow
              to={verifyPath(account.id)}
              icon="check"
              title={messages.verifyPhrase}
              detail={<PhraseState account={account} />}
            />
            <ActionRow
              onClick={() => void run(openScan)}
              icon="search"
              title={messages.scan.title}
              detail={messages.scan.detail}
            />
          </List>
        </Section>
      )}
      <Section title={messages.remove}>
        <p>{removeTextOf(account)}</p>
        {mayHaveOpenPayments && (
          <Notice tone="warning" title={messages.openPayments}>
            {messages.openPaymentsText}
          </Notice>
        )}
        {session.accounts.value.length === 1 ? (
          <div class="stack stack-close">
            <p class="quiet">{messages.removeLastText}</p>
            <div>
              <LinkButton to="/settings/accounts/erase">{messages.erase}</LinkButton>
            </div>
          </div>
        ) : (
          <Remove account={account} />
        )}
      </Section>
    </Page>
  );
}

function removeTextOf({ isLedgerDevice, isWatched }: VaultAccount): string {
  if (isLedgerDevice) return deviceMessages.removeText;
  return isWatched ? messages.removeViewOnlyText : messages.removeText;
}

/** Removes an account. The user must verify the recovery phrase first, even if they have done so before. */
function Remove({ account }: AccountProps) {
  const { vault, refreshAccounts } = useSession();
  const [step, setStep] = useState<"closed" | "verify" | "confirm">("closed");
  const remove = async (password: string) => {
    await vault.removeAccount(account.id, password);
    await refreshAccounts();
    go("/settings/accounts", { replace: true });
  };
  if (step === "closed") {
    return (
      <div>
        <Button kind="danger" onClick={() => setStep(account.isWatched ? "confirm" : "verify")}>
          {messages.remove}
        </Button>
      </div>
    );
  }
  return (
    <div class="settings-narrow">
      {step === "verify" ? (
        <PhraseQuiz
          account={account}
          check={(answers) => vault.checkWords(account.id, answers)}
          hasNextStep
          onDone={() => setStep("confirm")}
          onLost={() => go(phrasePath(account.id))}
        />
      ) : (
        <>
          <p>{messages.removePassword}</p>
          <PasswordPrompt action={messages.remove} onSubmit={remove} />
        </>
      )}
    </div>
  );
}
