import { SdkError } from "@mobilecoin-ts/sdk";
import { openSecret } from "@mobilecoin-ts/sdk/internal/keyring";
import { VaultError } from "../error.ts";

export { HASH_COST, type HashCost, sealSecret as sealKey } from "@mobilecoin-ts/sdk/internal/keyring";

const KEY_LENGTH = 32;

/** Decrypts the vault key from a keyring. @throws VaultError `WrongPassphrase`, `Damaged`, `TooNew` */
export async function openKey(bytes: Uint8Array, password: string): Promise<Uint8Array> {
  try {
    return await openSecret(bytes, password, KEY_LENGTH);
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    if (error.code === "WrongPassword") throw wrongPassword();
    if (error.code === "StoreTooNew")
      throw tooNew("vault", Number(error.data.version), Number(error.data.known));
    throw damaged();
  }
}

export function wrongPassword(): VaultError {
  return new VaultError("WrongPassphrase", "incorrect password; nothing was changed");
}

function damaged(): VaultError {
  return new VaultError(
    "Damaged",
    "the vault's key record is damaged: restore from a backup or the recovery phrase",
    { data: { what: "keyring" } },
  );
}

/** Returns the error for a vault or backup written by a newer version of the wallet. */
export function tooNew(what: string, version: number, known: number): VaultError {
  return new VaultError(
    "TooNew",
    `this ${what} was written by a newer version of the wallet (format ${version}, supported up to ${known}): reload the page to update; nothing was changed`,
    { data: { version, known } },
  );
}
