import { UserError } from "@mobilecoin-ts/operations";
import { confirm, isInteractive } from "../terminal/confirm.ts";
import type { CommandContext } from "./command-context.ts";

/**
 * Prints the summary of a transaction to standard error, and then asks whether to sign, unless `yes` is true.
 * Under a reference program's name, it asks only on a terminal, because that program's scripts have no `--yes`.
 *
 * @throws UserError if the user declines or cannot be asked
 */
export async function confirmSigning(
  { terminal, running, hasReferenceName }: CommandContext,
  summary: readonly string[],
  yes: boolean | undefined,
): Promise<void> {
  terminal.err.write(`${summary.join("\n")}\n`);
  if (yes === true) return;
  if (!isInteractive(terminal)) {
    if (hasReferenceName === true) return;
    throw new UserError("signing needs confirmation, but there is no terminal", {
      advice: "run the command in its own terminal, or check the summary and add --yes; nothing was signed",
      exitCode: 2,
    });
  }
  if (running !== undefined) {
    throw new UserError("the devnet prompt cannot ask for confirmation", {
      advice: "check the summary above, then run the command again with --yes",
    });
  }
  if (!(await confirm(terminal, "Sign this transaction?"))) {
    throw new UserError("signing was declined", { advice: "nothing was signed" });
  }
}
