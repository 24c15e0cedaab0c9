import { bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { type Tx, txHash } from "@mobilecoin-ts/transaction";

/** Returns a key for a request that has none. The SDK recognizes this form, and reports no error that invites a second payment. */
export function generatedKey(): string {
  return `generated-${bytesToHex(systemRandom(16))}`;
}

/** Returns the idempotency key under which a finished transaction is registered. */
export function keyOfTransaction(tx: Tx): string {
  return `transaction-${bytesToHex(txHash(tx))}`;
}

export function isKeyOfTransaction(key: string): boolean {
  return /^transaction-[0-9a-f]{64}$/.test(key);
}
