import { CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { CurveError, Scalar } from "@mobilecoin-ts/curve";
import { type TxOut, txOutCodec, type UnmaskedAmount } from "@mobilecoin-ts/transaction";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import type { Lock, LockTerms } from "./lock-output.ts";
import { type FoundTxOut, readMemo, type WalletTxOut } from "./wallet-tx-out.ts";

/** The stored fields common to every kind of output. */
export interface OutputRecord {
  readonly txOut: TxOut;
  readonly globalIndex: bigint;
  readonly blockIndex: bigint;
  readonly receivedAt: bigint | undefined;
  readonly value: bigint;
  readonly tokenId: bigint;
  /** The commitment's blinding factor, 32 bytes. */
  readonly blinding: Uint8Array;
}

export interface OwnedRecord
  extends Pick<WalletTxOut, "subaddressIndex" | "keyImage" | "memoPayload" | "spentIn"> {
  readonly output: OutputRecord;
  readonly spentAt: bigint | undefined;
}

export const outputCodec: Codec<OutputRecord> = message("Output", {
  txOut: f.message(1, txOutCodec),
  globalIndex: f.uint64(2),
  blockIndex: f.uint64(3),
  receivedAt: f.uint64(4, { optional: true }),
  value: f.uint64(5),
  tokenId: f.uint64(6),
  blinding: f.bytes(7),
});

export const ownedCodec: Codec<OwnedRecord> = message("OwnedOutput", {
  output: f.message(1, outputCodec),
  subaddressIndex: f.uint64(2),
  keyImage: f.bytes(3),
  memoPayload: f.bytes(4),
  spentIn: f.uint64(5, { optional: true }),
  spentAt: f.uint64(6, { optional: true }),
});

const lockTermsCodec = message<LockTerms>("LockTerms", { tokenId: f.uint64(1), tag: f.bytes(2) });

export const lockCodec: Codec<Lock> = message<Lock>("Lock", {
  publicKey: f.bytes(1),
  blockIndex: f.uint64(2),
  terms: f.message(3, lockTermsCodec, { optional: true }),
});

type Found = Omit<FoundTxOut, "sharedSecret">;

export function recordOf({ txOut, globalIndex, blockIndex, receivedAt, amount }: Found): OutputRecord {
  const { value, tokenId, blinding } = amount;
  return { txOut, globalIndex, blockIndex, receivedAt, value, tokenId, blinding: blinding.toBytes() };
}

export function foundOf({ value, tokenId, blinding, ...found }: OutputRecord): Found {
  const amount: UnmaskedAmount = { value, tokenId, blinding: Scalar.fromBytes(blinding) };
  return { ...found, amount };
}

/** A bit of a key's last byte that is clear in every valid key. */
const GIFT_BIT = 0x80;

function toggleGiftBit(txOut: TxOut): TxOut {
  const toggle = (key: Uint8Array) => key.map((byte, i) => (i === 31 ? byte ^ GIFT_BIT : byte));
  return { ...txOut, publicKey: toggle(txOut.publicKey), targetKey: toggle(txOut.targetKey) };
}

/**
 * Returns an output's record. A gift with a hashed key is recorded as change with marked keys, so that an earlier
 * release neither lists it as a gift nor finds it when `gifts.create` is retried.
 */
export function ownedRecordOf(owned: WalletTxOut): OwnedRecord {
  const output = owned.hasHashedKey
    ? { ...owned, txOut: toggleGiftBit(owned.txOut), subaddressIndex: CHANGE_SUBADDRESS }
    : owned;
  const { subaddressIndex, keyImage, memoPayload, spentIn, spentAt } = output;
  return { output: recordOf(output), subaddressIndex, keyImage, memoPayload, spentIn, spentAt };
}

export function ownedOf({ output, ...own }: OwnedRecord): WalletTxOut {
  const { txOut } = output;
  if (own.subaddressIndex === CHANGE_SUBADDRESS && (txOut.targetKey[31]! & GIFT_BIT) !== 0) {
    const gift = { ...output, txOut: toggleGiftBit(txOut) };
    return {
      ...ownedOf({ ...own, output: gift, subaddressIndex: GIFT_CODE_SUBADDRESS }),
      hasHashedKey: true,
    };
  }
  return { ...foundOf(output), ...own, memo: readMemo(own.memoPayload, own.subaddressIndex) };
}

export function unusableState(reason: string, cause?: unknown): SdkError {
  return new SdkError("StoredState", `the stored account state cannot be used: ${reason}`, { cause });
}

/** Returns the result of `decode`. @throws SdkError `StoredState` if the bytes that it reads are malformed */
export function decoding<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (!(cause instanceof WireError || cause instanceof CurveError)) throw cause;
    throw unusableState(`it is damaged: ${cause.message}`, cause);
  }
}
