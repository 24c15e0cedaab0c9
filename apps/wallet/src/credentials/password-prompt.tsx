import { Button, Form } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useTask } from "../errors/use-task.ts";
import { messages } from "./messages.ts";
import { HiddenUsername, PasswordField } from "./password-field.tsx";
import "./forms.css";

export interface PasswordPromptProps {
  /** The submit button's label. */
  readonly action: string;
  /** Whether the screen has another primary action. The field then does not take focus. */
  readonly isSecondary?: boolean;
  /** Called with the password. If it rejects, the error appears below the field. */
  readonly onSubmit: (password: string) => Promise<unknown>;
}

/** Prompts for the existing password. */
export function PasswordPrompt({ action, isSecondary = false, onSubmit }: PasswordPromptProps) {
  const [password, setPassword] = useState("");
  const [submissions, setSubmissions] = useState(0);
  const { isBusy, run, error, clearError } = useTask();
  return (
    <Form
      class="credentials-form"
      onSubmit={() => {
        void run(() => onSubmit(password)).then(() => setSubmissions((count) => count + 1));
      }}
    >
      <HiddenUsername />
      <PasswordField
        autoFocus={!isSecondary}
        label={messages.password}
        value={password}
        ifEmpty={messages.enterPassword}
        onInput={(text) => {
          setPassword(text);
          clearError();
        }}
        error={error}
        submissions={submissions}
      />
      <Button type="submit" kind={isSecondary ? "plain" : "main"} full busy={isBusy}>
        {action}
      </Button>
    </Form>
  );
}
