import { Button, Field, focusUnlessTyping } from "@mobilecoin-ts/ui";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { messages } from "./messages.ts";

export interface PasswordFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** Whether this is a new password, which the browser offers to save instead of autofilling. */
  readonly isNew?: boolean;
  readonly hint?: string | undefined;
  readonly error?: string | undefined;
  readonly ifEmpty?: string;
  /** The number of finished submissions. If the latest one leaves an error, the password is selected. */
  readonly submissions: number;
  /** Whether the field takes focus on mount. */
  readonly autoFocus?: boolean;
  /** Whether the password is visible, if one toggle controls several fields. */
  readonly isShown?: boolean;
  readonly onShow?: (isShown: boolean) => void;
}

/** Renders a password field with a visibility toggle. */
export function PasswordField(props: PasswordFieldProps) {
  const { label, value, onInput, isNew, hint, error, submissions, autoFocus, onShow } = props;
  const [isShownLocally, setShownLocally] = useState(false);
  const isShown = props.isShown ?? isShownLocally;
  const hasButton = props.isShown === undefined || onShow !== undefined;
  const [hasCapsLock, setCapsLock] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (autoFocus) focusUnlessTyping(input.current);
  }, []);
  // Select a rejected password so that typing replaces it.
  useLayoutEffect(() => {
    if (error !== undefined && focusUnlessTyping(input.current)) input.current?.select();
  }, [submissions]);
  return (
    <Field
      type={isShown ? "text" : "password"}
      autocomplete={isNew ? "new-password" : "current-password"}
      spellcheck={false}
      {...{ label, value, onInput, error }}
      hint={hasCapsLock && !isShown ? messages.capsLock : hint}
      ifEmpty={props.ifEmpty}
      inputRef={input}
      onKeyDown={(event) => setCapsLock(event.getModifierState("CapsLock"))}
      suffix={
        hasButton && (
          <Button
            kind="quiet"
            label={isShown ? messages.hidePassword : messages.showPassword}
            onClick={() => (onShow ?? setShownLocally)(!isShown)}
          >
            {isShown ? messages.hide : messages.show}
          </Button>
        )
      }
    />
  );
}

/** Renders the hidden username under which the browser's password manager saves the password. */
export function HiddenUsername() {
  return <input hidden readOnly autocomplete="username" value="MobileCoin" />;
}
