import { join } from "node:path";
import { decodeAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { OldDataFile } from "@mobilecoin-ts/ledger-store";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { monitorIdOf } from "../../../api/mobilecoind/monitor.ts";
import type { SpentInput } from "../../../api/shared/proposals/spend-attempts.ts";
import { addAmount, type Balances } from "../../../engine/migration/balances.ts";
import { WalletServiceError } from "../../../model/error.ts";
import { explainDamage } from "../damage.ts";
import type { ForeignMonitor, ForeignWallet } from "../source-wallet.ts";
import { unlockDatabase } from "./unlock-database.ts";

const MONITORS = "mobilecoind_db:monitor_store:monitor_id_to_monitor_data";
const UNSPENT = "mobilecoind_db:utxo_store:utxo_id_to_utxo";
/** Maps the key image of each unspent output to its monitor's id, followed by its subaddress index. */
const OWNERS = "mobilecoind_db:utxo_store:key_image_to_subaddress_id";

const MONITOR_ID_LENGTH = 32;

interface StoredMonitor extends Omit<ForeignMonitor, "accountKey" | "blockCount" | "snapshot"> {
  readonly nextBlock: bigint;
  readonly accountKey: Uint8Array;
}

const monitorCodec: Codec<StoredMonitor> = message("MonitorData", {
  accountKey: f.bytes(1),
  firstSubaddress: f.uint64(2),
  numSubaddresses: f.uint64(3),
  firstBlock: f.uint64(4),
  nextBlock: f.uint64(5),
  name: f.string(6),
});

interface UnspentTxOut {
  readonly txOut: TxOut;
  readonly value: bigint;
  readonly tokenId: bigint;
  readonly attemptedHeight: bigint;
  readonly attemptedTombstone: bigint;
}

const unspentCodec: Codec<UnspentTxOut> = message("UnspentTxOut", {
  txOut: f.message(1, txOutCodec),
  value: f.uint64(4),
  attemptedHeight: f.uint64(5),
  attemptedTombstone: f.uint64(6),
  tokenId: f.uint64(7),
});

/**
 * Reads the database of mobilecoind, which must not be running. mobilecoind does not store transactions, so its pending
 * payments cannot be resubmitted, and either land or expire.
 *
 * @param directory The directory that `--mobilecoind-db` specifies.
 * @param password The 32 bytes that `UnlockDb` takes, if the database is encrypted.
 * @throws WalletServiceError `WrongPassphrase`, `SourceUnsupported`, `SourceDamaged`
 */
export function readMobilecoind(directory: string, password: Uint8Array = new Uint8Array(0)): ForeignWallet {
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
  const decrypt = unlockDatabase(file, password);
  const { attempts, balances } = readUnspent(file);
  const monitors = Array.from(file.table(MONITORS), ([id, value]) =>
    explainDamage(`monitor ${bytesToHex(id)}`, () =>
      readMonitor(
        monitorCodec.decode(decrypt(value)),
        balances && (balances.get(bytesToHex(id)) ?? new Map()),
      ),
    ),
  );
  return { accounts: [], gifts: [], monitors, attempts, [Symbol.dispose]: () => {} };
}

function readMonitor({ nextBlock, ...stored }: StoredMonitor, unspent: Balances | undefined): ForeignMonitor {
  const { firstSubaddress, numSubaddresses, firstBlock } = stored;
  const lastSubaddress = firstSubaddress + numSubaddresses - 1n;
  if (numSubaddresses === 0n || lastSubaddress >= 2n ** 64n)
    throw new RangeError("its subaddress range is invalid");
  const accountKey = decodeAccountKey(stored.accountKey);
  const label = `monitor ${bytesToHex(monitorIdOf({ ...stored, address: accountKey.defaultSubaddress }))}`;
  const scope = { firstBlock, blockCount: nextBlock, firstSubaddress, lastSubaddress };
  return {
    ...stored,
    accountKey,
    blockCount: nextBlock,
    snapshot: unspent && { ...scope, label, revision: "", unspent },
  };
}

/** Returns the spend attempts, and the balances by hex monitor id unless an output's monitor is unknown. */
function readUnspent(file: OldDataFile) {
  const owners = new Map<string, string>();
  for (const [keyImage, owner] of file.table(OWNERS))
    owners.set(bytesToHex(keyImage), bytesToHex(owner.subarray(0, MONITOR_ID_LENGTH)));
  const attempts: SpentInput[] = [];
  const balances = new Map<string | undefined, Balances>();
  for (const [keyImage, value] of file.table(UNSPENT)) {
    const output = explainDamage("an unspent output", () => unspentCodec.decode(value));
    const { txOut, attemptedHeight: height, attemptedTombstone: tombstone } = output;
    if (tombstone > 0n) attempts.push({ publicKey: txOut.publicKey, height, tombstone });
    const owner = owners.get(bytesToHex(keyImage));
    const sums: Balances = balances.get(owner) ?? new Map();
    balances.set(owner, sums);
    addAmount(sums, output);
  }
  return { attempts, balances: balances.has(undefined) ? undefined : balances };
}
