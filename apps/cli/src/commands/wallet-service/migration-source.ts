import { statSync } from "node:fs";
import { type ForeignWallet, readFullService, readMobilecoind } from "@mobilecoin-ts/wallet-service";
import { CliError } from "../../core/cli-error.ts";
import { normalizePassphrase } from "../../terminal/secret-text.ts";
import { tryPassphrases } from "./passphrase.ts";

/** The variable that holds the password of the database to migrate. */
const VARIABLE = "MC_TAKE_OVER_PASSWORD";

/**
 * Reads another wallet's database: a full-service file or a mobilecoind directory.
 *
 * @throws WalletServiceError if the database cannot be read; CliError if the path or the password format is invalid
 */
export async function readWalletToMigrate(path: string): Promise<ForeignWallet> {
  const password = process.env[VARIABLE] ?? "";
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined) throw new CliError(`${path} does not exist`);
  // Try the password unchanged first. full-service uses its variable verbatim, so a line break may be part of the
  // password.
  const normalized = normalizePassphrase(password);
  const passwords = normalized === password ? ([password] as const) : ([password, normalized] as const);
  if (entry.isFile()) return tryPassphrases(passwords, (candidate) => readFullService(path, candidate));
  const hex = password.trim();
  if (/^([0-9a-f]{64})?$/i.test(hex)) return readMobilecoind(path, Buffer.from(hex, "hex"));
  throw new CliError("a mobilecoind password must be 32 bytes", {
    advice: `set ${VARIABLE} to the password as 64 hex digits`,
  });
}
