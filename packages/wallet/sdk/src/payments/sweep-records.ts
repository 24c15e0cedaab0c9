import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../store/wallet-records.ts";

/** The amount that a sweep has fixed for its idempotency key, and the canonical terms of its payment. */
interface SweepRecord {
  readonly amount: bigint;
  readonly terms: string;
}

/** The record kind. The record's id is the idempotency key. */
const SWEEP = "sweep";

const sweepCodec = message<SweepRecord>("Sweep", { amount: f.uint64(1), terms: f.string(2) });

/** Returns a key's sweep record, if the wallet has a store and the store has one. */
export async function findSweep(
  records: WalletRecords | undefined,
  id: string,
): Promise<SweepRecord | undefined> {
  const bytes = await records?.get(SWEEP, id);
  return bytes && sweepCodec.decode(bytes);
}

/** Stores a sweep record unless the key already has one, and returns the key's record. */
export async function storeSweep(
  records: WalletRecords,
  id: string,
  sweep: SweepRecord,
): Promise<SweepRecord> {
  const own = sweepCodec.encode(sweep);
  return sweepCodec.decode((await records.update(SWEEP, id, (current) => current ?? own)) ?? own);
}
