import { Button, LanguageSelect, Notice } from "@mobilecoin-ts/ui";
import { messages as credentialMessages } from "../credentials/messages.ts";
import { NewPassword, type PasswordDraft } from "../credentials/new-password.tsx";
import { messages as deviceMessages } from "../ledger-device/messages.ts";
import { ReturnLink } from "../pay/return-link/return-link.tsx";
import { messages } from "./messages.ts";
import { StartPage } from "./start-page.tsx";

export interface WelcomeProps {
  /** Whether the page was opened with a payment link. */
  readonly hasRequest?: boolean;
  /** Whether the page was opened with an offer's link. */
  readonly hasOffer?: boolean;
  readonly draft?: PasswordDraft;
  readonly returnUrl?: URL | undefined;
  readonly onCreate: (password: string) => Promise<unknown>;
  readonly onRestore: () => void;
  readonly onDevice: () => void;
}

/** Renders the first page that a new user sees, which is the only step before they have an address. */
export function Welcome({
  hasRequest,
  hasOffer,
  draft,
  returnUrl,
  onCreate,
  onRestore,
  onDevice,
}: WelcomeProps) {
  return (
    <StartPage title={messages.welcomeTitle} hasLogo foot={<LanguageSelect />}>
      {hasRequest ? (
        <Notice title={messages.request} action={returnUrl && <ReturnLink url={returnUrl} />}>
          {messages.requestNoWallet}
        </Notice>
      ) : hasOffer ? (
        <Notice title={messages.offer}>{messages.offerNoWallet}</Notice>
      ) : (
        <p class="quiet">{messages.welcomeText}</p>
      )}
      <NewPassword
        draft={draft}
        label={credentialMessages.password}
        action={messages.createWallet}
        onSubmit={onCreate}
      />
      <Button kind="quiet" full onClick={onRestore}>
        {messages.haveWallet}
      </Button>
      <Button kind="quiet" full onClick={onDevice}>
        {deviceMessages.connect}
      </Button>
    </StartPage>
  );
}
