/**
 * Change can go to any 64-bit subaddress index, and no search covers them all. Change beyond the default gap limit
 * therefore records its index in the last 8 bytes of its memo, so that a restored wallet finds it.
 *
 * The index is masked with a key of the account, the rest of the memo and the output's public key. A valid index is
 * therefore also a MAC. If the change is a lock, the index replaces the lock's MAC, and is masked with the same key.
 */
import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { concat, equalBytes, hkdfSha512, readU64le, u64le } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { type AccountKeys, viewKeyOf } from "../signing/account-keys.ts";
import { hasPaymentTag } from "./lock-output.ts";
import { GAP_LIMIT } from "./subaddress-book.ts";

const DOMAIN = "mobilecoin-ts change index";
const INDEX_AT = 58;
const INDEX_LENGTH = 8;

interface MemoOutput {
  /** The decrypted memo, 66 bytes. */
  readonly memoPayload: Uint8Array;
  readonly publicKey: Uint8Array;
}

/** An output that the account's view key has opened. */
export interface OpenedChange extends MemoOutput {
  /** The spend public key of the output's subaddress, 32 bytes. */
  readonly spendPublicKey: Uint8Array;
}

/** Returns the key for a lock's MAC: the spend key, or the view key if the account is view-only. */
export function selectMacKey(account: AccountKeys): Scalar {
  return account instanceof AccountKey ? account.spendPrivateKey : account.viewPrivateKey;
}

/** Returns the memo for change to a subaddress. The memo is unchanged if every wallet tracks that subaddress. */
export function writeChangeIndex(output: MemoOutput, index: bigint | undefined, key: Scalar): Uint8Array {
  const { memoPayload } = output;
  if (index === undefined || index < GAP_LIMIT || index === CHANGE_SUBADDRESS) return memoPayload;
  return concat(memoPayload.subarray(0, INDEX_AT), u64le(index ^ deriveMask(output, key)));
}

/**
 * Returns the subaddress index that an output's memo records, if it is the index of that output's subaddress.
 *
 * @param keys The keys that may have masked the index. Defaults to all keys that the account has.
 */
export function readChangeIndex(
  account: AccountKeys,
  output: OpenedChange,
  keys: Iterable<Scalar> = new Set([account.viewPrivateKey, selectMacKey(account)]),
): bigint | undefined {
  if (!hasPaymentTag(output.memoPayload)) return undefined;
  for (const key of keys) {
    const index = readU64le(output.memoPayload.subarray(INDEX_AT)) ^ deriveMask(output, key);
    if (equalBytes(viewKeyOf(account).subaddressSpendPublicKey(index).encode(), output.spendPublicKey))
      return index;
  }
  return undefined;
}

function deriveMask({ memoPayload, publicKey }: MemoOutput, key: Scalar): bigint {
  const info = concat(memoPayload.subarray(0, INDEX_AT), publicKey);
  return readU64le(hkdfSha512({ salt: DOMAIN, key: key.toBytes(), info, length: INDEX_LENGTH }));
}
