import type { Network } from "@mobilecoin-ts/sdk";
import { Button, Notice, route, Waiting } from "@mobilecoin-ts/ui";
import { useEffect, useMemo, useState } from "preact/hooks";
import { isOfferLink } from "../codes/offer-link.ts";
import { readReturnUrl } from "../codes/return-url.ts";
import { messages as credentialMessages } from "../credentials/messages.ts";
import { createPasswordDraft, NewPassword, type PasswordDraft } from "../credentials/new-password.tsx";
import { PasswordPrompt } from "../credentials/password-prompt.tsx";
import { PhraseInput } from "../credentials/phrase-input.ts";
import { explainError } from "../errors/explain-error.ts";
import { useTask } from "../errors/use-task.ts";
import { ConnectDevice } from "../ledger-device/connect-device.tsx";
import { messages as deviceMessages } from "../ledger-device/messages.ts";
import type { AccountSource, Vault } from "../vault/vault.ts";
import { ForgotPassword } from "./forgot-password.tsx";
import { GiftGate, isPaymentLink } from "./gift-gate.tsx";
import { messages } from "./messages.ts";
import { Restore } from "./restore.tsx";
import { isDamage, StartFlow } from "./start-flow.ts";
import { StartPage } from "./start-page.tsx";
import { Unlock } from "./unlock.tsx";
import { Welcome } from "./welcome.tsx";

export interface StartProps {
  readonly vault: Vault;
  readonly network: Network;
  /** Called once the vault is unlocked and has an account. */
  readonly onOpen: () => void;
}

/** The input of the restore steps, which stays in memory so that Back does not lose it. */
interface RestoreDrafts {
  readonly phrase?: PhraseInput;
  readonly device?: AccountSource | undefined;
  readonly password: PasswordDraft;
}

/** Renders the screens that precede the wallet: onboarding, unlocking and restoring. */
export function Start({ vault, network, onOpen }: StartProps) {
  const flow = useMemo(
    () => new StartFlow({ vault, accountName: () => messages.accountName, onOpen }),
    [vault],
  );
  useEffect(() => void flow.begin(), [flow]);
  const view = flow.view.value;
  const [welcomeDraft] = useState(createPasswordDraft);
  const [drafts, setDrafts] = useState<RestoreDrafts>(() => ({ password: createPasswordDraft() }));
  const begin = () => {
    // Secrets must not wait behind the lock screen for the next person.
    setDrafts({ password: createPasswordDraft() });
    void flow.begin();
  };
  const restore = () => {
    setDrafts({ ...drafts, phrase: drafts.phrase ?? new PhraseInput(vault) });
    flow.show({ step: "restore" });
  };
  const connectDevice = (device?: AccountSource) => {
    setDrafts({ ...drafts, device });
    flow.show({ step: "connectDevice" });
  };
  switch (view.step) {
    case "loading":
      return (
        <main class="start">
          <Waiting shape="text" />
        </main>
      );
    case "welcome":
      return (
        <GiftGate onRestore={restore}>
          <Welcome
            hasRequest={isPaymentLink()}
            hasOffer={isOfferLink(route.value)}
            returnUrl={readReturnUrl(route.value)}
            draft={welcomeDraft}
            onCreate={(password) => flow.create(password)}
            onRestore={restore}
            onDevice={() => connectDevice()}
          />
        </GiftGate>
      );
    case "unlock": {
      const { passkey } = view;
      return (
        <GiftGate>
          <Unlock
            hasRequest={isPaymentLink()}
            hasOffer={isOfferLink(route.value)}
            onUnlock={(password) => flow.unlock(password)}
            onPasskey={passkey && (() => flow.unlockWithPasskey(passkey))}
            onForgot={() => flow.show({ step: "forgotPassword" })}
          />
        </GiftGate>
      );
    }
    case "forgotPassword":
      return <ForgotPassword vault={vault} onRestore={restore} onBack={begin} />;
    case "restore":
      return (
        <Restore
          vault={vault}
          input={drafts.phrase}
          onPhrase={(phrase) => flow.usePhrase(phrase)}
          onBackup={(name, file) => flow.show({ step: "backup", name, file })}
          onDevice={() => connectDevice()}
          onBack={begin}
        />
      );
    case "connectDevice":
      return (
        <StartPage title={deviceMessages.connect} onBack={drafts.phrase ? restore : begin}>
          <ConnectDevice
            initial={drafts.device}
            vault={vault}
            network={network}
            onAccount={(account) => flow.usePhrase(account)}
          />
        </StartPage>
      );
    case "newPassword":
      return (
        <ChoosePassword
          isLedgerDevice={view.source.isLedgerDevice === true}
          onSubmit={(password) => flow.restorePhrase(view.source, password)}
          draft={drafts.password}
          onBack={view.source.isLedgerDevice ? () => connectDevice(view.source) : restore}
        />
      );
    case "backup":
      return (
        <OpenBackup
          name={view.name}
          onSubmit={(password) => flow.restoreBackup(view.file, password)}
          onBack={restore}
        />
      );
    case "noAccount":
      return <NoAccount onNew={() => flow.addAccount()} onRestore={restore} />;
    case "failed":
      return <Failed error={view.error} onRetry={begin} onRestore={restore} />;
  }
}

export interface ChoosePasswordProps {
  readonly isLedgerDevice?: boolean;
  readonly draft?: PasswordDraft;
  readonly onSubmit: (password: string) => Promise<unknown>;
  readonly onBack: () => void;
}

export function ChoosePassword({ isLedgerDevice, draft, onSubmit, onBack }: ChoosePasswordProps) {
  return (
    <StartPage title={messages.newPasswordTitle} onBack={onBack}>
      <p class="quiet">{isLedgerDevice ? deviceMessages.passwordText : messages.newPasswordText}</p>
      <NewPassword
        draft={draft}
        label={credentialMessages.password}
        action={isLedgerDevice ? messages.continue : messages.restoreWallet}
        onSubmit={onSubmit}
      />
    </StartPage>
  );
}

export interface OpenBackupProps {
  /** The backup's file name. */
  readonly name: string;
  readonly onSubmit: (password: string) => Promise<unknown>;
  readonly onBack: () => void;
}

export function OpenBackup({ name, onSubmit, onBack }: OpenBackupProps) {
  return (
    <StartPage title={messages.backupTitle} onBack={onBack}>
      <p class="quiet">{messages.backupText(name)}</p>
      <PasswordPrompt action={messages.restoreWallet} onSubmit={onSubmit} />
    </StartPage>
  );
}

export interface NoAccountProps {
  readonly onNew: () => Promise<unknown>;
  readonly onRestore: () => void;
}

export function NoAccount({ onNew, onRestore }: NoAccountProps) {
  const { isBusy, run, error } = useTask();
  return (
    <StartPage title={messages.noAccountTitle} hasLogo>
      <p class="quiet">{messages.noAccountText}</p>
      {error !== undefined && <Notice tone="failed" title={error} />}
      <Button kind="main" full busy={isBusy} onClick={() => void run(onNew)}>
        {messages.createAccount}
      </Button>
      <Button full onClick={onRestore}>
        {messages.restoreAccount}
      </Button>
    </StartPage>
  );
}

export interface FailedProps {
  readonly error: unknown;
  readonly onRetry: () => void;
  readonly onRestore: () => void;
}

/** Explains that this browser's storage cannot be read or written. */
export function Failed({ error, onRetry, onRestore }: FailedProps) {
  return (
    <StartPage title={messages.failedTitle} hasLogo>
      <p>{explainError(error)}</p>
      {isDamage(error) && <Notice title={messages.forgotWarningTitle}>{messages.damagedWarning}</Notice>}
      {isDamage(error) && (
        <Button kind="main" full onClick={onRestore}>
          {messages.restoreWallet}
        </Button>
      )}
      <Button kind={isDamage(error) ? "plain" : "main"} full onClick={onRetry}>
        {messages.tryAgain}
      </Button>
    </StartPage>
  );
}
