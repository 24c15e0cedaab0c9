import { REPEAT_MS, type Repeat, readLinkTerms, sumByToken } from "@mobilecoin-ts/sdk/internal/values";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { date, list } from "@mobilecoin-ts/ui/format";
import type { Payee } from "../recipients/payee.ts";
import { messages } from "./messages.ts";

export interface NamedRepeat extends Repeat {
  /** The name of the repeat's account, unless that is the paying account. */
  readonly otherAccount?: string | undefined;
}

export interface RepeatNotice {
  readonly kind: "request" | "undecided" | "paid";
  readonly title: string;
  readonly text: string;
  /** The payment whose status page the notice links to. */
  readonly paymentId?: string | undefined;
}

export interface WordingOptions {
  /** The new payment's recipient, or "gift" if it funds a gift. */
  readonly to: Pick<Payee, "code" | "asked"> | "gift" | undefined;
  /** Formats an amount, and masks it while amounts are hidden. */
  readonly formatAmount: (amount: Amount) => string;
  readonly areAmountsHidden: boolean;
  /** The current time in Unix milliseconds. */
  readonly now: number;
}

/** Returns the notices that together mention every repeat, with the most important one first. */
export function describeRepeats(repeats: readonly NamedRepeat[], options: WordingOptions): RepeatNotice[] {
  const { request, undecided, paid } = Object.groupBy(
    repeats.toSorted((a, b) => (a.paidAt ?? 0) - (b.paidAt ?? 0)),
    ({ reason, blockIndex }) => {
      if (blockIndex === undefined) return "undecided";
      return reason === "request" ? "request" : "paid";
    },
  );
  return [
    request && describeRequest(request, options),
    undecided && describeLatest("undecided", undecided, options),
    paid && describeLatest("paid", paid, options),
  ].filter((notice) => notice !== undefined);
}

/** Describes a request's confirmed payments. It never states what is still due, because other people may have paid too. */
function describeRequest(
  repeats: readonly NamedRepeat[],
  { to, formatAmount, areAmountsHidden }: WordingOptions,
): RepeatNotice {
  const text = messages.repeats;
  const sums = sumByToken(repeats);
  const others = new Set(repeats.flatMap(({ otherAccount }) => otherAccount ?? []));
  const paidAt = repeats.at(-1)?.paidAt;

  // A requester may lower the amount after a payment, so only an invoice's total shows that it is paid in full.
  const { code = "", asked } = typeof to === "object" ? to : {};
  const { total } = readLinkTerms(code);
  const isPaidInFull =
    total !== undefined &&
    asked?.amount !== undefined &&
    total >= asked.amount &&
    (sums.get(asked.tokenId) ?? 0n) >= total;

  const sentences: string[] = [];
  const sent = Array.from(sums, ([tokenId, value]) => formatAmount({ value, tokenId }));
  if (sent.length > 0 && !areAmountsHidden) sentences.push(text.sentInTotal(sent.join(" + ")));
  if (repeats.some(({ amount }) => amount === undefined)) sentences.push(text.sentInBatch);
  if (others.size > 0) sentences.push(text.includesAccounts(list([...others])));
  if (paidAt !== undefined) sentences.push(text.lastPaidOn(date(paidAt)));
  if (isPaidInFull) sentences.push(text.paidInFullAdvice);
  else sentences.push(total === undefined ? text.alreadyPaidAdvice : text.invoiceAdvice);

  const title = isPaidInFull ? text.paidInFull : text.alreadyPaid;
  return { kind: "request", title, text: sentences.join(" ") };
}

/** Describes the last of some payments, and counts the others, so that many of them still fit on a phone's screen. */
function describeLatest(
  kind: "undecided" | "paid",
  repeats: readonly NamedRepeat[],
  { to, formatAmount, now }: WordingOptions,
): RepeatNotice | undefined {
  const text = messages.repeats;
  const latest = repeats.at(-1);
  if (latest === undefined) return undefined;
  const { amount, otherAccount, paidAt, paymentId } = latest;
  const isOlder = paidAt !== undefined && now - paidAt > REPEAT_MS;

  const sentences: string[] = [];
  const describe = kind === "paid" ? text.justPaidText : text.earlierPaymentText;
  sentences.push(amount === undefined ? text.alreadyPaidAdvice : describe(formatAmount(amount)));
  if (isOlder) sentences.push(text.lastPaidOn(date(paidAt)));
  if (otherAccount !== undefined) sentences.push(text.fromAccount(otherAccount));
  if (repeats.length > 1) sentences.push(text.morePayments(repeats.length - 1));

  const paidTitle = isOlder ? text.alreadyPaidAddress : text.justPaid;
  const title = kind === "paid" ? paidTitle : text.earlierPayment;
  return { kind, title: to === "gift" ? text.earlierGift : title, text: sentences.join(" "), paymentId };
}
