import { Sheet } from "@mobilecoin-ts/ui";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useSession } from "../session/index.ts";
import { messages } from "./messages.ts";
import { PasswordPrompt } from "./password-prompt.tsx";

export interface ConfirmPasswordProps {
  /** Explains why the password is required. */
  readonly reason: string;
  /** Runs once the password is verified. If it rejects, the sheet stays open and shows the error. */
  readonly onConfirm: (password: string) => Promise<unknown>;
  readonly onClose: () => void;
}

/** Renders a sheet that requires the password before a sensitive action. */
export function ConfirmPassword({ reason, onConfirm, onClose }: ConfirmPasswordProps) {
  const { vault } = useSession();
  const isOpen = useRef(true);
  useLayoutEffect(
    () => () => {
      isOpen.current = false;
    },
    [],
  );
  const submit = async (password: string) => {
    await vault.confirm(password);
    // Closing the sheet while the password is being checked cancels the action.
    if (!isOpen.current) return;
    await onConfirm(password);
    onClose();
  };
  return (
    <Sheet open title={messages.enterPassword} onClose={onClose}>
      <p class="quiet">{reason}</p>
      <PasswordPrompt action={messages.continue} onSubmit={submit} />
    </Sheet>
  );
}
