import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { deviceEmulatorOption } from "../../../options/device-options.ts";
import { addFogOptions, addJsonOption, examples, parseWholeNumber } from "../../../options/shared-options.ts";
import {
  type AccountOptions,
  addAccountOptions,
  addWalletOptions,
  fogOnlyOption,
  ledgerDbOption,
  sinceOption,
  type WalletOptions,
} from "../../../options/wallet-options.ts";
import type { ImportOptions, NewOptions, SubaddressOptions } from "./account-tool.ts";
import type { ChangePassphraseOptions, RemoveOptions, ShowPhraseOptions } from "./manage-account.ts";

const NO_FOG = "use an address without the network's Fog service, and find payments by scanning blocks";

const ACCOUNT_HELP = `
Key files are in accounts/ in the data directory, and only their owner can read them. They are encrypted,
except on a devnet (chain id "local" with simulated attestation). An account works only on the chain that
it was added for. Each account's scan results and payments are in wallets/, encrypted under its view key.
Only send, payout and cancel submit transactions.`;

const IMPORT_HELP = `
A recovery phrase gets an address with the network's Fog service, and a key file keeps its address. Without
Fog, the first sync downloads every block unless you pass --since. On a devnet, it always starts at block 0.

With Fog, the first sync also runs a recovery scan, which finds funds that the keys received without Fog. If
that would download more than 50 MB, it needs --since or --fog-only, here or on account balance, and a terminal
asks. Only send --all, account remove and a command with --since continue a finished scan to the latest block.

For a Ledger device, only the view keys are stored, in accounts/NAME.ledger-device.json.`;

const ADDRESS_HELP = `
Only the passphrase detects an edited key file, so a terminal asks for it. A script without a passphrase gets
the default address with a warning. A Fog account has only the subaddresses 0 to 99, and those that it has recorded.`;

const BALANCE_HELP = `
The wallet searches subaddresses 0 to 99, and those in accounts/NAME.subaddresses/. Without Fog, it also
searches the 100 after each one that was paid. To add another that you have handed out, run:
mobilecoin account address NAME --subaddress N --issued-earlier

JSON fields that mark an incomplete balance:
  mayBeIncomplete        the account may have more funds; standard error has the reason and the remedy
  firstBlock             the blocks before this one were not scanned
  untrackedSubaddresses  the account was paid at subaddresses whose index is unknown
  unverified             the funds that a Ledger device has not checked yet`;

const NEW_SUBADDRESS_HELP = `
The command syncs the account, so pass its --network. It continues above the highest subaddress that was ever
paid. After a restore, it can repeat a subaddress that was handed out but never paid. A Fog account has only
the subaddresses 0 to 99, because a restore searches no others. For more, use the wallet service.`;

const REMOVE_HELP = `
The check syncs the account, so pass its --network. If you have forgotten the passphrase, pass both --offline
and --force. The payment records stay in wallets/, so that no payment is repeated if you import the account again.`;

/** Adds `mobilecoin account` and its subcommands. */
export function addAccountCommands(program: Command, context: CommandContext): void {
  const load = async (options: AccountOptions) =>
    (await import("./account-tool.ts")).AccountTool.open(context, options);
  const manage = () => import("./manage-account.ts");
  const scopeFor = async (options: AccountOptions) =>
    (await import("../../../wallet/wallet-scope.ts")).resolveScope(context, options);
  const account = program
    .command("account")
    .description("create, import, inspect and remove accounts")
    .addHelpText("after", ACCOUNT_HELP);

  addAccountOptions(account.command("new <name>"))
    .description("create an account with a new recovery phrase")
    .option("--no-fog", NO_FOG)
    .addHelpText(
      "after",
      examples("mobilecoin account new alice", "mobilecoin account new alice --network testnet"),
    )
    .action(async (name: string, options: NewOptions) => (await load(options)).make(name, options));

  addAccountOptions(account.command("import <name>"))
    .description(
      "import an account from its recovery phrase (prompted for, or read from standard input), a key file or a Ledger device",
    )
    .option(
      "--file <path>",
      "key file written by this program, the reference tools or another wallet, or a file that contains the recovery phrase",
    )
    .addOption(
      new Option(
        "--ledger-device",
        "import the view keys of a Ledger hardware wallet, which then signs the account's payments",
      ).conflicts("file"),
    )
    .addOption(
      new Option(
        "--device-fog",
        "give a Ledger account a Fog address, which briefly exposes its spend key to this computer",
      )
        .implies({ ledgerDevice: true })
        .conflicts(["file", "fog"]),
    )
    .addOption(deviceEmulatorOption())
    .option("--no-fog", NO_FOG)
    .addOption(sinceOption())
    .addOption(fogOnlyOption().conflicts("ledgerDevice"))
    .option(
      "--move-fog",
      "accept a new address, if the account had a different Fog when it was removed from this data directory",
    )
    .option(
      "--index <n>",
      "account index within the recovery phrase (default: the file's index, or 0)",
      parseAccountIndex,
    )
    .addHelpText("after", IMPORT_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin account import alice",
        "mobilecoin account import alice < phrase.txt",
        "mobilecoin account import bob --file account_keys_0.json",
        "mobilecoin account import savings --ledger-device",
      ),
    )
    .action(async (name: string, options: ImportOptions) => (await load(options)).import(name, options));

  addJsonOption(addAccountOptions(account.command("list")))
    .description("list the accounts in the data directory")
    .action(async (options: AccountOptions) => (await load(options)).list(options));

  addSubaddressOption(addJsonOption(addAccountOptions(account.command("address <name>"))))
    .description("show the account's receiving address")
    .addOption(
      new Option("--verify", "explain how to compare the address with a Ledger device's screen").conflicts(
        "subaddress",
      ),
    )
    .option(
      "--issued-earlier",
      "add a Fog account's subaddress from 100 on that you have already handed out, so that its payments are found",
    )
    .addHelpText("after", ADDRESS_HELP)
    .addHelpText(
      "after",
      examples("mobilecoin account address alice", "mobilecoin account address alice --subaddress 5"),
    )
    .action(async (name: string, options: SubaddressOptions) => (await load(options)).address(name, options));

  addSubaddressOption(addWalletOptions(account.command("balance <name>")))
    .description("show an account's balance across all subaddresses, scanning with its view key")
    .option(
      "--search-subaddresses <count>",
      "search this many subaddresses if the account was paid at an unknown one",
      parseWholeNumber(0, Number.MAX_SAFE_INTEGER),
    )
    .addOption(fogOnlyOption())
    .addHelpText("after", BALANCE_HELP)
    .addHelpText(
      "after",
      examples("mobilecoin account balance devnet-0", "mobilecoin account balance alice --subaddress shop"),
    )
    .action(async (name: string, options: SubaddressOptions) => (await load(options)).balance(name, options));

  addWalletOptions(account.command("subaddresses <name>"))
    .description("list an account's subaddresses with the amount received and the balance of each")
    .addHelpText("after", examples("mobilecoin account subaddresses alice"))
    .action(async (name: string, options: WalletOptions) =>
      (await load(options)).subaddresses(name, options),
    );

  addWalletOptions(account.command("new-subaddress <name> [for]"))
    .description("create and name an account's next subaddress, for example one per customer")
    .addHelpText("after", NEW_SUBADDRESS_HELP)
    .addHelpText(
      "after",
      examples("mobilecoin account new-subaddress alice", "mobilecoin account new-subaddress alice shop"),
    )
    .action(async (name: string, subaddress: string | undefined, options: WalletOptions) =>
      (await load(options)).makeSubaddress(name, subaddress, options),
    );

  addAccountOptions(account.command("show-phrase <name>"))
    .description("show an account's recovery phrase, after a confirmation")
    .option("--reveal", "print the recovery phrase without a confirmation, even to a file or a pipe")
    .addHelpText("after", examples("mobilecoin account show-phrase alice"))
    .action(async (name: string, options: ShowPhraseOptions) =>
      (await manage()).showPhrase(await scopeFor(options), name, options),
    );

  addAccountOptions(account.command("change-passphrase <name>"))
    .alias("change-password")
    .description(
      "change the password that encrypts an account's key file, or set one if it has none; earlier copies of the file are not affected",
    )
    .option(
      "--new-passphrase-file <file>",
      "read the new passphrase from this file (default: $MC_CHANGED_PASSWORD, or prompt)",
    )
    .addHelpText("after", examples("mobilecoin account change-passphrase alice"))
    .action(async (name: string, options: ChangePassphraseOptions) =>
      (await manage()).changePassphrase(await scopeFor(options), name, options),
    );

  addFogOptions(addAccountOptions(account.command("remove <name>")))
    .description("delete an account's keys from this computer, after checking for funds and pending payments")
    .addOption(ledgerDbOption())
    .option("-y, --yes", "remove the account without a confirmation, unless there is a warning")
    .option("--force", "remove the account without a confirmation, even if there is a warning")
    .option("--offline", "skip the check for funds and pending payments, which counts as a warning")
    .addHelpText("after", REMOVE_HELP)
    .addHelpText("after", examples("mobilecoin account remove alice --network testnet"))
    .action(async (name: string, options: RemoveOptions) =>
      (await manage()).removeAccount(await scopeFor(options), name, options),
    );
}

function addSubaddressOption(command: Command): Command {
  return command.option("--subaddress <which>", "subaddress index or name");
}

function parseAccountIndex(text: string): number {
  if (!/^\d{1,10}$/.test(text) || Number(text) > 0xffff_ffff) {
    throw new InvalidArgumentError("Expected a whole number. Most accounts use index 0.");
  }
  return Number(text);
}
