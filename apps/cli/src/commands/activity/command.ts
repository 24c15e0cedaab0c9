import type { Command } from "commander";
import type { CommandContext } from "../../core/command-context.ts";
import { examples } from "../../options/shared-options.ts";
import { addWalletOptions, type WalletOptions } from "../../options/wallet-options.ts";

/** Adds `mobilecoin activity`. */
export function addActivityCommand(program: Command, context: CommandContext): void {
  addWalletOptions(program.command("activity <account>"))
    .description("show the payments that an account has sent and received, according to the ledger")
    .addHelpText("after", examples("mobilecoin activity alice"))
    .action(async (account: string, options: WalletOptions) =>
      (await import("./show-activity.ts")).showActivity(context, account, options),
    );
}
