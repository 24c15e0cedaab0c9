import { scryptSync } from "node:crypto";
import {
  accountKeyOfKeyFile,
  encodePrintable,
  formatKeyFile,
  type KeyFile,
  parseKeyFile,
} from "@mobilecoin-ts/account";
import { aesGcm, bytesToHex, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { UserError } from "@mobilecoin-ts/operations";
import { z } from "zod";

/** The scrypt parameters of format version 1. Each passphrase guess needs 128 MiB of memory. */
const SCRYPT = { N: 2 ** 17, r: 8, p: 1, maxmem: 2 ** 28 };

const schema = z.object({
  version: z.literal(1, "unknown format version; upgrade this program"),
  address: z.string(),
  salt: z.hex().length(64),
  nonce: z.hex().length(24),
  ciphertext: z.hex(),
});

/** A key file under AES-256-GCM. The address is readable without the passphrase, and decryption authenticates it. */
export type EncryptedKeyFile = z.infer<typeof schema>;

/** Returns the JSON text of a key file that is encrypted with a passphrase. */
export function encryptKeyFile(keyFile: KeyFile, passphrase: string): string {
  const address = encodePrintable({
    kind: "publicAddress",
    address: accountKeyOfKeyFile(keyFile).defaultSubaddress,
  });
  const salt = systemRandom(32);
  const nonce = systemRandom(12);
  const ciphertext = aesGcm.encrypt(
    deriveKey(passphrase, salt),
    nonce,
    utf8(address),
    utf8(formatKeyFile(keyFile)),
  );
  const file: EncryptedKeyFile = {
    version: 1,
    address,
    salt: bytesToHex(salt),
    nonce: bytesToHex(nonce),
    ciphertext: bytesToHex(ciphertext),
  };
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

/** Returns whether text is meant to be an encrypted key file, even if it is malformed. */
export function isEncryptedKeyFile(text: string): boolean {
  return /"ciphertext"\s*:/.test(text);
}

/** Parses an encrypted key file without decrypting it. @throws Error if the text has another format. */
export function parseEncryptedKeyFile(text: string): EncryptedKeyFile {
  const { data, error } = schema.safeParse(JSON.parse(text));
  if (error !== undefined) throw new Error(z.prettifyError(error));
  return data;
}

/** Decrypts a key file. @throws UserError if the passphrase is wrong or the file was modified. */
export function decryptKeyFile(
  { address, salt, nonce, ciphertext }: EncryptedKeyFile,
  passphrase: string,
): KeyFile {
  const key = deriveKey(passphrase, hexToBytes(salt));
  let plaintext: Uint8Array;
  try {
    plaintext = aesGcm.decrypt(key, hexToBytes(nonce), utf8(address), hexToBytes(ciphertext));
  } catch {
    throw new UserError("wrong passphrase, or the key file was modified", {
      advice: "check the passphrase, or import the recovery phrase under another name",
    });
  }
  return parseKeyFile(new TextDecoder().decode(plaintext));
}

function deriveKey(passphrase: string, salt: Uint8Array): Uint8Array {
  return new Uint8Array(scryptSync(passphrase.normalize("NFKC"), salt, 32, SCRYPT));
}
