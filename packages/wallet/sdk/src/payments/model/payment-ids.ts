/**
 * The formats of the payment ids that the SDK assigns. Stores and ledger locks depend on them, so they must never change.
 */

import { blake2b256, bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { PaymentPurpose } from "./terms.ts";

/**
 * Returns the idempotency key of a call that has none. Any process can infer from its prefix that the caller did not supply the
 * key. If such a caller retries, the retry creates a new payment.
 */
export function generateKey(random: RandomBytes): string {
  return `generated-${bytesToHex(random(16))}`;
}

export function isGeneratedKey(key: string): boolean {
  return /^generated-[0-9a-f]{32}$/.test(key);
}

/**
 * Returns the id for a payment that spends one specific output, such as a gift or the input of an offer.
 */
export function idOfSpending(purpose: PaymentPurpose, keyImage: Uint8Array): string {
  return `${purpose} ${bytesToHex(keyImage)}`;
}

export function isClaimId(id: string): boolean {
  return /^claimGift [0-9a-f]{64}$/.test(id);
}

/** Returns the id of the payment that cancels the payment `id`. */
export function cancellationIdOf(id: string): string {
  return `cancelPayment ${bytesToHex(blake2b256("mobilecoin-ts cancellation", utf8(id)))}`;
}

export function isCancellationId(id: string): boolean {
  return /^cancelPayment [0-9a-f]{64}$/.test(id);
}

/** Returns whether `id` belongs to the payment `other`, or to its cancellation. */
export function isSameOrCancels(id: string | undefined, other: string): boolean {
  return id === other || (id !== undefined && isCancellationId(id) && id === cancellationIdOf(other));
}
