/** Reads the ledger with the keys of all parties. It uses protocol primitives only: no SDK code, no service code and no memos. */
import { type AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  type Amount,
  keyImageOf,
  recoverAmount,
  recoverOnetimePrivateKey,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
  type TxOut,
} from "@mobilecoin-ts/transaction";

/** The public parts of a transaction. Payments from outside the exchange have no key images. */
export interface LedgerEntry {
  readonly outputs: readonly TxOut[];
  readonly keyImages: readonly Uint8Array[];
  readonly fee?: Amount;
}

/** An account, together with the number of ordinary subaddresses that it uses. */
export interface Holder {
  readonly key: AccountKey;
  readonly subaddresses: number;
  /** The subaddresses of its invoices. */
  readonly invoices?: readonly bigint[];
}

/** An output that a known account can spend. */
export interface Coin {
  readonly publicKey: string;
  readonly keyImage: string;
  readonly owner: AccountKey;
  readonly subaddress: bigint;
  readonly amount: Amount;
}

export interface Transaction {
  readonly blockIndex: number;
  /** The outputs that the transaction spends. Empty for a payment from outside the exchange. */
  readonly inputs: readonly Coin[];
  /** The outputs that the transaction creates, excluding those that no known account can spend. */
  readonly outputs: readonly Coin[];
  readonly fee: Amount | undefined;
}

/** A cache of decrypted outputs, which speeds up repeated audits of the same ledger. */
const opened = new WeakMap<TxOut, Coin>();

export function readLedger(
  blocks: readonly (readonly LedgerEntry[])[],
  holders: readonly Holder[],
): Transaction[] {
  const scanners = holders.map(scannerFor);
  const byKeyImage = new Map<string, Coin>();
  const open = (txOut: TxOut): Coin[] => {
    let found = opened.get(txOut);
    for (const scan of scanners) found ??= scan(txOut);
    if (found === undefined) return [];
    opened.set(txOut, found);
    byKeyImage.set(found.keyImage, found);
    return [found];
  };
  return blocks.flatMap((entries, blockIndex) =>
    entries.map(({ keyImages, outputs, fee }) => {
      const inputs = keyImages.map((keyImage) => {
        const coin = byKeyImage.get(bytesToHex(keyImage));
        if (coin === undefined) throw new Error(`block ${blockIndex} spends an output of an unknown account`);
        return coin;
      });
      return { blockIndex, inputs, outputs: outputs.flatMap(open), fee };
    }),
  );
}

function scannerFor({ key, subaddresses, invoices = [] }: Holder) {
  const indices = [
    CHANGE_SUBADDRESS,
    ...invoices,
    ...Array.from({ length: subaddresses }, (_, index) => BigInt(index)),
  ];
  const bySpendKey = new Map(
    indices.map((index) => [bytesToHex(key.subaddress(index).spendPublicKey), index]),
  );
  return ({ publicKey, targetKey, maskedAmount }: TxOut) => {
    const sharedSecret = recoverSharedSecret(key.viewPrivateKey, Point.decode(publicKey));
    const spendKey = recoverSubaddressSpendKey(sharedSecret, Point.decode(targetKey));
    const subaddress = bySpendKey.get(bytesToHex(spendKey.encode()));
    if (subaddress === undefined || maskedAmount === undefined) return undefined;
    const { value, tokenId } = recoverAmount(maskedAmount, sharedSecret);
    const onetimeKey = recoverOnetimePrivateKey(sharedSecret, key.subaddressSpendPrivateKey(subaddress));
    const keyImage = bytesToHex(keyImageOf(onetimeKey));
    return { publicKey: bytesToHex(publicKey), keyImage, owner: key, subaddress, amount: { value, tokenId } };
  };
}
