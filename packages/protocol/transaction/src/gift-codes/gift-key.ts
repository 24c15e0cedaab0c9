/**
 * A gift code reveals its output's one-time private key. An ordinary one-time key is the spend key plus offsets that the
 * view key determines, so a gift uses a hash of the spend key instead (02 section 2.18). Apart from its target key, the
 * output is one for the gift code subaddress. This derivation is in the ledger, and must never change.
 */
import { type AccountKey, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { concat, equalBytes, sha512, utf8 } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type { OnetimeKeyDeriveData } from "../tx/input-ring.ts";
import { recoverOnetimePrivateKey } from "../tx-out/onetime-keys.ts";
import type { TxOut } from "../tx-out/tx-out.ts";

const DOMAIN = "mobilecoin-ts gift key";

type OutputKeys = Pick<TxOut, "publicKey" | "targetKey">;

/** Returns the one-time private key of the gift whose output has this 32-byte public key. */
function deriveGiftKey({ spendPrivateKey }: AccountKey, publicKey: Uint8Array): Scalar {
  return Scalar.fromBytesWide(sha512(concat(utf8(DOMAIN), spendPrivateKey.toBytes(), publicKey)));
}

/** Returns the 32-byte target key of the gift whose output has this public key. */
export function deriveGiftTargetKey(account: AccountKey, publicKey: Uint8Array): Uint8Array {
  return Point.multiplyBase(deriveGiftKey(account, publicKey)).encode();
}

/** Returns an output's one-time private key if it is one of the account's hashed gift keys, and otherwise undefined. */
export function findGiftKey(account: AccountKey, { publicKey, targetKey }: OutputKeys): Scalar | undefined {
  const key = deriveGiftKey(account, publicKey);
  return equalBytes(Point.multiplyBase(key).encode(), targetKey) ? key : undefined;
}

/** Returns how a signer obtains the one-time private key of an account's output. Signers cannot derive a gift's key. */
export function findKeySource(account: AccountKey, txOut: OutputKeys, index: bigint): OnetimeKeyDeriveData {
  const privateKey = index === GIFT_CODE_SUBADDRESS ? findGiftKey(account, txOut) : undefined;
  return privateKey === undefined ? { kind: "subaddressIndex", index } : { kind: "onetimeKey", privateKey };
}

/** Returns the one-time private key of an output that the account has on a subaddress, including any gift. */
export function recoverOwnKey(
  account: AccountKey,
  txOut: OutputKeys,
  sharedSecret: Uint8Array,
  index: bigint,
): Scalar {
  const source = findKeySource(account, txOut, index);
  if (source.kind === "onetimeKey") return source.privateKey;
  return recoverOnetimePrivateKey(sharedSecret, account.subaddressSpendPrivateKey(index));
}
