/**
 * A gift without a hashed key has a code that reveals the spend key to a view-key holder, who can also forge the gift and
 * its memos. A forger can only add outputs to a block. If the account's memos explain exactly what it spent there, none
 * of them is forged. docs/internals/adr/0009 explains the rule and its limits.
 */
import { DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { giftCodeShortHash } from "@mobilecoin-ts/transaction";
import { readChangeMemo, statedPayment } from "../../account/memo-reader.ts";
import { isGift, openTxOut, type UnverifiedTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { Journal } from "../journal/journal.ts";
import type { OwnedView } from "./ledger-reader.ts";

/**
 * Returns whether an output is a gift that the account is known to have funded. Only such an output may be given a code.
 * Throws the store's errors.
 *
 * @param journal The journal to search for the funding transaction, unless the caller has already examined its attempts.
 */
export async function isOwnGift(
  owned: OwnedView,
  gift: UnverifiedTxOut,
  journal?: Pick<Journal, "findByKey">,
): Promise<boolean> {
  if (!isGift(gift)) return false;
  if (gift.hasHashedKey || (await isPaidForInBlock(owned, gift))) return true;

  // A payment that was recognized only by its lock has no attempt, and an earlier release may have accepted a forged one.
  const match = await journal?.findByKey(gift.txOut.publicKey);
  if (match?.attempt === undefined) return false;
  const { terms, state, attempts } = match.record;
  const hasLanded = state.kind === "paid" && attempts.some(({ id }) => id === match.attempt?.id);
  return hasLanded && terms.purpose === "fundGift";
}

/** Returns whether a gift has a funding memo, and the memos in its block explain exactly what the account spent there. */
async function isPaidForInBlock(owned: OwnedView, gift: UnverifiedTxOut): Promise<boolean> {
  const block = await owned.readBlock(gift.blockIndex);
  if (block === undefined || !block.received.some((change) => isFundedBy(gift, change))) return false;
  // A gift of no value would add nothing to the sums.
  if (gift.amount.value === 0n) return false;

  const unexplained = new Map<bigint, bigint>();
  const add = (tokenId: bigint, value: bigint) =>
    unexplained.set(tokenId, (unexplained.get(tokenId) ?? 0n) + value);
  for (const input of block.spent) {
    // Anyone who has a gift's code can spend it, so it pays for nothing.
    if (!isGift(input)) add(input.amount.tokenId, input.amount.value);
  }

  const unclaimed = owned
    .listUnclaimedIn(gift.blockIndex)
    .map((found) => openTxOut(found, DEFAULT_SUBADDRESS));
  for (const output of [...block.received, ...unclaimed]) {
    const memo = readChangeMemo(output);
    if (memo?.kind === "giftCodeCancellation") continue;
    const stated = statedPayment(memo);
    if (stated === undefined) {
      // This could be the change of a payment or swap without memos, whose outlay a forger could pass off as a gift.
      if (mayBeUndescribedChange(output)) return false;
      continue;
    }
    add(output.amount.tokenId, -(output.amount.value + stated.amount + stated.fee));
    // A forger can match the memo's short hash, so every match counts.
    for (const { amount } of block.received.filter((other) => isFundedBy(other, output)))
      add(amount.tokenId, -amount.value);
  }
  return [...unexplained.values()].every((value) => value === 0n);
}

/** Returns whether a change output's memo states that its transaction funded this gift. */
function isFundedBy(gift: UnverifiedTxOut, { memo }: UnverifiedTxOut): boolean {
  if (!isGift(gift) || memo?.kind !== "giftCodeFunding") return false;
  return equalBytes(memo.giftCodeHash, giftCodeShortHash(gift.txOut.publicKey));
}

/** Returns false if an output that states no outlay is a gift, a payee's output, a claimed gift or a merge's decoy. */
function mayBeUndescribedChange(output: UnverifiedTxOut): boolean {
  const memo = readChangeMemo(output);
  if (memo === undefined || memo.kind === "unused") return !isGift(output);
  return !("senderHash" in memo || memo.kind === "giftCodeSender" || memo.kind === "defragmentation");
}
