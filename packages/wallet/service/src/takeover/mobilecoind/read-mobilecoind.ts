import { join } from "node:path";
import { decodeAccountKey } from "@mobilecoin-ts/account";
import { aesGcm, blake2b512, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { OldDataFile } from "@mobilecoin-ts/ledger-store";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { WalletServiceError } from "../../engine/error.ts";
import type { SpentInput } from "../../mobilecoind/spend-attempts.ts";
import type { ForeignMonitor, ForeignWallet } from "../source-wallet.ts";

const MONITORS = "mobilecoind_db:monitor_store:monitor_id_to_monitor_data";
const UNSPENT = "mobilecoind_db:utxo_store:utxo_id_to_utxo";
const ENCRYPTION = "db_crypto";
/**
 * The plaintext of the test value that is used to verify the password. An encrypted database stores its ciphertext in
 * the `ENCRYPTION` table.
 */
const TEST_VALUE = utf8("true");

const PASSWORD_LENGTH = 32;
const KEY_LENGTH = 32;
const NONCE_LENGTH = 12;
const NOTHING = new Uint8Array(0);

interface StoredMonitor extends Omit<ForeignMonitor, "accountKey"> {
  readonly accountKey: Uint8Array;
}

const monitorCodec: Codec<StoredMonitor> = message("MonitorData", {
  accountKey: f.bytes(1),
  firstSubaddress: f.uint64(2),
  numSubaddresses: f.uint64(3),
  firstBlock: f.uint64(4),
  name: f.string(6),
});

interface UnspentTxOut {
  readonly txOut: TxOut;
  readonly attemptedHeight: bigint;
  readonly attemptedTombstone: bigint;
}

const unspentCodec: Codec<UnspentTxOut> = message("UnspentTxOut", {
  txOut: f.message(1, txOutCodec),
  attemptedHeight: f.uint64(5),
  attemptedTombstone: f.uint64(6),
});

/**
 * Reads the database of mobilecoind, which must not be running.
 *
 * @param directory The directory that `--mobilecoind-db` specifies.
 * @param password The 32 bytes that `UnlockDb` takes, if the database is encrypted.
 * @throws WalletServiceError `WrongPassphrase`, `SourceUnsupported`, `SourceDamaged`
 */
export function readMobilecoind(directory: string, password: Uint8Array = NOTHING): ForeignWallet {
  try {
    using file = new OldDataFile(join(directory, "data.mdb"));
    return readTables(file, password);
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const code = cause.code === "VersionIncompatible" ? "SourceUnsupported" : "SourceDamaged";
    throw new WalletServiceError(code, `cannot read the mobilecoind database: ${cause.message}`, {
      cause,
    });
  }
}

function readTables(file: OldDataFile, password: Uint8Array): ForeignWallet {
  const decrypt = decryptionOf(file, password);
  const monitors = Array.from(file.table(MONITORS), ([, value]): ForeignMonitor => {
    const { accountKey, ...monitor } = monitorCodec.decode(decrypt(value));
    return { ...monitor, accountKey: decodeAccountKey(accountKey) };
  });
  const attempts: SpentInput[] = [];
  for (const [, value] of file.table(UNSPENT)) {
    const { txOut, attemptedHeight: height, attemptedTombstone: tombstone } = unspentCodec.decode(value);
    if (tombstone > 0n) attempts.push({ publicKey: txOut.publicKey, height, tombstone });
  }
  return { accounts: [], gifts: [], monitors, attempts, [Symbol.dispose]: () => {} };
}

/**
 * Verifies the password and returns a function that decrypts the database's values.
 *
 * @throws WalletServiceError `WrongPassphrase`
 */
function decryptionOf(file: OldDataFile, password: Uint8Array): (value: Uint8Array) => Uint8Array {
  const [encrypted] = file.table(ENCRYPTION);
  if (encrypted === undefined) return (value) => value;
  const secret = blake2b512("mc_mobilecoind", password);
  const key = secret.subarray(0, KEY_LENGTH);
  const nonce = secret.subarray(KEY_LENGTH, KEY_LENGTH + NONCE_LENGTH);
  const isRight =
    password.length === PASSWORD_LENGTH &&
    equalBytes(aesGcm.encrypt(key, nonce, NOTHING, TEST_VALUE), encrypted[1]);
  if (!isRight) {
    throw new WalletServiceError(
      "WrongPassphrase",
      `wrong password for this encrypted database: use the ${PASSWORD_LENGTH} bytes that clients send to UnlockDb`,
    );
  }
  return (value) => aesGcm.decrypt(key, nonce, NOTHING, value);
}
