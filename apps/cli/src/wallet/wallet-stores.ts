import {
  accessSync,
  constants,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmdirSync,
  rmSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import { type AccountKey, shortAddressHash, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerAccess } from "@mobilecoin-ts/sdk";

const WALLETS = "wallets";
const STORE_NAME = /^[0-9a-f]{32}-[0-9a-f]{32}$/;

/**
 * Returns the directory of an account's wallet store, or undefined if the ledger is empty. The directory name is
 * derived from the ledger's first output, so that a wallet never reuses old outputs and payments after a devnet is
 * reset. It is also derived from the account's address instead of its name, because a name can be reassigned to other
 * keys.
 */
export async function walletStoreDirectory(
  dataDir: string,
  ledger: LedgerAccess,
  account: AccountKey | ViewAccountKey,
): Promise<string | undefined> {
  for await (const { outputs } of ledger.blocks(0n, 1n)) {
    const ledgerId = outputs[0]?.publicKey.subarray(0, 16);
    if (ledgerId === undefined) break;
    return join(
      dataDir,
      WALLETS,
      `${bytesToHex(ledgerId)}-${bytesToHex(shortAddressHash(account.defaultSubaddress))}`,
    );
  }
  return undefined;
}

/** Creates a store directory if necessary, and returns whether this process can write to it. */
export function prepareStoreDirectory(directory: string): boolean {
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Deletes the wallet stores in a data directory. Any other files are left in place. */
export function removeWalletStores(dataDir: string): void {
  const parent = join(dataDir, WALLETS);
  if (statSync(parent, { throwIfNoEntry: false })?.isDirectory() !== true) return;
  for (const name of readdirSync(parent)) {
    if (STORE_NAME.test(name)) rmSync(join(parent, name), { recursive: true });
  }
  if (readdirSync(parent).length === 0 && !lstatSync(parent).isSymbolicLink()) rmdirSync(parent);
}
