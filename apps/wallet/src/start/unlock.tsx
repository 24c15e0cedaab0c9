import { Button } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { NameForBrowser, PassphraseField } from "./passphrase-field.tsx";
import { StartPage } from "./start-page.tsx";
import { useTask } from "./use-task.ts";
import { OtherLanguage } from "./welcome.tsx";
import { words } from "./words.ts";

export interface UnlockProps {
  readonly onUnlock: (passphrase: string) => Promise<unknown>;
  readonly onForgotten: () => void;
}

export function Unlock({ onUnlock, onForgotten }: UnlockProps) {
  return (
    <StartPage title={words.unlock} hasMark foot={<OtherLanguage />}>
      <AskPassphrase action={words.unlockIt} onGiven={onUnlock} />
      <Button kind="quiet" full onClick={onForgotten}>
        {words.forgot}
      </Button>
    </StartPage>
  );
}

export interface AskPassphraseProps {
  /** The submit button's label. */
  readonly action: string;
  /** Called with the password. If it rejects, the error appears below the field. */
  readonly onGiven: (passphrase: string) => Promise<unknown>;
}

/** Prompts for the existing password. */
export function AskPassphrase({ action, onGiven }: AskPassphraseProps) {
  const [passphrase, setPassphrase] = useState("");
  const { isBusy, run, error } = useTask();
  return (
    <form
      class="start-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (passphrase !== "") void run(() => onGiven(passphrase));
      }}
    >
      <NameForBrowser />
      <PassphraseField
        first
        label={words.passphrase}
        value={passphrase}
        onInput={setPassphrase}
        error={error}
      />
      <Button type="submit" kind="main" full busy={isBusy}>
        {action}
      </Button>
    </form>
  );
}
