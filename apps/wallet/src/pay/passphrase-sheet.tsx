import { amount as amountText, Button, Field, Sheet } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { tokenOf, useSession } from "../session/index.ts";
import { words } from "./words.ts";

export interface PassphraseSheetProps {
  readonly onClose: () => void;
  readonly onRight: () => void;
}

/** Prompts for the password before a large payment. */
export function PassphraseSheet({ onClose, onRight }: PassphraseSheetProps) {
  const { vault, settings, network } = useSession();
  const { askAgainFrom = 0n } = settings.values.value;
  const [passphrase, setPassphrase] = useState("");
  const [isWrong, setWrong] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const check = async () => {
    setBusy(true);
    try {
      await vault.confirm(passphrase);
    } catch {
      setWrong(true);
      setBusy(false);
      return;
    }
    onRight();
  };
  return (
    <Sheet
      open
      onClose={onClose}
      title={words.askAgain}
      actions={
        <Button kind="main" busy={isBusy} disabled={passphrase === ""} onClick={() => void check()}>
          {words.confirm}
        </Button>
      }
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void check();
        }}
      >
        <Field
          label={words.passphrase}
          type="password"
          autocomplete="current-password"
          autoFocus
          value={passphrase}
          hint={words.passphraseWhy(amountText(askAgainFrom, tokenOf(network, 0n)))}
          error={isWrong ? words.wrongPassphrase : undefined}
          onInput={(value) => {
            setPassphrase(value);
            setWrong(false);
          }}
        />
      </form>
    </Sheet>
  );
}
