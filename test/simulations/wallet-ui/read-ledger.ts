/** Reads a devnet's ledger with the keys of all parties. It uses protocol primitives only, and no SDK or wallet code. */
import {
  AccountKey,
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
} from "@mobilecoin-ts/account";
import { concat, sha512, utf8 } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { newestLedgerFolder } from "@mobilecoin-ts/devnet/access";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import {
  keyImageOf,
  recoverAmount,
  recoverOnetimePrivateKey,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
} from "@mobilecoin-ts/transaction";
import type { AccountName, TokenSymbol } from "./record.ts";

/** A ledger output that belongs to one of the walk's accounts. */
export interface Coin {
  readonly account: AccountName;
  /** Whether the output funds a gift. */
  readonly isGift: boolean;
  readonly token: TokenSymbol;
  readonly value: bigint;
  readonly createdIn: number;
  readonly spentIn: number | undefined;
}

export async function readLedger(
  dataDir: string,
  phrases: ReadonlyMap<AccountName, string>,
): Promise<{ readonly lastBlock: bigint; readonly coins: readonly Coin[] }> {
  await using ledger = LedgerStore.open(await newestLedgerFolder(dataDir), { readOnly: true });
  const coins = [...phrases].flatMap(([account, phrase]) => [
    ...coinsOf(ledger, account, AccountKey.fromMnemonic(phrase)),
  ]);
  return { lastBlock: ledger.blockCount() - 1n, coins };
}

function* coinsOf(ledger: LedgerStore, account: AccountName, key: AccountKey): Generator<Coin> {
  const subaddresses = [DEFAULT_SUBADDRESS, CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS].map((index) => ({
    index,
    spendKey: key.subaddress(index).spendPublicKey,
  }));
  // The origin block funds only the devnet's own accounts.
  for (let block = 1n; block < ledger.blockCount(); block++) {
    for (const { publicKey, targetKey, maskedAmount } of ledger.blockContents(block).outputs) {
      const secret = recoverSharedSecret(key.viewPrivateKey, Point.decode(publicKey));
      const spendKey = recoverSubaddressSpendKey(secret, Point.decode(targetKey)).encode();
      const giftKey = Scalar.fromBytesWide(
        sha512(concat(utf8("mobilecoin-ts gift key"), key.spendPrivateKey.toBytes(), publicKey)),
      );
      const hasGiftKey = Buffer.compare(Point.multiplyBase(giftKey).encode(), targetKey) === 0;
      const index = hasGiftKey
        ? GIFT_CODE_SUBADDRESS
        : subaddresses.find((known) => Buffer.compare(known.spendKey, spendKey) === 0)?.index;
      if (index === undefined || maskedAmount === undefined) continue;
      const { value, tokenId } = recoverAmount(maskedAmount, secret);
      const keyImage = keyImageOf(
        hasGiftKey ? giftKey : recoverOnetimePrivateKey(secret, key.subaddressSpendPrivateKey(index)),
      );
      const spentIn = ledger.keyImageBlockIndex(keyImage);
      yield {
        account,
        isGift: index === GIFT_CODE_SUBADDRESS,
        token: tokenId === 0n ? "MOB" : "eUSD",
        value,
        createdIn: Number(block),
        spentIn: spentIn === undefined ? undefined : Number(spentIn),
      };
    }
  }
}
