/** Reads outputs and transactions with the keys of all parties. Uses protocol primitives only, and no SDK code. */
import { createHash } from "node:crypto";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import {
  type Amount,
  keyImageOf,
  keyImagesOf,
  recoverAmount,
  recoverOnetimePrivateKey,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
  TransactionError,
  type Tx,
  type TxOut,
  type TxPrefix,
} from "@mobilecoin-ts/transaction";
import type { Block } from "../world/ledger.ts";
import { ACCOUNT, GIFT_KEYS, HOLDERS, type Holder } from "../world/parties.ts";

/** An amount that belongs to a holder. */
export interface Leg extends Amount {
  readonly holder: Holder;
}

export interface OpenedOutput extends Leg {
  readonly sharedSecret: Uint8Array;
  /** The key image, in hex. It is defined for the account's outputs. */
  readonly keyImage: string | undefined;
}

/** A ledger output that belongs to the account. */
interface Coin extends OpenedOutput {
  readonly txOut: TxOut;
  readonly globalIndex: bigint;
  readonly blockIndex: bigint;
  spentIn: bigint | undefined;
}

export interface LandedTx {
  readonly tx: Tx;
  readonly fingerprint: string;
  readonly blockIndex: bigint;
  /** The key images, in hex. */
  readonly keyImages: readonly string[];
  /** The account's outputs that the transaction spends. */
  readonly spent: readonly Coin[];
}

export interface LedgerFacts {
  readonly coins: readonly Coin[];
  readonly transactions: readonly LandedTx[];
}

const MAX_CACHED_OUTPUTS = 20_000;
const opened = new Map<string, OpenedOutput | undefined>();
const holdersByViewKey = [...Map.groupBy(HOLDERS, ({ viewKey }) => bytesToHex(viewKey.toBytes())).values()];

/** Returns the holder and the amount of an output, or undefined if no party can spend it. */
export function openOutput(txOut: TxOut): OpenedOutput | undefined {
  const { publicKey, targetKey, maskedAmount: masked } = txOut;
  if (masked === undefined) return undefined;
  const parts = [publicKey, targetKey, masked.commitment, masked.maskedTokenId];
  const name = `${Buffer.concat(parts).toString("latin1")}${masked.maskedValue}`;
  if (opened.has(name)) return opened.get(name);
  if (opened.size >= MAX_CACHED_OUTPUTS) opened.clear();
  const output = tryAllKeys(txOut);
  opened.set(name, output);
  return output;
}

function tryAllKeys({ publicKey, targetKey, maskedAmount }: TxOut): OpenedOutput | undefined {
  const [point, target] = [Point.decode(publicKey), Point.decode(targetKey)];
  for (const holders of holdersByViewKey) {
    const sharedSecret = recoverSharedSecret(holders[0]!.viewKey, point);
    const spendKey = recoverSubaddressSpendKey(sharedSecret, target).encode();
    const gift = findGift(holders, publicKey, target);
    const holder =
      gift?.holder ?? holders.find(({ address }) => Buffer.compare(address.spendPublicKey, spendKey) === 0);
    if (holder === undefined || maskedAmount === undefined) continue;
    try {
      const { value, tokenId } = recoverAmount(maskedAmount, sharedSecret);
      return { holder, value, tokenId, sharedSecret, keyImage: keyImageFor(holder, sharedSecret, gift?.key) };
    } catch (error) {
      if (!(error instanceof TransactionError)) throw error;
    }
  }
  return undefined;
}

/** Returns the holder and the one-time private key of a gift that has a hashed key. */
function findGift(holders: readonly Holder[], publicKey: Uint8Array, target: Point) {
  for (const holder of holders) {
    const spendKey = GIFT_KEYS.get(holder)?.spendPrivateKey.toBytes();
    if (spendKey === undefined) continue;
    const hash = createHash("sha512").update("mobilecoin-ts gift key").update(spendKey).update(publicKey);
    const key = Scalar.fromBytesWide(hash.digest());
    if (Point.multiplyBase(key).equals(target)) return { holder, key };
  }
  return undefined;
}

function keyImageFor(
  { subaddress }: Holder,
  sharedSecret: Uint8Array,
  giftKey: Scalar | undefined,
): string | undefined {
  if (subaddress === undefined) return undefined;
  const spendKey = ACCOUNT.subaddressSpendPrivateKey(subaddress);
  return bytesToHex(keyImageOf(giftKey ?? recoverOnetimePrivateKey(sharedSecret, spendKey)));
}

export function readLedger(blocks: readonly Block[]): LedgerFacts {
  const coins: Coin[] = [];
  const transactions: LandedTx[] = [];
  for (const { index: blockIndex, firstTxOutIndex, outputs, transactions: included } of blocks) {
    for (const tx of included) {
      const keyImages = keyImagesOf(tx.signature).map((keyImage) => bytesToHex(keyImage));
      const spent = coins.filter(({ keyImage }) => keyImage !== undefined && keyImages.includes(keyImage));
      for (const coin of spent) coin.spentIn = blockIndex;
      transactions.push({ tx, fingerprint: fingerprintOf(tx.prefix), blockIndex, keyImages, spent });
    }
    for (const [i, txOut] of outputs.entries()) {
      const output = openOutput(txOut);
      if (output?.keyImage === undefined) continue;
      const globalIndex = firstTxOutIndex + BigInt(i);
      coins.push({ ...output, txOut, globalIndex, blockIndex, spentIn: undefined });
    }
  }
  return { coins, transactions };
}

/**
 * Returns an identifier for a signed or unsigned transaction. It is much cheaper to compute than the transaction's
 * hash.
 */
export function fingerprintOf({ inputs, outputs, fee, tombstoneBlock }: TxPrefix): string {
  const parts = [
    ...inputs.flatMap(({ ring }) => ring.map(({ publicKey }) => publicKey)),
    ...outputs.flatMap(({ publicKey, eFogHint }) => [publicKey, eFogHint]),
  ];
  return `${fee} ${tombstoneBlock} ${Buffer.concat(parts).toString("latin1")}`;
}

/** Returns the public keys of outputs, in hex. */
export function listOutputKeys(outputs: readonly Pick<TxOut, "publicKey">[]): string[] {
  return outputs.map(({ publicKey }) => bytesToHex(publicKey));
}

export function describeLeg({ holder, value, tokenId }: Leg): string {
  return `${value}${tokenId === 0n ? "" : `/token ${tokenId}`} to ${holder.name}`;
}

/** Describes each output with the first bytes of its public key. */
export function describeOutputs(outputs: readonly TxOut[]): string {
  const describe = (txOut: TxOut) => {
    const output = openOutput(txOut);
    return `${output ? describeLeg(output) : "unspendable"} [${bytesToHex(txOut.publicKey.subarray(0, 2))}]`;
  };
  return outputs.map(describe).join(", ");
}
