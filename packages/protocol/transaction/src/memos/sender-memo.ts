import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { equalBytes, MEMO_MAC_LENGTH, memoMac } from "@mobilecoin-ts/crypto";
import type { Point, Scalar } from "@mobilecoin-ts/curve";
import { decodeKey } from "../tx-out/onetime-keys.ts";
import { formatMemo, type MemoOf, requirePayload } from "./memo.ts";

/** The address hash and key that authenticate a sender in sender memos (02 section 2.7.3). */
export interface SenderMemoCredential {
  /** The 16-byte short hash of the sender's subaddress. */
  readonly addressHash: Uint8Array;
  /**
   * The subaddress spend key, or undefined if an external signer holds it. In that case the MAC is zero until
   * `authenticateMemos` fills it in.
   */
  readonly subaddressSpendPrivateKey: Scalar | undefined;
}

/** The contents of a sender memo, excluding the sender's hash and the MAC. */
export type SenderMemoStatement = {
  [Kind in SenderMemoKind]: Omit<MemoOf<Kind>, "senderHash" | "mac">;
}[SenderMemoKind];

type SenderMemoKind =
  | "authenticatedSender"
  | "authenticatedSenderWithPaymentRequestId"
  | "authenticatedSenderWithPaymentIntentId";

/**
 * Returns the 66-byte payload of a sender memo, including its MAC. The MAC binds the memo to the output's 32-byte
 * public key and to the view public key of the recipient's subaddress.
 */
export function createSenderMemo(
  statement: SenderMemoStatement,
  credential: SenderMemoCredential,
  recipientViewPublicKey: Point,
  txOutPublicKey: Uint8Array,
): Uint8Array {
  const mac = new Uint8Array(MEMO_MAC_LENGTH);
  const { addressHash, subaddressSpendPrivateKey } = credential;
  const payload = formatMemo({ ...statement, senderHash: addressHash, mac });
  if (subaddressSpendPrivateKey === undefined) return payload;
  const sharedSecret = recipientViewPublicKey.multiply(subaddressSpendPrivateKey).encode();
  payload.set(macOf(payload, sharedSecret, txOutPublicKey), payload.length - MEMO_MAC_LENGTH);
  return payload;
}

/**
 * Returns whether `sender` created a 66-byte sender memo (category 01) for the output with the given 32-byte public
 * key. The memo must name the sender's address, and its MAC must be valid under the view private key of the recipient's
 * **subaddress**. Returns false for other memo categories.
 *
 * @throws TransactionError `Key` (area `txOut`) if the sender's spend public key is invalid, or `BadLength` (area
 * `memo`).
 */
export function validateSenderMemo(
  payload: Uint8Array,
  sender: PublicAddress,
  recipientSubaddressViewPrivateKey: Scalar,
  txOutPublicKey: Uint8Array,
): boolean {
  requirePayload(payload);
  if (payload[0] !== SENDER_CATEGORY) return false;
  const spendPublicKey = decodeKey(sender.spendPublicKey, "spend_public_key");
  const sharedSecret = spendPublicKey.multiply(recipientSubaddressViewPrivateKey).encode();
  const namesSender = equalBytes(payload.subarray(2, 18), shortAddressHash(sender));
  const isMacValid = equalBytes(
    payload.subarray(payload.length - MEMO_MAC_LENGTH),
    macOf(payload, sharedSecret, txOutPublicKey),
  );
  // Both checks run before either result is used, so timing does not reveal which one failed.
  return namesSender && isMacValid;
}

/** The first type byte of every sender memo. */
export const SENDER_CATEGORY = 0x01;

function macOf(payload: Uint8Array, sharedSecret: Uint8Array, txOutPublicKey: Uint8Array): Uint8Array {
  return memoMac({
    sharedSecret,
    txOutPublicKey,
    memoType: payload.subarray(0, 2),
    memoData: payload.subarray(2),
  });
}
