import {
  AccountError,
  generateMnemonic,
  type KeyFile,
  type MnemonicKeyFile,
  mnemonicEntropy,
  parseKeyFile,
  type RootEntropyKeyFile,
} from "@mobilecoin-ts/account";
import { bytesToHex, concat, hkdfSha512, u32le } from "@mobilecoin-ts/crypto";
import { accountKeysOf, formatViewKeys, parseViewKeys, type WalletAccount } from "@mobilecoin-ts/sdk";
import { VaultError } from "../error.ts";

/** The view key file of an account whose spend key is on another device. */
interface ViewOnlyAccount {
  readonly kind: "viewKeys";
  readonly file: string;
}

/** The secret from which an account's keys are derived. */
export type AccountSecret = MnemonicKeyFile | RootEntropyKeyFile | ViewOnlyAccount;

export function newSecret(): AccountSecret {
  return { kind: "mnemonic", mnemonic: generateMnemonic(), accountIndex: 0 };
}

/**
 * Parses a recovery phrase in any common format, 64 hex digits of root entropy, or a key file exported by another
 * wallet.
 *
 * @throws VaultError `InvalidPhrase`, `UnsupportedAccountIndex`
 */
export function readSecret(text: string): AccountSecret {
  try {
    const file = parseSecretFile(text);
    if (file.kind === "mnemonic") requireFirstAccount(file.accountIndex);
    if (file.kind !== "privateKeys") return file;
  } catch (error) {
    if (!(error instanceof AccountError)) throw error;
    throw new VaultError("InvalidPhrase", error.message);
  }
  throw new VaultError(
    "InvalidPhrase",
    "the file contains only private keys: use the account's recovery phrase instead",
  );
}

function requireFirstAccount(index: number): void {
  if (index !== 0) throw new VaultError("UnsupportedAccountIndex", `expected account index 0, got ${index}`);
}

/** Checks that a view key file contains keys that a wallet can open. @throws VaultError `InvalidPhrase` */
export async function requireViewKeys(secret: AccountSecret): Promise<void> {
  if (secret.kind !== "viewKeys")
    throw new VaultError("InvalidPhrase", "expected view keys, got spending keys");
  try {
    await accountKeysOf(walletAccountOf(secret));
  } catch (error) {
    throw error instanceof AccountError ? new VaultError("InvalidPhrase", error.message) : error;
  }
}

/** Prefers a secret that can spend, because exports with a recovery phrase often include the view key too. */
function parseSecretFile(text: string): KeyFile | ViewOnlyAccount {
  try {
    return parseKeyFile(text);
  } catch (error) {
    // A file with an invalid spending secret must not be imported as view-only.
    const hasNoSecret = error instanceof AccountError && (error.is("NoMnemonic") || error.is("Json"));
    if (!hasNoSecret || !/"view_private(?:_key)?"/.test(text)) throw error;
    // `parseViewKeys` drops the index.
    requireFirstAccount(Number(/"account_index"\s*:\s*"?(\d+)/.exec(text)?.[1] ?? 0));
    return { kind: "viewKeys", file: formatViewKeys(parseViewKeys(text)) };
  }
}

/** Returns the secret in the units that users write down: words, or groups of four digits. */
export function wordsOf(secret: AccountSecret): readonly string[] {
  if (secret.kind === "viewKeys") return [];
  if (secret.kind === "mnemonic") return secret.mnemonic.split(" ");
  return bytesToHex(secret.rootEntropy).match(/.{4}/g) ?? [];
}

/** Derives an account id of 16 hex digits. It is the same on every device and cannot be computed without the secret. */
export function accountIdOf(secret: AccountSecret): string {
  const id = { salt: "mobilecoin wallet account", info: secret.kind, key: keyOf(secret), length: 8 };
  return bytesToHex(hkdfSha512(id));
}

function keyOf(secret: AccountSecret): Uint8Array {
  if (secret.kind === "mnemonic") return concat(mnemonicEntropy(secret.mnemonic), u32le(secret.accountIndex));
  return secret.kind === "viewKeys" ? parseViewKeys(secret.file).viewPrivate : secret.rootEntropy;
}

export function walletAccountOf(secret: AccountSecret): WalletAccount {
  if (secret.kind === "viewKeys") return parseViewKeys(secret.file);
  return secret.kind === "mnemonic"
    ? { mnemonic: secret.mnemonic, accountIndex: secret.accountIndex }
    : { rootEntropy: secret.rootEntropy };
}
