import { shortAddressHash } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { returnMemoOf } from "../sync/activity.ts";
import type { UnverifiedTxOut } from "../sync/wallet-tx-out.ts";
import type { PaymentTerms } from "./payment-record.ts";

/** Whether the change of a payment, which only the account itself can have made, speaks of another payment than these terms do. */
export function isChangeOfOther(
  change: UnverifiedTxOut,
  { purpose, tokenId, amount, recipients }: PaymentTerms,
): boolean {
  if (purpose !== "pay") return false;
  if (change.amount.tokenId !== tokenId) return true;
  const memo = returnMemoOf(change) ?? change.memo;
  if (memo === undefined || !("totalOutlay" in memo && "recipientHash" in memo)) return false;
  if (memo.totalOutlay - memo.fee !== amount) return true;
  const [recipient, ...others] = recipients;
  return (
    recipient !== undefined &&
    others.length === 0 &&
    !equalBytes(shortAddressHash(recipient), memo.recipientHash)
  );
}
