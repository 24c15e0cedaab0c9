import type { Token } from "@mobilecoin-ts/sdk/worker";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useSession } from "../session/index.ts";
import { needsPassword } from "./needs-password.ts";
import { PasswordSheet } from "./password-sheet.tsx";

export interface PasswordGate {
  /** Runs the action, after prompting for the password if the amount requires it. */
  readonly confirm: () => void;
  /** The password prompt to render, while it is open. */
  readonly prompt: VNode | undefined;
}

/** Applies the user's password threshold to an action that sends `amount`. */
export function usePasswordGate(amount: bigint, token: Token, action: () => void): PasswordGate {
  const { settings } = useSession();
  // Store the action that the user confirmed, because the screen behind the prompt can change.
  const [confirmed, setConfirmed] = useState<{ readonly action: () => void }>();
  return {
    confirm: () =>
      needsPassword({ amount }, token, settings.values.value.passwordThreshold)
        ? setConfirmed({ action })
        : action(),
    prompt: confirmed ? (
      <PasswordSheet token={token} onClose={() => setConfirmed(undefined)} onVerified={confirmed.action} />
    ) : undefined,
  };
}
