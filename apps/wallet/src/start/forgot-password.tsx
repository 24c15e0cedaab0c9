import { Button, Notice } from "@mobilecoin-ts/ui";
import { BackupButton } from "../credentials/backup-button.tsx";
import type { Vault } from "../vault/vault.ts";
import { messages } from "./messages.ts";
import { StartPage } from "./start-page.tsx";

export interface ForgotPasswordProps {
  readonly vault: Pick<Vault, "backup">;
  readonly onRestore: () => void;
  readonly onBack: () => void;
}

/** Explains the options for a user who has forgotten the password. */
export function ForgotPassword({ vault, onRestore, onBack }: ForgotPasswordProps) {
  return (
    <StartPage title={messages.forgotTitle} onBack={onBack}>
      <p>{messages.forgotText}</p>
      <Notice title={messages.forgotWarningTitle}>{messages.forgotWarning}</Notice>
      <BackupButton vault={vault} full />
      <Button kind="main" full onClick={onRestore}>
        {messages.restoreWallet}
      </Button>
    </StartPage>
  );
}
