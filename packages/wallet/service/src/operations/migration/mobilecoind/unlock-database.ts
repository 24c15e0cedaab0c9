/** The format versions and the encryption of mobilecoind's database (03 section 2.16.2). */
import { argon2Sync } from "node:crypto";
import { aesGcm, blake2b512, concat, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import type { OldDataFile } from "@mobilecoin-ts/ledger-store";
import { f, message } from "@mobilecoin-ts/wire";
import { WalletServiceError } from "../../../model/error.ts";
import { explainDamage } from "../damage.ts";

const METADATA = "mobilecoind_db_metadata";
const ENCRYPTION = "db_crypto";

/** The format of the reference's releases before 8.0, which encrypts every record with the same nonce. */
const FIXED_NONCE_FORMAT = 20200805n;
/** The format of 8.0, which has a salted key and a nonce in each record. Unencrypted records are unchanged. */
const SALTED_FORMAT = 20261016n;

/** The plaintext of the record `db_encrypted`, which verifies the password. */
const MARKER = utf8("true");
const SALTED_DOMAIN = utf8("mc_mobilecoind_db_v1");
const RECORD_VERSION = 1;
const ARGON2_COST = { memory: 65_536, passes: 3, parallelism: 4 };

const PASSWORD_LENGTH = 32;
const KEY_LENGTH = 32;
const SALT_LENGTH = 32;
const NONCE_LENGTH = 12;
const TAG_LENGTH = 16;

type Decrypt = (record: Uint8Array) => Uint8Array;

const versionCodec = message<{ readonly format: bigint; readonly release: string }>("MetadataVersion", {
  format: f.uint64(1),
  release: f.string(2),
});

/**
 * Checks a database's format and password, and returns a function that decrypts its monitors.
 *
 * @throws WalletServiceError `SourceUnsupported`, `SourceDamaged`, `WrongPassphrase`
 */
export function unlockDatabase(file: OldDataFile, password: Uint8Array): Decrypt {
  const format = readFormat(file);
  const marker = findRecord(file, ENCRYPTION, "db_encrypted");
  if (marker === undefined) return (record) => record;

  const salt = findRecord(file, ENCRYPTION, "key_salt");
  if (salt !== undefined || format === SALTED_FORMAT) {
    // Damage here would otherwise look like a wrong password.
    explainDamage("the encryption settings", () => {
      if (salt?.length !== SALT_LENGTH) throw new RangeError("the salt is missing or has the wrong length");
      splitRecord(marker);
    });
  }

  if (password.length === PASSWORD_LENGTH) {
    const decrypt =
      salt === undefined ? deriveFixedNonceCipher(password) : deriveSaltedCipher(password, salt);
    if (decryptsMarker(decrypt, marker)) return decrypt;
  }
  throw new WalletServiceError(
    "WrongPassphrase",
    `wrong password for this encrypted database: use the ${PASSWORD_LENGTH} bytes that clients send to UnlockDb`,
  );
}

/** Returns the format version, or undefined if there is no record of it, which the reference also accepts. */
function readFormat(file: OldDataFile): bigint | undefined {
  const record = findRecord(file, METADATA, "version");
  if (record === undefined) return undefined;
  const { format } = explainDamage("the format version", () => versionCodec.decode(record));
  if (format === FIXED_NONCE_FORMAT || format === SALTED_FORMAT) return format;
  throw new WalletServiceError(
    "SourceUnsupported",
    `unsupported mobilecoind database format: expected ${FIXED_NONCE_FORMAT} or ${SALTED_FORMAT}, got ${format}; migrate with a later release of this program, or from a backup that mobilecoind 8.0 or earlier wrote`,
  );
}

function findRecord(file: OldDataFile, table: string, name: string): Uint8Array | undefined {
  return [...file.table(table)].find(([key]) => equalBytes(key, utf8(name)))?.[1];
}

function deriveFixedNonceCipher(password: Uint8Array): Decrypt {
  const secret = blake2b512("mc_mobilecoind", password);
  const key = secret.subarray(0, KEY_LENGTH);
  const nonce = secret.subarray(KEY_LENGTH, KEY_LENGTH + NONCE_LENGTH);
  return (record) => aesGcm.decrypt(key, nonce, new Uint8Array(0), record);
}

function deriveSaltedCipher(password: Uint8Array, salt: Uint8Array): Decrypt {
  const key = argon2Sync("argon2id", {
    ...ARGON2_COST,
    message: password,
    nonce: concat(SALTED_DOMAIN, salt),
    tagLength: KEY_LENGTH,
  });
  const associatedData = concat(SALTED_DOMAIN, Uint8Array.of(RECORD_VERSION));
  return (record) => {
    const { nonce, ciphertext } = splitRecord(record);
    return aesGcm.decrypt(key, nonce, associatedData, ciphertext);
  };
}

function splitRecord(record: Uint8Array): { readonly nonce: Uint8Array; readonly ciphertext: Uint8Array } {
  if (record.length < 1 + NONCE_LENGTH + TAG_LENGTH) throw new RangeError("the record is truncated");
  if (record[0] !== RECORD_VERSION)
    throw new RangeError(`expected record version ${RECORD_VERSION}, got ${record[0]}`);
  return { nonce: record.subarray(1, 1 + NONCE_LENGTH), ciphertext: record.subarray(1 + NONCE_LENGTH) };
}

function decryptsMarker(decrypt: Decrypt, marker: Uint8Array): boolean {
  try {
    return equalBytes(decrypt(marker), MARKER);
  } catch {
    // The tag does not match.
    return false;
  }
}
