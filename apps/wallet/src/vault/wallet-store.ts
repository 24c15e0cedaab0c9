import type { VaultWalletOptions } from "./vault.ts";

const PREFIX = "mobilecoin-wallet";
/** Matches the name of a wallet store, and captures its account id. */
const STORE_NAME = new RegExp(`^${PREFIX} ([0-9a-f]{16}) `);

/** Returns the database name for an account's wallet. Each network and each resync has a separate database. */
export function walletStoreName(
  account: string,
  network: VaultWalletOptions["network"],
  resyncCount = 0n,
): string {
  const chain = typeof network === "string" ? network : network.chainId || network.name;
  return `${PREFIX} ${account} ${chain}${resyncCount === 0n ? "" : ` resync ${resyncCount}`}`;
}

/**
 * Deletes the wallet stores of one account, or of all accounts if `account` is omitted. If the browser cannot list
 * databases, the encrypted data remains.
 */
export async function removeWalletStores(account?: string): Promise<void> {
  const databases = (await globalThis.indexedDB?.databases?.()) ?? [];
  for (const { name = "" } of databases) {
    const owner = STORE_NAME.exec(name)?.[1];
    if (owner !== undefined && (account === undefined || owner === account)) indexedDB.deleteDatabase(name);
  }
}
