import type { StoreLocation } from "@mobilecoin-ts/wallet-service";
import { InvalidArgumentError, Option } from "commander";

/** The options that select the wallet service's store. */
export interface StoreOptions {
  readonly walletDb: string;
  readonly walletDatabaseUrl?: string;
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

export function storeLocationOf({ walletDb, walletDatabaseUrl }: StoreOptions): StoreLocation {
  return walletDatabaseUrl === undefined ? walletDb : { databaseUrl: walletDatabaseUrl };
}

/** Returns a name for the store that is safe to print. A database URL may contain a password. */
export function storeNameOf({ walletDb, walletDatabaseUrl }: StoreOptions): string {
  return walletDatabaseUrl === undefined ? walletDb : "the wallet database";
}
