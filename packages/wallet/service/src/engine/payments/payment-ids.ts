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

/** Returns the id that the SDK gives to the claim of the gift with this key image. */
export function keyOfClaim(keyImage: Uint8Array): string {
  return `claimGift ${bytesToHex(keyImage)}`;
}

export function isKeyOfClaim(key: string): boolean {
  return /^claimGift [0-9a-f]{64}$/.test(key);
}

/** Returns the transaction hash, in hex, in a result of `keyOfTransaction`. */
export function hashInKey(key: string): string {
  return key.slice(-64);
}
