import { DEFAULT_SUBADDRESS, readPrintable, transferPayloadAccountKey } from "@mobilecoin-ts/account";
import { blake2b256, bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { Point, systemRandom } from "@mobilecoin-ts/curve";
import { SdkError } from "@mobilecoin-ts/sdk";
import { generateKey, idOfSpending, isClaimId } from "@mobilecoin-ts/sdk/internal";
import {
  keyImageOf,
  recoverOnetimePrivateKey,
  recoverSharedSecret,
  type Tx,
  txHash,
} from "@mobilecoin-ts/transaction";

/**
 * Generates an idempotency key for a request that does not specify one. The SDK recognizes keys in this format. For
 * such a key, it never reports an error that would prompt the caller to pay a second time.
 */
export function generatedKey(): string {
  return generateKey(systemRandom);
}

/** Returns the idempotency key under which a finished transaction is registered. */
export function keyOfTransaction(tx: Tx): string {
  return `transaction-${bytesToHex(txHash(tx))}`;
}

export function isKeyOfTransaction(key: string): boolean {
  return /^transaction-[0-9a-f]{64}$/.test(key);
}

/**
 * Returns the payment id that the SDK assigns when it claims a gift. All codes of one gift have the same id.
 *
 * @throws SdkError `InvalidGift`, or AccountError if the code is malformed.
 */
export function keyOfClaim(code: string): string {
  return idOfSpending("claimGift", keyImageOfGift(code));
}

/** Returns the key image that a claim of the gift spends. Throws the same errors as `keyOfClaim`. */
export function keyImageOfGift(code: string): Uint8Array {
  return keyImageOf(readOnetimeKey(code));
}

function readOnetimeKey(code: string) {
  const content = readPrintable(code);
  if (content.kind === "txOutGiftCode") return content.giftCode.onetimePrivateKey;
  const publicKey = content.kind === "transferPayload" && Point.tryDecode(content.payload.txOutPublicKey);
  if (!publicKey)
    throw new SdkError("InvalidGift", "this code is not a gift code; ask the sender for a new one");
  const account = transferPayloadAccountKey(content.payload);
  const sharedSecret = recoverSharedSecret(account.viewPrivateKey, publicKey);
  return recoverOnetimePrivateKey(sharedSecret, account.subaddressSpendPrivateKey(DEFAULT_SUBADDRESS));
}

/** Returns the key under which the merge fees of a sweep count against limits. No payment has this key. */
export function keyOfMerges(sweepKey: string): string {
  return `sweep-merges-${bytesToHex(blake2b256("", utf8(sweepKey)))}`;
}

function isKeyOfMerges(key: string): boolean {
  return /^sweep-merges-[0-9a-f]{64}$/.test(key);
}

/** Returns whether a key has a form that only the service may assign. */
export function isReservedKey(key: string): boolean {
  return isClaimId(key) || isKeyOfTransaction(key) || isKeyOfMerges(key);
}
