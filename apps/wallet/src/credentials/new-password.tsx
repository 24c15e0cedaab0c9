import { findPasswordProblem } from "@mobilecoin-ts/sdk/internal/values";
import { Button, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useTask } from "../errors/use-task.ts";
import { messages } from "./messages.ts";
import { HiddenUsername, PasswordField } from "./password-field.tsx";
import "./forms.css";

export interface NewPasswordProps {
  readonly label: string;
  /** The submit button's label. */
  readonly action: string;
  readonly onSubmit: (password: string) => Promise<unknown>;
}

/** Asks for a new password twice, because a mistyped password cannot be recovered. */
export function NewPassword({ label, action, onSubmit }: NewPasswordProps) {
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const [isShown, setShown] = useState(false);
  const [isSubmitted, setSubmitted] = useState(false);
  const { isBusy, run, error } = useTask();
  const problem = findPasswordProblem(password);
  const isSame = password === repeated;
  return (
    <form
      class="credentials-form"
      onSubmit={(event) => {
        event.preventDefault();
        setSubmitted(true);
        if (problem === undefined && isSame) void run(() => onSubmit(password));
      }}
    >
      <HiddenUsername />
      <PasswordField
        isNew
        isShown={isShown}
        onShow={setShown}
        label={label}
        value={password}
        onInput={setPassword}
        hint={messages.passwordHint}
        error={
          isSubmitted && problem !== undefined
            ? { short: messages.passwordTooShort, easy: messages.passwordTooEasy }[problem]
            : undefined
        }
      />
      <PasswordField
        isNew
        isShown={isShown}
        label={messages.confirmPassword}
        value={repeated}
        onInput={setRepeated}
        error={isSubmitted && problem === undefined && !isSame ? messages.passwordMismatch : undefined}
      />
      {error !== undefined && <Notice tone="failed" title={error} />}
      <Button type="submit" kind="main" full busy={isBusy}>
        {action}
      </Button>
    </form>
  );
}
