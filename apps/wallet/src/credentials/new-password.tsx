import { findPasswordProblem } from "@mobilecoin-ts/sdk/internal/values";
import { Button, Notice } from "@mobilecoin-ts/ui";
import { type Signal, signal } from "@preact/signals";
import { useState } from "preact/hooks";
import { useTask } from "../errors/use-task.ts";
import { messages } from "./messages.ts";
import { HiddenUsername, PasswordField } from "./password-field.tsx";
import "./forms.css";

/** The text of the form's two fields. */
export type PasswordDraft = Signal<{ readonly password: string; readonly repeated: string }>;

export function createPasswordDraft(): PasswordDraft {
  return signal({ password: "", repeated: "" });
}

export interface NewPasswordProps {
  /** Holds the text while the user visits another step. */
  readonly draft?: PasswordDraft | undefined;
  readonly label: string;
  /** The submit button's label. */
  readonly action: string;
  readonly onSubmit: (password: string) => Promise<unknown>;
}

/** Asks for a new password twice, because a mistyped password cannot be recovered. */
export function NewPassword({ label, action, onSubmit, ...props }: NewPasswordProps) {
  const [draft] = useState(() => props.draft ?? createPasswordDraft());
  const { password, repeated } = draft.value;
  const [isShown, setShown] = useState(false);
  const [submissions, setSubmissions] = useState(0);
  const isSubmitted = submissions > 0;
  const { isBusy, run, error } = useTask();
  const problem = findPasswordProblem(password);
  const isSame = password === repeated;
  return (
    <form
      class="credentials-form"
      onSubmit={(event) => {
        event.preventDefault();
        setSubmissions(submissions + 1);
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
        onInput={(text) => (draft.value = { ...draft.value, password: text })}
        submissions={submissions}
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
        onInput={(text) => (draft.value = { ...draft.value, repeated: text })}
        submissions={submissions}
        error={isSubmitted && problem === undefined && !isSame ? messages.passwordMismatch : undefined}
      />
      {error !== undefined && <Notice tone="failed" title={error} />}
      <Button type="submit" kind="main" full busy={isBusy}>
        {action}
      </Button>
    </form>
  );
}
