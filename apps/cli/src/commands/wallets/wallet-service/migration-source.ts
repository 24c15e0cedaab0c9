import { statSync } from "node:fs";
import { UserError } from "@mobilecoin-ts/operations";
import type { ForeignWallet } from "@mobilecoin-ts/wallet-service";
import { Option } from "commander";
import { normalizePassphrase } from "../../../terminal/secret-text.ts";
import { printLine, printTable, type Terminal } from "../../../terminal/terminal.ts";

/** The variable that holds the password of the database to migrate. */
const VARIABLE = "MC_TAKE_OVER_PASSWORD";

export interface MigrationOptions {
  readonly takeOverTempDir?: string;
}

/** Returns the `--take-over-temp-dir` option. */
export function temporaryDirectoryOption(): Option {
  return new Option(
    "--take-over-temp-dir <folder>",
    "directory for an unencrypted copy of a full-service database of more than 896 MiB; use an encrypted or in-memory file system (default: the copy is in memory)",
  );
}

/**
 * Reads another wallet's database: a full-service file or a mobilecoind directory.
 *
 * @throws WalletServiceError if the database cannot be read; UserError if the path or the password format is invalid
 */
export async function readWalletToMigrate(
  path: string,
  { takeOverTempDir }: MigrationOptions,
): Promise<ForeignWallet> {
  const { readFullService, readMobilecoind } = await import("@mobilecoin-ts/wallet-service");
  const { tryPassphrases } = await import("./passphrase.ts");
  const password = process.env[VARIABLE] ?? "";
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined) throw new UserError(`${path} does not exist`);
  if (takeOverTempDir !== undefined && !statSync(takeOverTempDir, { throwIfNoEntry: false })?.isDirectory())
    throw new UserError(`--take-over-temp-dir must be an existing directory, got ${takeOverTempDir}`, {
      exitCode: 2,
    });
  // Try the password unchanged first. full-service uses its variable verbatim, so a line break may be part of the
  // password.
  const normalized = normalizePassphrase(password);
  const passwords = normalized === password ? ([password] as const) : ([password, normalized] as const);
  if (entry.isFile())
    return tryPassphrases(passwords, (candidate) => readFullService(path, candidate, takeOverTempDir));
  const hex = password.trim();
  if (/^([0-9a-f]{64})?$/i.test(hex)) return readMobilecoind(path, Buffer.from(hex, "hex"));
  throw new UserError("a mobilecoind password must be 32 bytes", {
    advice: `set ${VARIABLE} to the password as 64 hex digits`,
  });
}

/** Reads all of a database as a migration would, and prints its contents. Throws the same errors as the migration. */
export async function previewMigration(
  path: string,
  options: MigrationOptions,
  terminal: Terminal,
): Promise<void> {
  const { checkMigration, monitorIdOf } = await import("@mobilecoin-ts/wallet-service");
  using wallet = await readWalletToMigrate(path, options);
  const { accounts, gifts, monitors } = wallet;
  const pendingCounts = await checkMigration(wallet);
  printLine(terminal, `${accounts.length} accounts, ${gifts.length} gift codes, ${monitors.length} monitors`);
  if (accounts.length > 0) {
    printTable(terminal, [
      ["account", "name", "addresses", "payments", "pending", "blocks", "unspent by token"],
      ...accounts.map(({ id, summary }) => [
        id,
        summary.name,
        `${summary.addressCount}`,
        `${summary.transactionCount}`,
        `${pendingCounts.get(id)}`,
        `${summary.blockCount}`,
        formatBalances(summary.unspent),
      ]),
    ]);
  }
  if (monitors.length > 0) {
    printTable(terminal, [
      ["monitor", "first subaddress", "subaddresses", "first block", "id", "blocks", "unspent by token"],
      ...monitors.map(({ snapshot, ...monitor }) => [
        monitor.name,
        `${monitor.firstSubaddress}`,
        `${monitor.numSubaddresses}`,
        `${monitor.firstBlock}`,
        Buffer.from(monitorIdOf({ ...monitor, address: monitor.accountKey.defaultSubaddress })).toString(
          "hex",
        ),
        `${snapshot?.blockCount ?? "unknown"}`,
        snapshot ? formatBalances(snapshot.unspent) : "unknown",
      ]),
    ]);
  }
}

function formatBalances(balances: ReadonlyMap<bigint, bigint>): string {
  return Array.from(balances, ([tokenId, value]) => `${tokenId}:${value}`).join(" ");
}
