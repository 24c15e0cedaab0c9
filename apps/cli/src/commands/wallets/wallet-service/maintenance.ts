import type { RestoreOptions } from "@mobilecoin-ts/wallet-service";
import { type Command, InvalidArgumentError, Option } from "commander";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { previewMigration } from "./migration-source.ts";
import { databaseUrlOption, type StoreOptions, storeLocationOf, storeNameOf } from "./store-location.ts";

/** The options inherited from the `wallet-service` command. */
interface PassphraseOptions extends StoreOptions {
  readonly passphraseFile?: string;
  readonly newPassphraseFile?: string;
}

const SECOND_SERVICE_HELP = `
To test a backup while the original runs, start the restored service with --offline.
Otherwise, it sends events to the original's webhooks, and spends outputs that the original also uses.
In a recovery, stop the original, and pass --no-move-invoice-funds until it can never start again.
A restored account assigns no address sequentially until you call set_next_subaddress_index.
`;

/** Adds the commands for backing up, restoring and re-encrypting a wallet store, and for previewing a migration. */
export function addMaintenanceCommands(service: Command, terminal: Terminal): void {
  // The parent command defines options with the same names, so the values are parsed into the parent's options.
  const add = (name: string, description: string) =>
    service
      .command(name)
      .description(description)
      .option("--wallet-db <folder>", "directory of the wallet store (default: wallet-service)")
      .addOption(databaseUrlOption());
  add("backup", "back up the wallet store to one encrypted file, even while the service is running")
    .argument("<file>", "backup file; an existing file is replaced only once the new backup is complete")
    .action(async (file: string, _options: unknown, command: Command) => {
      const { backUpWalletService } = await import("@mobilecoin-ts/wallet-service");
      const location = storeLocationOf(command.optsWithGlobals<StoreOptions>());
      printLine(terminal, `${await backUpWalletService(location, file)} records in ${file}`);
    });
  add("restore", "restore a backup into a directory or database that has no wallet")
    .argument("<file>", "backup file to restore")
    .addOption(createLifetimeOption())
    .addHelpText("after", SECOND_SERVICE_HELP)
    .action(async (file: string, restore: RestoreOptions, command: Command) => {
      const { restoreWalletService } = await import("@mobilecoin-ts/wallet-service");
      const options = command.optsWithGlobals<StoreOptions>();
      await restoreWalletService(file, storeLocationOf(options), restore);
      printLine(terminal, `restored to ${storeNameOf(options)}`);
    });
  add(
    "mark-restored",
    "mark a copied directory or a restored database as outdated, before a service starts on it",
  )
    .addOption(createLifetimeOption())
    .addHelpText("after", SECOND_SERVICE_HELP)
    .action(async (restore: RestoreOptions, command: Command) => {
      const { markWalletServiceRestored } = await import("@mobilecoin-ts/wallet-service");
      const options = command.optsWithGlobals<StoreOptions>();
      await markWalletServiceRestored(storeLocationOf(options), restore);
      printLine(terminal, `marked ${storeNameOf(options)} as restored; this applies from the next start`);
    });
  add("change-passphrase", "change the passphrase of the wallet store, even while the service is running")
    .option(
      "--passphrase-file <file>",
      "read the current passphrase from this file (default: $MC_PASSWORD, or prompt)",
    )
    .option(
      "--new-passphrase-file <file>",
      "read the new passphrase from this file (default: $MC_CHANGED_PASSWORD, or prompt)",
    )
    .action(async (_options: unknown, command: Command) => {
      const { changeWalletServicePassphrase } = await import("@mobilecoin-ts/wallet-service");
      const { readNewPassphrase, readPassphrases, tryPassphrases } = await import("./passphrase.ts");
      const options = command.optsWithGlobals<PassphraseOptions>();
      const current = await readPassphrases(storeLocationOf(options), options.passphraseFile, terminal);
      const next = await readNewPassphrase(options.newPassphraseFile, terminal);
      await tryPassphrases(current, (passphrase) =>
        changeWalletServicePassphrase(storeLocationOf(options), passphrase, next),
      );
      printLine(terminal, "passphrase changed; earlier backups still require the old passphrase");
    });
  service
    .command("accept-lost-writes")
    .description("resume after the wallet database has failed over to a replica that lacks recent writes")
    .addOption(databaseUrlOption())
    .addOption(createLifetimeOption())
    .addHelpText(
      "after",
      `
The effect is that of restoring a backup: recent accounts, address assignments and key revocations are missing.
Stop your clients first, and repeat those changes.
An account assigns no address sequentially until you call set_next_subaddress_index.
`,
    )
    .action(async (restore: RestoreOptions, command: Command) => {
      const { acceptLostWrites } = await import("@mobilecoin-ts/wallet-service");
      const { walletDatabaseUrl } = command.optsWithGlobals<StoreOptions>();
      if (walletDatabaseUrl === undefined)
        return command.error("error: required option '--wallet-database-url <url>' not specified");
      const isAccepted = await acceptLostWrites(walletDatabaseUrl, restore);
      printLine(
        terminal,
        isAccepted
          ? "accepted; a waiting service now starts"
          : "no lost writes were reported; nothing was changed",
      );
    });
  service
    .command("preview")
    .description("run the checks of --take-over and show what it would migrate, without changing anything")
    .argument("<path>", "full-service's database file, or mobilecoind's database directory")
    .action((path: string) => previewMigration(path, terminal));
}

function createLifetimeOption(): Option {
  return new Option(
    "--transaction-lifetime <blocks>",
    "longest lifetime of a transaction that the store lacks; failed payments appear as pending for this many blocks (default: the longest that the store has built, at least 50; 20160 for a store from release 0.4)",
  ).argParser((text) => {
    if (!/^\d+$/.test(text)) throw new InvalidArgumentError("expected a number of blocks");
    return BigInt(text);
  });
}
