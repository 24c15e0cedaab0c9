import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { PaymentTerms } from "./model/terms.ts";

/** The amount that a sweep has fixed for its idempotency key, and the canonical terms of its payment. */
interface SweepRecord {
  readonly amount: bigint;
  readonly terms: string;
  /** The payee, or undefined if the record does not state one. `tokenId` is then meaningless. */
  readonly recipient: PublicAddress | undefined;
  readonly tokenId: bigint;
}

/** The record kind. The record's id is the idempotency key. */
const SWEEP = "sweep";

const sweepCodec = message<SweepRecord>("Sweep", {
  amount: f.uint64(1),
  terms: f.string(2),
  recipient: f.message(3, publicAddressCodec, { optional: true }),
  tokenId: f.uint64(4),
});

/** Returns a key's sweep record, if the store has one. */
export async function findSweep(records: WalletRecords, id: string): Promise<SweepRecord | undefined> {
  const bytes = await records.get(SWEEP, id);
  return bytes && sweepCodec.decode(bytes);
}

/** Returns the terms of a sweep's payment, if the key has a sweep record that states them. */
export async function findSweepTerms(records: WalletRecords, id: string): Promise<PaymentTerms | undefined> {
  const sweep = await findSweep(records, id);
  if (sweep?.recipient === undefined) return undefined;
  return {
    purpose: "pay",
    tokenId: sweep.tokenId,
    amount: sweep.amount,
    recipients: [sweep.recipient],
    detail: "",
  };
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
