import { UserError } from "@mobilecoin-ts/operations";
import { confirm, isInteractive } from "../terminal/confirm.ts";
import type { CommandContext } from "./command-context.ts";

/**
 * Prints the summary of a transaction to standard error. In an interactive terminal, it then asks whether to sign,
 * unless `yes` is true.
 *
 * @throws UserError if the user declines or cannot be asked
 */
export async function confirmSigning(
  { terminal, running }: CommandContext,
  summary: readonly string[],
  yes: boolean | undefined,
): Promise<void> {
  terminal.err.write(`${summary.join("\n")}\n`);
  if (yes === true || !isInteractive(terminal)) return;
  if (running !== undefined) {
    throw new UserError("the devnet prompt cannot ask for confirmation", {
      advice: "check the summary above, then run the command again with --yes",
    });
  }
  if (!(await confirm(terminal, "Sign this transaction?"))) {
    throw new UserError("signing was declined", { advice: "nothing was signed" });
  }
}
