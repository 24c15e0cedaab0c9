/** Puts the SDK's repeats into words. */
import { formatAmount } from "@mobilecoin-ts/sdk";
import {
  type Repeat,
  readLinkTerms,
  selectRepeats,
  sumByToken,
  type TokenSource,
} from "@mobilecoin-ts/sdk/internal/values";
import { RepeatError } from "../../../wallet/payment-failure.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { PaymentOrder } from "./review-payment.ts";

/** Prints a warning for each repeat. @throws RepeatError instead, if one needs an approval that no person can give. */
export function reportRepeats(scope: WalletScope, order: PaymentOrder, repeats: readonly Repeat[]): void {
  if (!order.canAsk) rejectRepeats(scope, order, repeats);
  // The SDK decides about the retry of a generated key, because its transaction may still land.
  const mayBeRejected = !order.canAsk && selectRepeats(repeats, order).length > 0;
  const result = mayBeRejected ? "" : "; this command makes an additional payment";
  for (const fact of describeRepeats(order, repeats, scope.network))
    scope.terminal.err.write(`warning: ${fact}${result}\n`);
}

/** @throws RepeatError if a repeat stops a new payment that no person has reviewed. */
export function rejectRepeats(
  { network }: WalletScope,
  order: PaymentOrder,
  repeats: readonly Repeat[],
): void {
  const rejected = selectRepeats(repeats, { isKeyless: order.isNewKey });
  if (rejected.length === 0) return;
  const earlierPaymentId = rejected.findLast(({ isResumable }) => isResumable)?.paymentId;
  throw new RepeatError(describeRepeats(order, rejected, network).join("; "), earlierPaymentId);
}

function describeRepeats(order: PaymentOrder, repeats: readonly Repeat[], network: TokenSource): string[] {
  const { request = [], other = [] } = Object.groupBy(repeats, ({ reason }) =>
    reason === "request" ? reason : "other",
  );
  const facts = other.map(({ reason, amount, blockIndex }) => {
    const paid = amount === undefined ? "an unknown amount" : formatAmount(amount, network);
    if (blockIndex === undefined)
      return `an earlier payment of ${paid} to this address has an unknown outcome, and may still complete`;
    const when = reason === "interrupted" ? "although that command was interrupted" : "recently";
    return `this account already paid ${paid} to this address ${when}, in block ${blockIndex}`;
  });
  return [...describeRequest(order, request, network), ...facts];
}

function describeRequest(order: PaymentOrder, repeats: readonly Repeat[], network: TokenSource): string[] {
  const format = (sums: ReadonlyMap<bigint, bigint>) =>
    Array.from(sums, ([tokenId, value]) => formatAmount({ value, tokenId }, network)).join(" and ");
  const paid = sumByToken(repeats.filter(({ blockIndex }) => blockIndex !== undefined));
  const pending = sumByToken(repeats.filter(({ blockIndex }) => blockIndex === undefined));
  const facts: string[] = [];
  if (paid.size > 0)
    facts.push(
      `this account has already paid ${format(paid)} for this request${describeRest(order, paid, network)}`,
    );
  if (repeats.some(({ amount }) => amount === undefined))
    facts.push("an earlier payment to several recipients has paid an unknown amount for this request");
  if (pending.size > 0)
    facts.push(`earlier payments of ${format(pending)} for this request may still complete`);
  return facts;
}

/** States the most that a request still lacks. A code's amount may already exclude `paid`, so only a link's total shows that. */
function describeRest(
  { recipient, tokenId }: PaymentOrder,
  paid: ReadonlyMap<bigint, bigint>,
  network: TokenSource,
): string {
  const { total } = readLinkTerms(recipient.code ?? "");
  if (total === undefined || recipient.amount === undefined || total < recipient.amount) return "";
  const rest = total - (paid.get(tokenId) ?? 0n);
  if (rest <= 0n) return ", so it is paid in full";
  const value = rest < recipient.amount ? rest : recipient.amount;
  return `, and at most ${formatAmount({ value, tokenId }, network)} is still unpaid`;
}
