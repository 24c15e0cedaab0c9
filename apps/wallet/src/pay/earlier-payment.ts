import type { RequestTotal } from "@mobilecoin-ts/sdk/internal";
import { amount, date, type Token } from "@mobilecoin-ts/ui/format";
import { timeOf } from "../activity/entry-facts.ts";
import { messages } from "./messages.ts";

/** Returns the warning about a request's confirmed payments, or undefined if it has none. */
export function describeEarlierPayments(
  { paid, remaining, hasUnknownShare, lastPaidAt }: RequestTotal,
  findToken: (tokenId: bigint) => Token,
  areAmountsHidden = false,
): { readonly title: string; readonly text: string } | undefined {
  if (paid.length === 0 && !hasUnknownShare) return undefined;
  const sent = paid.map(({ value, tokenId }) => amount(value, findToken(tokenId))).join(" + ");
  const time = timeOf({ time: lastPaidAt });
  const isPaidInFull = remaining?.value === 0n;
  const sentences: string[] = [];
  if (paid.length > 0 && !areAmountsHidden) sentences.push(messages.sentInTotal(sent));
  if (hasUnknownShare) sentences.push(messages.sentInBatch);
  if (!isPaidInFull && remaining !== undefined && !areAmountsHidden)
    sentences.push(messages.stillUnpaid(amount(remaining.value, findToken(remaining.tokenId))));
  if (time !== undefined) sentences.push(messages.lastPaidOn(date(time)));
  sentences.push(isPaidInFull ? messages.paidInFullAdvice : messages.alreadyPaidAdvice);
  return { title: isPaidInFull ? messages.paidInFull : messages.alreadyPaid, text: sentences.join(" ") };
}
