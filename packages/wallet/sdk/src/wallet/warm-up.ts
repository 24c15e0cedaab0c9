import type { PublicAddress } from "@mobilecoin-ts/account";
import { type RandomBytes, Scalar } from "@mobilecoin-ts/curve";
import { proveRange } from "@mobilecoin-ts/transaction/proofs";
import { fogKeysFor } from "../network/fog-keys.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import { TOMBSTONE_DISTANCE } from "../payments/pipeline.ts";

/** Amounts that the range proof of a simple payment covers. */
const AMOUNTS = 8;

export interface WarmUpOptions {
  readonly address: PublicAddress;
  readonly access: PaymentAccess;
  readonly random: RandomBytes;
}

/**
 * Does beforehand what takes the first payment longest: asks for fees, and for the key of the account's own Fog, whose evidence has to
 * be checked; and makes the tables that range proofs need. It tells nobody that a payment is coming.
 *
 * @throws as `PaymentAccess.networkState`; SdkError `FogKeyUnavailable`
 */
export async function warmUp({ address, access, random }: WarmUpOptions): Promise<void> {
  const { blockCount } = await access.networkState();
  await fogKeysFor([address], access, blockCount, blockCount + TOMBSTONE_DISTANCE);
  proveRange(
    Array.from({ length: AMOUNTS }, () => 0n),
    Array.from({ length: AMOUNTS }, () => Scalar.ONE),
    0n,
    random,
  );
}
