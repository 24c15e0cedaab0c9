import { statSync } from "node:fs";
import { type ForeignWallet, readFullService, readMobilecoind } from "@mobilecoin-ts/wallet-service";
import { CliError } from "../cli-error.ts";
import { normalizePassphrase } from "../secret-text.ts";
import { tryPassphrases } from "./passphrase.ts";

/** Has the password of the database that is to be taken over. */
const VARIABLE = "MC_TAKE_OVER_PASSWORD";

/**
 * What another wallet program has in its database: full-service in a file, mobilecoind in a folder.
 *
 * @throws WalletServiceError as the readers; CliError
 */
export async function readForeignWallet(path: string): Promise<ForeignWallet> {
  const password = process.env[VARIABLE] ?? "";
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined) throw new CliError(`${path} is not there`);
  // full-service uses its variable verbatim, so a line break may really be part of the password.
  const normalized = normalizePassphrase(password);
  const passwords = normalized === password ? ([password] as const) : ([password, normalized] as const);
  if (entry.isFile()) return tryPassphrases(passwords, (candidate) => readFullService(path, candidate));
  const hex = password.trim();
  if (/^([0-9a-f]{64})?$/i.test(hex)) return readMobilecoind(path, Buffer.from(hex, "hex"));
  throw new CliError("a password of mobilecoind has 32 bytes", {
    advice: `set ${VARIABLE} to their 64 hexadecimal digits`,
  });
}
