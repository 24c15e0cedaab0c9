import { Button, chooseLanguage, language } from "@mobilecoin-ts/ui";
import { NewPassphrase } from "./new-passphrase.tsx";
import { StartPage } from "./start-page.tsx";
import { words } from "./words.ts";

export interface WelcomeProps {
  readonly onCreate: (passphrase: string) => Promise<unknown>;
  readonly onRestore: () => void;
}

/** Renders the first page that a new user sees, which is the only step before they have an address. */
export function Welcome({ onCreate, onRestore }: WelcomeProps) {
  return (
    <StartPage title={words.welcome} hasMark foot={<OtherLanguage />}>
      <p class="quiet">{words.welcomeText}</p>
      <NewPassphrase label={words.choosePassphrase} action={words.create} onChosen={onCreate} />
      <Button kind="quiet" full onClick={onRestore}>
        {words.haveOne}
      </Button>
    </StartPage>
  );
}

/** Renders a language toggle, because settings are unavailable until the wallet is unlocked. */
export function OtherLanguage() {
  const other = language.value === "en" ? "de" : "en";
  return (
    <button type="button" class="start-language" lang={other} onClick={() => chooseLanguage(other)}>
      {words.otherLanguage}
    </button>
  );
}
