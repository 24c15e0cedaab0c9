import type { RestoreOptions } from "@mobilecoin-ts/wallet-service";
import { type Command, InvalidArgumentError, Option } from "commander";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { type MigrationOptions, previewMigration, temporaryDirectoryOption } from "./migration-source.ts";
import {
  databaseUrlOption,
  readStoreOptions,
  type StoreOptions,
  storeLocationOf,
  storeNameOf,
} from "./store-location.ts";

/** The options inherited from the `wallet-service` command. */
interface PassphraseOptions {
  readonly passphraseFile?: string;
  readonly newPassphraseFile?: string;
}

const LIFETIME_HELP = `
Pass --transaction-lifetime if a client first used a later tombstone_block, or first built an unsigned transaction (10000
blocks), after the backup. The network's limit is 20160. A value above 0 is stored, so later restores do not need it again.
If the store is too old to have a complete record, pass your clients' longest lifetime, usually 50, to shorten the wait.
Pass 0 only if the service was stopped before the backup, never started again, and was not in doubt after an earlier restore.
`;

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
      .option(
        "--wallet-db <folder>",
        "directory of the wallet store, even if $MC_WALLET_DATABASE_URL is set (default: wallet-service)",
      )
      .addOption(databaseUrlOption());
  add("backup", "back up the wallet store to one encrypted file, even while the service is running")
    .argument("<file>", "backup file; an existing file is replaced only once the new backup is complete")
    .addHelpText(
      "after",
      "\nNeither backup nor restore needs the passphrase, but the restored service does.\n",
    )
    .action(async (file: string) => {
      const { backUpWalletService } = await import("@mobilecoin-ts/wallet-service");
      const location = storeLocationOf(readStoreOptions(service));
      printLine(terminal, `${await backUpWalletService(location, file)} records in ${file}`);
    });
  add("restore", "restore a backup into a directory or database that has no wallet")
    .argument("<file>", "backup file to restore")
    .addOption(createLifetimeOption())
    .addHelpText("after", SECOND_SERVICE_HELP + LIFETIME_HELP)
    .action(async (file: string, restore: RestoreOptions) => {
      const { restoreWalletService } = await import("@mobilecoin-ts/wallet-service");
      const options = readStoreOptions(service);
      await restoreWalletService(file, storeLocationOf(options), restore);
      printLine(terminal, `restored to ${storeNameOf(options)}`);
    });
  add(
    "mark-restored",
    "mark a copied directory or a restored database as outdated, before a service starts on it",
  )
    .addOption(createLifetimeOption())
    .addHelpText(
      "after",
      `${SECOND_SERVICE_HELP}${LIFETIME_HELP}To replace the lifetime of an earlier restore, run this command with the option, and restart the service.\n`,
    )
    .action(async (restore: RestoreOptions) => {
      const { markWalletServiceRestored } = await import("@mobilecoin-ts/wallet-service");
      const options = readStoreOptions(service);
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
    .addHelpText(
      "after",
      `
Afterwards, update the passphrase on every machine, and restart the standbys. With PostgreSQL, a standby exits as soon as its
passphrase is outdated. Also restart the active service unless it uses --passphrase-file, because it reopens the store after an outage.

A passphrase's BOM, surrounding blank lines and carriage returns are ignored, but spaces on its line are part of it. A store that
was encrypted with such characters still opens. To remove them, pass its file as both the current and the new passphrase.
`,
    )
    .action(async (_options: unknown, command: Command) => {
      const { changeWalletServicePassphrase } = await import("@mobilecoin-ts/wallet-service");
      const { readNewPassphrase, readPassphrases, tryPassphrases } = await import("./passphrase.ts");
      const options = { ...command.optsWithGlobals<PassphraseOptions>(), ...readStoreOptions(service) };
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
    .addOption(temporaryDirectoryOption())
    .addHelpText(
      "after",
      `
Set MC_TAKE_OVER_PASSWORD to full-service's MC_PASSWORD, or to mobilecoind's UnlockDb password in hex.
The path may be a symbolic link. full-service 2 and mobilecoind up to 8.0 are supported.

From full-service, the migration copies accounts with their ids and recovery phrases, view-only accounts with their key images,
addresses with their comments, gift codes, and signed transactions with their logs. Pending payments are resubmitted if necessary.
From mobilecoind, it copies monitors with their ids and accounts, and the record of which outputs it tried to spend.
The deposit feed omits the deposits that the old software has found.

Repeating --take-over is harmless: an interrupted migration resumes, nothing is imported twice, and removed items stay removed.
It fails if the old software has scanned more blocks since, so rehearse with a separate store.
To get a removed account's history back, import its keys, and start with --take-over again.

The preview does not know the service's options. A service without a ledger rejects accounts that Fog cannot serve.
If that happens, start it with a ledger, and the migration resumes.
`,
    )
    .action((path: string) => previewMigration(path, service.opts<MigrationOptions>(), terminal));
}

function createLifetimeOption(): Option {
  return new Option(
    "--transaction-lifetime <blocks>",
    "longest lifetime of a transaction that the store lacks; failed payments appear as pending for this many blocks (default: the longest that the store has built, at least 50, or 20160 if the store has no complete record)",
  ).argParser((text) => {
    if (!/^\d+$/.test(text)) throw new InvalidArgumentError("expected a number of blocks");
    return BigInt(text);
  });
}
