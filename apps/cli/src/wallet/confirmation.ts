import { UserError } from "@mobilecoin-ts/operations";
import { isInteractive } from "../terminal/confirm.ts";
import type { WalletScope } from "./wallet-scope.ts";

/** Returns whether a person can answer a prompt. On a devnet, a script needs no `--yes`, so `--json` also rules that out. */
export function canAsk(
  scope: WalletScope,
  { yes, json }: { readonly yes?: boolean; readonly json?: boolean },
): boolean {
  if (yes === true || (json === true && scope.isDevnet)) return false;
  return scope.running === undefined && isInteractive(scope.terminal);
}

/**
 * Returns true if the command may pay without asking, and false if it has to ask.
 *
 * @throws UserError if the command has to ask, but has no terminal to ask on.
 */
export function checkConfirmation(scope: WalletScope, { yes }: { readonly yes?: boolean }): boolean {
  if (yes === true || scope.isDevnet) return true;
  if (canAsk(scope, {})) return false;
  throw new UserError("a payment outside a devnet needs confirmation", {
    advice: "run the command in its own terminal, or add --yes; this command sent nothing",
    exitCode: 2,
  });
}
