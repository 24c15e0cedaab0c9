import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { StatementOptions } from "./print-statement.ts";

/** Adds `mobilecoin activity`. */
export function addActivityCommand(program: Command, context: CommandContext): void {
  addWalletOptions(program.command("activity <account>"))
    .description("show the payments that an account has sent and received, according to the ledger")
    .option(
      "--statement",
      "print a statement with opening and closing balances, as CSV or with --json as JSON",
    )
    .addOption(
      new Option(
        "--from <date|block>",
        "start the statement at this UTC date or block (default: the first block)",
      ).implies({ statement: true }),
    )
    .addOption(
      new Option(
        "--to <date|block>",
        "end the statement after this UTC date or block (default: the latest block)",
      ).implies({ statement: true }),
    )
    .addOption(
      new Option(
        "--decimal-comma",
        "print a CSV statement with decimal commas (1,5) and semicolons between cells",
      )
        .implies({ statement: true })
        .conflicts("json"),
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin activity alice",
        "mobilecoin activity alice --from 2026-01-01 --to 2026-01-31 > january.csv",
      ),
    )
    .action(async (account: string, options: StatementOptions) =>
      options.statement
        ? (await import("./print-statement.ts")).printStatement(context, account, options)
        : (await import("./show-activity.ts")).showActivity(context, account, options),
    );
}
