import {
  backUpWalletService,
  changeWalletServicePassphrase,
  restoreWalletService,
} from "@mobilecoin-ts/wallet-service";
import type { Command } from "commander";
import { printLine, printTable, type Terminal } from "../terminal.ts";
import { readForeignWallet } from "../wallet-service/foreign-wallet.ts";
import { readNewPassphrase, readPassphrases, tryPassphrases } from "../wallet-service/passphrase.ts";

/** Options of the service itself. */
interface FolderOptions {
  readonly walletDb: string;
  readonly passphraseFile?: string;
}

interface PassphraseOptions extends FolderOptions {
  readonly newPassphraseFile?: string;
}

/** Commands that handle a service's folder, whether it runs or not, and what it can take over. */
export function addWalletServiceKeepingCommands(service: Command, terminal: Terminal): void {
  // The values are with the service's own options of these names.
  const add = (name: string, description: string) =>
    service
      .command(name)
      .description(description)
      .option("--wallet-db <folder>", "of the service (default: wallet-service)");
  add("backup", "write all that a service keeps into one encrypted file, also while it runs")
    .argument("<file>", "is replaced once the new backup is whole")
    .action(async (file: string, _options: unknown, command: Command) => {
      const { walletDb } = command.optsWithGlobals<FolderOptions>();
      printLine(terminal, `${await backUpWalletService(walletDb, file)} records in ${file}`);
    });
  add("restore", "put a backup into a folder without a wallet, for a service to go on with")
    .argument("<file>", "a backup")
    .action(async (file: string, _options: unknown, command: Command) => {
      const { walletDb } = command.optsWithGlobals<FolderOptions>();
      await restoreWalletService(file, walletDb);
      printLine(terminal, `restored to ${walletDb}`);
    });
  add("change-passphrase", "have another passphrase open a service's folder, also while it runs")
    .option("--passphrase-file <file>", "has the present one; else MC_PASSWORD has it, or it is asked for")
    .option("--new-passphrase-file <file>", "has it; else MC_CHANGED_PASSWORD has it, or it is asked for")
    .action(async (_options: unknown, command: Command) => {
      const options = command.optsWithGlobals<PassphraseOptions>();
      const current = await readPassphrases(options.walletDb, options.passphraseFile, terminal);
      const next = await readNewPassphrase(options.newPassphraseFile, terminal);
      await tryPassphrases(current, (passphrase) =>
        changeWalletServicePassphrase(options.walletDb, passphrase, next),
      );
      printLine(terminal, "changed; backups from before open by the former passphrase");
    });
  service
    .command("preview")
    .description("tell what --take-over would take over; changes nothing")
    .argument("<path>", "full-service's database file, or mobilecoind's folder")
    .action((path: string) => preview(path, terminal));
}

async function preview(path: string, terminal: Terminal): Promise<void> {
  using wallet = await readForeignWallet(path);
  const { accounts, gifts, monitors } = wallet;
  printLine(terminal, `${accounts.length} accounts, ${gifts.length} gift codes, ${monitors.length} monitors`);
  const rows = accounts.map(({ id, summary }) => [
    id,
    summary.name,
    `${summary.addressCount}`,
    `${summary.transactionCount}`,
    `${summary.openCount}`,
    `${summary.blockCount}`,
    Array.from(summary.unspent, ([tokenId, value]) => `${tokenId}:${value}`).join(" "),
  ]);
  const columns = ["account", "name", "addresses", "payments", "under way", "blocks", "unspent by token"];
  if (rows.length > 0) printTable(terminal, [columns, ...rows]);
  if (monitors.length === 0) return;
  printTable(terminal, [
    ["monitor", "first subaddress", "subaddresses", "first block"],
    ...monitors.map((monitor) => [
      monitor.name,
      `${monitor.firstSubaddress}`,
      `${monitor.numSubaddresses}`,
      `${monitor.firstBlock}`,
    ]),
  ]);
}
