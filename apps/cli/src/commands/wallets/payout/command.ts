import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { maxFeeOption, parseToken, yesOption } from "../../../options/payment-options.ts";
import { addOverwriteOption, examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { PayoutOptions } from "./run-payout.ts";

const PAYOUT_HELP = `
Columns:
  address  an address code or its mob: URI
  amount   a number such as 1250.50, 1250,50 or 1,250.50, optionally with a token: 8 eUSD
  id       a unique ASCII identifier that you never change; letter case and a number's leading zeros are ignored
  token    a symbol or a token id; the heading may also be "currency" (optional)
  name     text to copy to the result file (optional)

There is no default token. State it in a heading such as "amount (MOB)", in the token column, or in each amount.
Commas, semicolons or tabs separate cells. Other columns, empty rows and a title are ignored, unless they have
an address or are a column of units. A file can have up to 5,000 rows and 8 MiB. Use the same column options
for every rerun.

The summary warns about rows whose address and amount the account has paid outside this run in the last 14 days,
and about other pending payments to a row's address from this data directory. Your answer at the prompt approves
those payments. With --yes, or on a devnet without a terminal, the command pays nothing if a payment of a row's
address and amount is pending, is less than two days old, followed the row's first attempt, has no known date,
or was interrupted in the last seven days. It checks again before each transaction, and stops at a new repeat.
--allow-repeats skips these checks, apart from the warning.

Statuses in the result:
  paid     the payment is in the ledger; the row has its block and a receipt in hex
  unpaid   the payment is not in the scanned blocks, and no transaction from this machine can still make it
  unknown  the row may be paid; this includes a row that a node rejected, and all remaining rows after a kill

The exit status is 0 only if every row is paid, or a dry run finds no problem. In the result file, an id or a
name that a spreadsheet would evaluate starts with an apostrophe. The JSON output has each row's idempotencyKey.`;

/** Adds `mobilecoin payout`. */
export function addPayoutCommand(program: Command, context: CommandContext): void {
  const payout = addWalletOptions(program.command("payout"))
    .description("pay each row of a CSV file at most once")
    .argument("<file>", "CSV file with the columns address, amount and token, and optionally id and name")
    .requiredOption("--from <account>", "account to pay from")
    .requiredOption(
      "--run <name>",
      "name of this payout; a rerun with the same name pays only unpaid rows",
      parseRun,
    )
    .option(
      "--token <token>",
      "token symbol or id for rows that do not state a token, in a file without a title or unknown columns",
      parseToken,
    )
    .option(
      "--encoding <name>",
      "encoding of a file without a byte order mark, such as windows-1252 or shift_jis (default: utf-8)",
      parseEncoding,
    )
    .addOption(
      new Option(
        "--decimal-separator <separator>",
        "decimal separator of the amounts (default: accept both, and reject ambiguous amounts such as 1,250)",
      ).choices(["point", "comma"]),
    )
    .option("--address-column <heading>", "heading of the column with the addresses (default: address)")
    .option("--amount-column <heading>", "heading of the column with the amounts (default: amount)")
    .option("--id-column <heading>", "heading of the column with the rows' ids (default: id)")
    .option("--token-column <heading>", "heading of the column with the tokens (default: token)")
    .option("--name-column <heading>", "heading of the column with the recipients' names (default: name)")
    .option("--dry-run", "check the file and show the totals without sending anything")
    .option(
      "--output <file>",
      "write the status and receipt of each row here (default: wages.RUN.result.csv for wages.csv)",
    )
    .addOption(maxFeeOption())
    .addOption(yesOption())
    .option("--allow-repeats", "pay even if rows appear to repeat payments outside this run");
  addOverwriteOption(payout)
    .addHelpText("after", PAYOUT_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin payout wages.csv --from devnet-0 --run wages-2027-03 --dry-run",
        "mobilecoin payout wages.csv --network testnet --from alice --run wages-2027-03",
        'mobilecoin payout wages.csv --from devnet-0 --run wages-2027-03 --amount-column "Net pay"',
      ),
    )
    .action(async (file: string, options: PayoutOptions) =>
      (await import("./run-payout.ts")).runPayout(context, file, options),
    );
  rejectRepeatedOptions(payout);
}

function parseEncoding(label: string): string {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    throw new InvalidArgumentError(
      "Expected an encoding such as utf-8, windows-1252, windows-1251, macintosh or shift_jis.",
    );
  }
}

/** Accepts only names that every terminal and keyboard produces in the same way. */
function parseRun(text: string): string {
  if (/^[a-z0-9][\w.-]{0,63}$/i.test(text)) return text;
  throw new InvalidArgumentError(
    "Expected up to 64 ASCII letters, digits, periods, hyphens and underscores, such as wages-2027-03.",
  );
}
