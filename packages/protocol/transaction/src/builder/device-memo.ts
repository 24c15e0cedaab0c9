import type { AccountKey, PublicAddress } from "@mobilecoin-ts/account";
import { concat, MEMO_MAC_LENGTH, memoMac } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { decryptMemo, encryptMemo } from "../memos/memo-encryption.ts";
import { SENDER_CATEGORY } from "../memos/sender-memo.ts";
import { decodeKey } from "../tx-out/onetime-keys.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import type { UnsignedTx } from "./unsigned-tx.ts";

/**
 * A sender memo to be authenticated by a device that holds the spend keys.
 *
 * @see 02 section 2.20
 */
export interface DeviceMemo {
  /** The index of the subaddress that the memo names as the sender. */
  readonly senderSubaddress: bigint;
  /** The 32-byte public key of the output that carries the memo. */
  readonly txOutPublicKey: Uint8Array;
  /** The 32-byte view public key of the recipient's subaddress. */
  readonly recipientViewPublicKey: Uint8Array;
  /** The two memo type bytes. The category is 01. */
  readonly memoType: Uint8Array;
  /** The first 48 bytes of the memo data, which precede the MAC. */
  readonly memoData: Uint8Array;
}

/**
 * Computes the 16-byte MAC of a sender memo. This requires a spend key, which a view-only wallet does not have (02
 * section 2.7.3).
 *
 * @throws TransactionError `Key` (area `txOut`) if the recipient's view public key is invalid.
 * @throws CryptoError `LengthMismatch` if the memo type or data has the wrong length.
 */
export function deviceMemoMac(account: AccountKey, memo: DeviceMemo): Uint8Array {
  const recipient = decodeKey(memo.recipientViewPublicKey, "view_public_key");
  const spendKey = account.subaddressSpendPrivateKey(memo.senderSubaddress);
  return memoMac({
    sharedSecret: recipient.multiply(spendKey).encode(),
    txOutPublicKey: memo.txOutPublicKey,
    memoType: memo.memoType,
    memoData: concat(memo.memoData, new Uint8Array(MEMO_MAC_LENGTH)),
  });
}

/**
 * Adds the MACs to the sender memos of a transaction that was built without the sender's key, and returns the updated
 * transaction. See `SenderMemoCredential`.
 *
 * @param senderSubaddress The index of the subaddress that the memos name as the sender.
 * @param macOf Returns the 16-byte MAC, as computed by `deviceMemoMac`. If it returns undefined, the memo is replaced
 * with an unused memo, because a sender memo without a MAC proves nothing.
 * @throws TransactionError `BadLength` (area `memo`) if a MAC has the wrong length. Errors from `macOf` propagate.
 */
export async function authenticateMemos(
  unsigned: UnsignedTx,
  senderSubaddress: bigint,
  macOf: (memo: DeviceMemo) => Promise<Uint8Array | undefined>,
): Promise<UnsignedTx> {
  const outputs: TxOut[] = [];
  for (const [index, txOut] of unsigned.txPrefix.outputs.entries()) {
    const { address, txPrivateKey } = unsigned.txOutUnblindingData[index] ?? {};
    const isOpen = txOut.eMemo !== undefined && address !== undefined && txPrivateKey !== undefined;
    outputs.push(isOpen ? await authenticated(txOut, address, txPrivateKey) : txOut);
  }
  return { ...unsigned, txPrefix: { ...unsigned.txPrefix, outputs } };

  async function authenticated(txOut: TxOut, { viewPublicKey }: PublicAddress, txPrivateKey: Scalar) {
    const sharedSecret = decodeKey(viewPublicKey, "view_public_key").multiply(txPrivateKey).encode();
    const payload = decryptMemo(txOut.eMemo, sharedSecret);
    if (payload[0] !== SENDER_CATEGORY) return txOut;
    const macAt = payload.length - MEMO_MAC_LENGTH;
    const mac = await macOf({
      senderSubaddress,
      txOutPublicKey: txOut.publicKey,
      recipientViewPublicKey: viewPublicKey,
      memoType: payload.slice(0, 2),
      memoData: payload.slice(2, macAt),
    });
    // An unused memo is all zeros.
    const authentic =
      mac === undefined ? new Uint8Array(payload.length) : concat(payload.subarray(0, macAt), mac);
    return { ...txOut, eMemo: encryptMemo(authentic, sharedSecret) };
  }
}
