/**
 * If an account claims its own gift, the memos show two events: a gift that was claimed, and one that was received. The
 * store reports one entry for that transaction, so a wallet without the store must too.
 */

import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import { isGift, type WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { PaymentKeys } from "../payments/model/lock.ts";
import { idOfSpending } from "../payments/model/payment-ids.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { type Flows, locateEntry, sumFlows } from "./block-flows.ts";
import type { HistoryEntry } from "./entry.ts";

/** Returns a block's memo entries, with one `giftReceived` entry for each of its own gifts that the account claimed. */
export function joinOwnClaims(account: AccountKeys, block: Flows, entries: HistoryEntry[]): HistoryEntry[] {
  let joined = entries;
  for (const gift of block.spent.filter(isGift)) {
    const { id } = locateEntry(block, gift.txOut.publicKey);
    const claimed = joined.find((entry) => entry.kind === "giftClaimed" && entry.id === id);
    // A joined entry is a copy, so it cannot match a second gift of the same amount.
    const received = joined.find((entry) => entries.includes(entry) && receivesGift(entry, gift.amount));
    if (claimed === undefined || received === undefined || !hasClaimLock(account, block, gift)) continue;

    const changes = [...received.balanceChanges, ...claimed.balanceChanges].map((amount) => ({ amount }));
    const claim = { ...received, balanceChanges: sumFlows({ received: changes, spent: [] }) };
    joined = joined.filter((entry) => entry !== claimed).map((entry) => (entry === received ? claim : entry));
  }
  return joined;
}

/** Returns the account's own gift that a `giftReceived` entry claimed, if there is one. */
export function findOwnClaimedGift(
  account: AccountKeys,
  block: Flows,
  entry: HistoryEntry,
): WalletTxOut | undefined {
  return block.spent.find(
    (gift) => isGift(gift) && receivesGift(entry, gift.amount) && hasClaimLock(account, block, gift),
  );
}

/** Returns whether an entry is the claim of a gift with this amount. */
function receivesGift({ kind, amount, fee }: HistoryEntry, gift: Amount): boolean {
  if (kind !== "giftReceived" || amount.tokenId !== gift.tokenId) return false;
  return amount.value + (fee?.value ?? 0n) === gift.value;
}

/** Returns whether a block has the lock of the account's claim of a gift. An equal amount could come from another gift. */
function hasClaimLock(account: AccountKeys, { locks }: Flows, { keyImage, amount }: WalletTxOut): boolean {
  const terms = {
    purpose: "claimGift",
    tokenId: amount.tokenId,
    amount: amount.value,
    recipients: [],
    detail: "",
  } as const;
  const lock = new PaymentKeys(account, { id: idOfSpending(terms.purpose, keyImage), terms }).lockPublicKey(
    0,
  );
  return locks.some(({ publicKey }) => equalBytes(publicKey, lock));
}
