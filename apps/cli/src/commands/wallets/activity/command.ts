import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { StatementOptions } from "./print-statement.ts";

const ACTIVITY_HELP = `
Entries are listed oldest first. If the wallet cannot identify all of a transaction's inputs or its change, the
entry is marked "incomplete", and shows only the change of the balance. Do not count it as income.
If blocks of a statement's period are missing, the command fails over Fog, and warns with --ledger-db.

With --json alone, the result is a list of rows. The amounts received, less the amounts sent and the fees, add up
to the balance, so a swap or a payment to one of your own subaddresses has two rows.

Fields of a row:
  kind              received or sent
  historyKind       the kind of the history entry that the row belongs to
  isIncomplete      present and true if the amount is only the change of the balance
  blockIndex, time  the block, and its time in Unix seconds if known
  tokenId, amount   the token, and the amount in smallest units; 0 if only a fee was paid
  fee, recipients   a sent row's fee and number of payees; an unknown fee is 0, and the amount includes it
  counterparty      the addressHash and contact of the sender or the last payee, or null
  subaddressIndex   the subaddress that received a payment
  paymentRequestId  the payment request id in the memo, if any
  gift              a gift's value, and its event: funded, claimed, cancelled or received`;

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
    .addHelpText("after", ACTIVITY_HELP)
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
