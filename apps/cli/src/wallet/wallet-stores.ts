import { hash } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmdirSync,
  rmSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import {
  type AccountKey,
  type PublicAddress,
  shortAddressHash,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { DEVNET_CHAIN_ID, readRevertId } from "@mobilecoin-ts/devnet/access";

const WALLETS = "wallets";
const DEVNET_STORE_NAME = /^[0-9a-f]{32}-[0-9a-f]{32}$/;
const NETWORK_COPY_NAME = /^network-[0-9a-f]{64}\.json$/;
const DEVNET_REMOVAL_NAME = new RegExp(`^removed-${DEVNET_CHAIN_ID}-[0-9a-f]{64}\\.json$`);
const NETWORK_STORE_NAME = /^chain-(.*)-([0-9a-f]{32})$/;

/**
 * Returns the directory of an account's wallet store on a devnet. The name is derived from the ledger's first output and
 * the last revert, so that a wallet never reuses old outputs and payments after a devnet is reset or reverted.
 * Restoring the nodes' ledgers from a backup changes neither, so the user must then delete the devnet's stores.
 */
export function devnetStoreDirectory(
  dataDir: string,
  firstOutput: { readonly publicKey: Uint8Array },
  account: AccountKey | ViewAccountKey,
): string {
  const revertId = hexToBytes(readRevertId(dataDir) ?? "");
  const ledgerId = firstOutput.publicKey.subarray(0, 16).map((byte, i) => byte ^ (revertId[i] ?? 0));
  return storeDirectory(dataDir, bytesToHex(ledgerId), account);
}

/**
 * Returns the directory of an account's wallet store outside a devnet. The name does not depend on a server's response,
 * so a server cannot hide pending payments by reporting another ledger: the wallet rejects that ledger instead.
 */
export function networkStoreDirectory(
  dataDir: string,
  chainId: string,
  account: AccountKey | ViewAccountKey,
): string {
  return storeDirectory(dataDir, `chain-${encodeURIComponent(chainId)}`, account);
}

/** Returns the devnet store that an account has written to last, if any. It needs no access to the ledger. */
export function findLatestDevnetStore(
  dataDir: string,
  account: AccountKey | ViewAccountKey,
): string | undefined {
  const parent = join(dataDir, WALLETS);
  return (existsSync(parent) ? readdirSync(parent) : [])
    .filter((name) => DEVNET_STORE_NAME.test(name) && name.endsWith(identifyAccount(account)))
    .map((name) => join(parent, name))
    .sort((a, b) => statSync(a).mtimeMs - statSync(b).mtimeMs)
    .at(-1);
}

/** Returns the path of the stored description of a network. Its name is hashed, because a URL can contain credentials. */
export function networkCopyPath(dataDir: string, name: string): string {
  return join(dataDir, WALLETS, `network-${hash("sha256", name)}.json`);
}

/** Returns the path of the record of a removed account. Its name depends on the address's keys, but not on its Fog. */
export function removedAddressPath(dataDir: string, chainId: string, address: PublicAddress): string {
  const keys = hash("sha256", bytesToHex(address.viewPublicKey) + bytesToHex(address.spendPublicKey));
  return join(dataDir, WALLETS, `removed-${encodeURIComponent(chainId)}-${keys}.json`);
}

/** Returns the ids of the chains on which an address has a wallet store, excluding devnets. */
export function listStoredChains(dataDir: string, address: PublicAddress): readonly string[] {
  const parent = join(dataDir, WALLETS);
  const id = bytesToHex(shortAddressHash(address));
  return (existsSync(parent) ? readdirSync(parent) : []).flatMap((name) => {
    const [, chainId = "", owner] = NETWORK_STORE_NAME.exec(name) ?? [];
    return owner === id ? [decodeURIComponent(chainId)] : [];
  });
}

/** Identifies the account by its address instead of its name, because a name can be reassigned to other keys. */
function identifyAccount(account: AccountKey | ViewAccountKey): string {
  return bytesToHex(shortAddressHash(account.defaultSubaddress));
}

function storeDirectory(dataDir: string, ledgerId: string, account: AccountKey | ViewAccountKey): string {
  return join(dataDir, WALLETS, `${ledgerId}-${identifyAccount(account)}`);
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

/** Deletes the devnet wallet stores, descriptions and removal records in a data directory. Any other files are left in place. */
export function removeWalletStores(dataDir: string): void {
  const parent = join(dataDir, WALLETS);
  if (statSync(parent, { throwIfNoEntry: false })?.isDirectory() !== true) return;
  for (const name of readdirSync(parent)) {
    if ([DEVNET_STORE_NAME, NETWORK_COPY_NAME, DEVNET_REMOVAL_NAME].some((kind) => kind.test(name)))
      rmSync(join(parent, name), { recursive: true });
  }
  if (readdirSync(parent).length === 0 && !lstatSync(parent).isSymbolicLink()) rmdirSync(parent);
}
