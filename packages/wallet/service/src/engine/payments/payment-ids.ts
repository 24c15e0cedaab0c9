import { bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { type Tx, txHash } from "@mobilecoin-ts/transaction";

/**
 * Generates an idempotency key for a request that does not specify one. The SDK recognizes keys in this format. For
 * such a key, it never reports an error that would prompt the caller to pay a second time.
 */
export function generatedKey(): string {
  return `generated-${bytesToHex(systemRandom(16))}`;
}

export function isGeneratedKey(key: string): boolean {
  return /^generated-[0-9a-f]{32}$/.test(key);
}

/** Returns the idempotency key under which a finished transaction is registered. */
export function keyOfTransaction(tx: Tx): string {
  return `transaction-${bytesToHex(txHash(tx))}`;
}

export function isKeyOfTransaction(key: string): boolean {
  return /^transaction-[0-9a-f]{64}$/.test(key);
}

/** Returns the payment id that the SDK assigns when it claims the gift with this key image. */
export function keyOfClaim(keyImage: Uint8Array): string {
  return `claimGift ${bytesToHex(keyImage)}`;
}

export function isKeyOfClaim(key: string): boolean {
  return /^claimGift [0-9a-f]{64}$/.test(key);
}
