import type { RequestTotal } from "@mobilecoin-ts/sdk/internal";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { amount, date, list, type Token } from "@mobilecoin-ts/ui/format";
import { messages } from "./messages.ts";

/** The age up to which a payment to an ordinary request's address may have been meant for that request. */
const RECENT_MS = 24 * 60 * 60 * 1000;

/** One account's payments to a request. */
export interface AccountTotal extends RequestTotal {
  /** The account's name, unless it is the current account. */
  readonly otherAccount?: string | undefined;
}

export interface WarningOptions {
  readonly findToken: (tokenId: bigint) => Token;
  /** Whether the link comes from a checkout page. Each invoice has its own address, and other people can pay it too. */
  readonly isInvoice: boolean;
  readonly areAmountsHidden: boolean;
  /** The current time in Unix milliseconds. */
  readonly now: number;
}

/**
 * Returns the warning about all accounts' confirmed payments to a request, or undefined if there are none. It never states
 * what is still due, because only the recipient sees the payments of other people.
 */
export function describeEarlierPayments(
  totals: readonly AccountTotal[],
  { findToken, isInvoice, areAmountsHidden, now }: WarningOptions,
): { readonly title: string; readonly text: string } | undefined {
  const mayCount = ({ time }: RequestTotal["byAddress"][number]) =>
    isInvoice || (time !== undefined && now - Number(time) * 1000 < RECENT_MS);
  const payers = totals
    .map((total) => ({ ...total, byAddress: total.byAddress.filter(mayCount) }))
    .filter(({ paid, byAddress, hasUnknownShare }) => paid.length + byAddress.length > 0 || hasUnknownShare);
  if (payers.length === 0) return undefined;

  const paid = payers.flatMap((payer) => payer.paid);
  const byAddress = payers.flatMap((payer) => payer.byAddress);
  const hasUnknownShare = payers.some((payer) => payer.hasUnknownShare);
  const others = payers.flatMap(({ otherAccount }) => otherAccount ?? []);
  const times = [...payers.map(({ lastPaidAt }) => lastPaidAt), ...byAddress.map(({ time }) => time)];
  const lastTime = times.reduce<bigint>((last, time = 0n) => (time > last ? time : last), 0n);
  const isPaidInFull = payers.some(({ remaining }) => remaining?.value === 0n);

  const sentences: string[] = [];
  if (paid.length > 0 && !areAmountsHidden) sentences.push(messages.sentInTotal(formatSum(paid, findToken)));
  if (byAddress.length > 0 && !areAmountsHidden)
    sentences.push(messages.sentByAddress(formatSum(byAddress, findToken)));
  if (hasUnknownShare) sentences.push(messages.sentInBatch);
  if (others.length > 0) sentences.push(messages.includesAccounts(list(others)));
  if (lastTime > 0n) sentences.push(messages.lastPaidOn(date(Number(lastTime) * 1000)));
  if (isPaidInFull) sentences.push(messages.paidInFullAdvice);
  else sentences.push(isInvoice ? messages.invoiceAdvice : messages.alreadyPaidAdvice);

  const title = paid.length > 0 || hasUnknownShare ? messages.alreadyPaid : messages.alreadyPaidAddress;
  return { title: isPaidInFull ? messages.paidInFull : title, text: sentences.join(" ") };
}

function formatSum(amounts: readonly Amount[], findToken: WarningOptions["findToken"]): string {
  const sums = new Map<bigint, bigint>();
  for (const { value, tokenId } of amounts) sums.set(tokenId, (sums.get(tokenId) ?? 0n) + value);
  return Array.from(sums, ([tokenId, value]) => amount(value, findToken(tokenId))).join(" + ");
}
