import { UserError } from "@mobilecoin-ts/operations";
import type { StoreLocation } from "@mobilecoin-ts/wallet-service";
import { type Command, InvalidArgumentError, Option } from "commander";

/** The options that select the wallet service's store. */
export interface StoreOptions {
  readonly walletDb: string;
  readonly walletDatabaseUrl?: string | undefined;
}

/** Returns the `--wallet-database-url` option. */
export function databaseUrlOption(): Option {
  return new Option(
    "--wallet-database-url <url>",
    "store the encrypted wallet in this PostgreSQL database instead of the wallet directory",
  )
    .env("MC_WALLET_DATABASE_URL")
    .argParser((text) => {
      // libpq would treat an empty string as the default database, which would silently open a different wallet.
      if (text.trim() === "") throw new InvalidArgumentError("Expected a PostgreSQL connection string.");
      return text.trim();
    });
}

/** Returns the store of a maintenance command, for which `--wallet-db` has no other purpose, and so overrides the variable. */
export function readStoreOptions(service: Command): StoreOptions {
  const { walletDb, walletDatabaseUrl } = service.opts<StoreOptions>();
  return { walletDb, walletDatabaseUrl: hasFlagAndVariable(service) ? undefined : walletDatabaseUrl };
}

/**
 * Checks that the variable does not hide the store in the directory that a service was given. A directory without a store
 * is valid, because a service on PostgreSQL keeps its ledger there.
 *
 * @throws UserError
 */
export async function requireOneStore(service: Command): Promise<void> {
  if (!hasFlagAndVariable(service)) return;
  const { walletDb } = service.opts<StoreOptions>();
  const { walletServiceExists } = await import("@mobilecoin-ts/wallet-service");
  if (!(await walletServiceExists(walletDb))) return;
  throw new UserError(
    `--wallet-db ${walletDb} contains a wallet, but MC_WALLET_DATABASE_URL selects another store`,
    {
      advice:
        "to use the directory, unset the variable; to use the database, choose another directory, or pass --wallet-database-url",
      exitCode: 2,
    },
  );
}

function hasFlagAndVariable(service: Command): boolean {
  return (
    service.getOptionValueSource("walletDb") === "cli" &&
    service.getOptionValueSource("walletDatabaseUrl") === "env"
  );
}

export function storeLocationOf({ walletDb, walletDatabaseUrl }: StoreOptions): StoreLocation {
  return walletDatabaseUrl === undefined ? walletDb : { databaseUrl: walletDatabaseUrl };
}

/** Returns a name for the store that is safe to print. A database URL may contain a password. */
export function storeNameOf({ walletDb, walletDatabaseUrl }: StoreOptions): string {
  return walletDatabaseUrl === undefined ? walletDb : "the wallet database";
}
