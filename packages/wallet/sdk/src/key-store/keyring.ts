/**
 * Encrypts a fixed-length secret with a password, for the web wallet's vault and for `browserKeyStore`. The format is
 * released, so a change needs a new version.
 */
import { aesGcm, concat } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire/internal";
import { argon2id } from "hash-wasm";
import { SdkError } from "../error.ts";

/** The Argon2id parameters (with one lane) that determine the cost of a password guess. */
export interface HashCost {
  readonly memoryKib: number;
  readonly passes: number;
}

/** A secret, encrypted with a key derived from the password. */
interface Keyring extends HashCost {
  readonly version: number;
  readonly salt: Uint8Array;
  /** The AES-256-GCM nonce, ciphertext and tag. */
  readonly sealedKey: Uint8Array;
}

const keyringCodec: Codec<Keyring> = message("Keyring", {
  version: f.uint32(1),
  memoryKib: f.uint32(2),
  passes: f.uint32(3),
  salt: f.bytes(4),
  sealedKey: f.bytes(5),
});

const VERSION = 1;
const KEY_LENGTH = 32;
const SALT_LENGTH = 16;
const NONCE_LENGTH = 12;
const TAG_LENGTH = 16;

/** OWASP's recommended cost, which takes a third of a second on a slow phone. */
export const HASH_COST: HashCost = { memoryKib: 19 * 1024, passes: 2 };

/** The maximum accepted cost. This module never writes higher values, and they could exceed a phone's resources. */
const MAX_COST: HashCost = { memoryKib: 256 * 1024, passes: 16 };

/** Encrypts a secret with a password and returns the encoded keyring. */
export async function sealSecret(secret: Uint8Array, password: string, cost: HashCost): Promise<Uint8Array> {
  const salt = systemRandom(SALT_LENGTH);
  const nonce = systemRandom(NONCE_LENGTH);
  const sealed = aesGcm.encrypt(await passwordKey(password, salt, cost), nonce, salt, secret);
  return keyringCodec.encode({ version: VERSION, ...cost, salt, sealedKey: concat(nonce, sealed) });
}

/** Decrypts a secret of `length` bytes. @throws SdkError `WrongPassword`, `StoreDamaged`, `StoreTooNew` */
export async function openSecret(bytes: Uint8Array, password: string, length: number): Promise<Uint8Array> {
  const { salt, sealedKey, ...cost } = readKeyring(bytes, length);
  // Argon2id rejects an empty password with its own error.
  if (password === "") throw wrongPassword();
  const key = await passwordKey(password, salt, cost);
  try {
    return aesGcm.decrypt(key, sealedKey.subarray(0, NONCE_LENGTH), salt, sealedKey.subarray(NONCE_LENGTH));
  } catch {
    throw wrongPassword();
  }
}

function wrongPassword(): SdkError {
  return new SdkError("WrongPassword", "incorrect password; nothing was changed");
}

function readKeyring(bytes: Uint8Array, length: number): Keyring {
  let keyring: Keyring;
  try {
    keyring = keyringCodec.decode(bytes);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw damaged();
  }
  if (keyring.version > VERSION) {
    throw new SdkError(
      "StoreTooNew",
      `the key store was written by a newer version of this app (format ${keyring.version}, supported up to ${VERSION}): reload the page to update`,
      { data: { version: keyring.version, known: VERSION } },
    );
  }
  const isValid =
    keyring.version === VERSION &&
    keyring.memoryKib >= 8 &&
    keyring.memoryKib <= MAX_COST.memoryKib &&
    keyring.passes >= 1 &&
    keyring.passes <= MAX_COST.passes &&
    keyring.salt.length === SALT_LENGTH &&
    keyring.sealedKey.length === NONCE_LENGTH + length + TAG_LENGTH;
  if (!isValid) throw damaged();
  return keyring;
}

function damaged(): SdkError {
  return new SdkError(
    "StoreDamaged",
    "the key store is damaged: delete it, and restore the wallet from its backup",
  );
}

/** Derives a key from the password, normalized so that equivalent Unicode sequences match. */
function passwordKey(
  password: string,
  salt: Uint8Array,
  { memoryKib, passes }: HashCost,
): Promise<Uint8Array> {
  return argon2id({
    password: password.normalize("NFKC"),
    salt,
    parallelism: 1,
    iterations: passes,
    memorySize: memoryKib,
    hashLength: KEY_LENGTH,
    outputType: "binary",
  });
}
