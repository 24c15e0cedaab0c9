import { Button, LanguageSelect, Notice } from "@mobilecoin-ts/ui";
import { PasswordPrompt } from "../credentials/password-prompt.tsx";
import { useTask } from "../errors/use-task.ts";
import { messages } from "./messages.ts";
import { StartPage } from "./start-page.tsx";

export interface UnlockProps {
  /** Whether the page was opened with a payment link. */
  readonly hasRequest?: boolean;
  /** Whether the page was opened with an offer's link. */
  readonly hasOffer?: boolean;
  readonly onUnlock: (password: string) => Promise<unknown>;
  /** Unlocks with a passkey. Omit it if none is set up. */
  readonly onPasskey?: (() => Promise<unknown>) | undefined;
  readonly onForgot: () => void;
}

export function Unlock({ hasRequest, hasOffer, onUnlock, onPasskey, onForgot }: UnlockProps) {
  const { isBusy, run, error } = useTask();
  return (
    <StartPage title={messages.unlockTitle} hasLogo foot={<LanguageSelect />}>
      {hasRequest && <Notice title={messages.request}>{messages.requestLocked}</Notice>}
      {hasOffer && <Notice title={messages.offer}>{messages.offerLocked}</Notice>}
      {onPasskey !== undefined && (
        <>
          <Button kind="main" icon="key" full busy={isBusy} onClick={() => void run(onPasskey)}>
            {messages.unlockWithPasskey}
          </Button>
          {error !== undefined && <Notice tone="failed" title={error} />}
          <p class="start-divider quiet small">{messages.orPassword}</p>
        </>
      )}
      <PasswordPrompt action={messages.unlock} isSecondary={onPasskey !== undefined} onSubmit={onUnlock} />
      <Button kind="quiet" full onClick={onForgot}>
        {messages.forgotPassword}
      </Button>
    </StartPage>
  );
}
