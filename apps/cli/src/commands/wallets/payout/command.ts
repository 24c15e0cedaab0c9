import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { maxFeeOption, parseToken, yesOption } from "../../../options/payment-options.ts";
import { addOverwriteOption, examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { PayoutOptions } from "./run-payout.ts";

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
    .option("--allow-repeats", "with --yes, pay even if rows appear to repeat earlier payments");
  addOverwriteOption(payout)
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
