/**
 * A client can submit a build that the journal lacks, for example after a restore. Only its lock shows which payment it
 * makes, and a lock does not reveal its idempotency key, so the service indexes stopped keys by their locks.
 */

import { bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { listLocks } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { EngineRecords } from "../../storage/stored-value.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";
import { stoppedByCancellation } from "./spending-calls.ts";

const RECORDS = "stopped-locks";

/** Indexes the locks of a stopped key, and stops the registered transactions that have one of them. */
export async function stopLocks(
  records: EngineRecords,
  { owner, wallet }: AccountWallet,
  key: string,
): Promise<void> {
  const locks = Array.from(listLocks(owner.keys, key), (lock) => bytesToHex(lock));
  for (const lock of locks)
    if ((await records.get(RECORDS, lock)) === undefined)
      await records.update(RECORDS, lock, () => utf8(key));
  for (const { id, purpose, transactionOutputs } of wallet.openPayments) {
    if (purpose !== "adopted") continue;
    if (transactionOutputs.some(({ publicKey }) => locks.includes(bytesToHex(publicKey))))
      await wallet[INTERNALS].stop(id);
  }
}

/** Rejects a transaction that has the lock of a stopped key, unless that key has paid. @throws SdkError `UnknownPayment` */
export async function requireNoStoppedLock(
  records: EngineRecords,
  { wallet }: AccountWallet,
  tx: Tx,
): Promise<void> {
  for (const { publicKey } of tx.prefix.outputs) {
    const stored = await records.get(RECORDS, bytesToHex(publicKey));
    const key = stored && Buffer.from(stored).toString();
    if (key === undefined || !(await wallet[INTERNALS].readStop(key)).isStopped) continue;
    const hasPaid =
      (await wallet[INTERNALS].hasSyncedLock(key)) && (await wallet[INTERNALS].readKey(key)) === "paid";
    if (!hasPaid) throw stoppedByCancellation();
  }
}
