import { Button, LanguageSelect } from "@mobilecoin-ts/ui";
import { messages as deviceMessages } from "../ledger-device/messages.ts";
import { messages } from "./messages.ts";
import { NewPassword } from "./new-password.tsx";
import { StartPage } from "./start-page.tsx";

export interface WelcomeProps {
  readonly onCreate: (password: string) => Promise<unknown>;
  readonly onRestore: () => void;
  readonly onDevice: () => void;
}

/** Renders the first page that a new user sees, which is the only step before they have an address. */
export function Welcome({ onCreate, onRestore, onDevice }: WelcomeProps) {
  return (
    <StartPage title={messages.welcomeTitle} hasLogo foot={<LanguageSelect />}>
      <p class="quiet">{messages.welcomeText}</p>
      <NewPassword label={messages.password} action={messages.createWallet} onSubmit={onCreate} />
      <Button kind="quiet" full onClick={onRestore}>
        {messages.haveWallet}
      </Button>
      <Button kind="quiet" full onClick={onDevice}>
        {deviceMessages.connect}
      </Button>
    </StartPage>
  );
}
