import type { VaultWalletOptions } from "./vault.ts";

const PREFIX = "mobilecoin-wallet";

/** Returns the database name for an account's wallet. Each network and each resync has a separate database. */
export function walletStoreName(
  account: string,
  network: VaultWalletOptions["network"],
  resyncCount = 0n,
): string {
  const chain = typeof network === "string" ? network : network.chainId || network.name;
  return `${PREFIX} ${account} ${chain}${resyncCount === 0n ? "" : ` resync ${resyncCount}`}`;
}

/** Deletes an account's wallet stores. If the browser cannot list databases, the encrypted data remains. */
export async function removeWalletStores(account: string): Promise<void> {
  const databases = (await globalThis.indexedDB?.databases?.()) ?? [];
  const prefix = `${PREFIX} ${account} `;
  for (const { name } of databases) if (name?.startsWith(prefix)) indexedDB.deleteDatabase(name);
}
