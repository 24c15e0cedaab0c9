import { Button, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { passphraseFault } from "./passphrase-fault.ts";
import { NameForBrowser, PassphraseField } from "./passphrase-field.tsx";
import { useTask } from "./use-task.ts";
import { words } from "./words.ts";

export interface NewPassphraseProps {
  readonly label: string;
  /** The submit button's label. */
  readonly action: string;
  readonly onChosen: (passphrase: string) => Promise<unknown>;
}

/** Asks for a new password twice, because a mistyped password cannot be recovered. */
export function NewPassphrase({ label, action, onChosen }: NewPassphraseProps) {
  const [passphrase, setPassphrase] = useState("");
  const [again, setAgain] = useState("");
  const [isShown, setShown] = useState(false);
  const [isTried, setTried] = useState(false);
  const { isBusy, run, error } = useTask();
  const fault = passphraseFault(passphrase);
  const isSame = passphrase === again;
  return (
    <form
      class="start-form"
      onSubmit={(event) => {
        event.preventDefault();
        setTried(true);
        if (fault === undefined && isSame) void run(() => onChosen(passphrase));
      }}
    >
      <NameForBrowser />
      <PassphraseField
        isNew
        isShown={isShown}
        onShow={setShown}
        label={label}
        value={passphrase}
        onInput={setPassphrase}
        hint={words.passphraseHint}
        error={
          isTried && fault !== undefined ? { short: words.tooShort, easy: words.tooEasy }[fault] : undefined
        }
      />
      <PassphraseField
        isNew
        isShown={isShown}
        label={words.again}
        value={again}
        onInput={setAgain}
        error={isTried && fault === undefined && !isSame ? words.notSame : undefined}
      />
      {error !== undefined && <Notice tone="failed" title={error} />}
      <Button type="submit" kind="main" full busy={isBusy}>
        {action}
      </Button>
    </form>
  );
}
