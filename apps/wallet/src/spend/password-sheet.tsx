import type { Token } from "@mobilecoin-ts/sdk/worker";
import { amount as amountText } from "@mobilecoin-ts/ui";
import { ConfirmPassword } from "../credentials/confirm-password.tsx";
import { tokenOf, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

export interface PasswordSheetProps {
  /** The token being sent. */
  readonly token: Token;
  readonly onClose: () => void;
  /** Called once the password is verified, unless the sheet has been closed in the meantime. */
  readonly onVerified: () => void;
}

/** Prompts for the password before a large payment. */
export function PasswordSheet({ token, onClose, onVerified }: PasswordSheetProps) {
  const { settings, network } = useSession();
  const { passwordThreshold = 0n } = settings.values.value;
  const threshold = amountText(passwordThreshold, { ...tokenOf(network, 0n), symbol: token.symbol });
  return (
    <ConfirmPassword
      reason={messages.passwordRequired(threshold)}
      onClose={onClose}
      onConfirm={async () => onVerified()}
    />
  );
}
