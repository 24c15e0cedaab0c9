import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { list, optional, type Shape, struct, text } from "@mobilecoin-ts/documents";
import type { Amount } from "@mobilecoin-ts/transaction";
import { sumByToken } from "../model/amounts.ts";
import type { Outflow, ServiceOrder } from "../model/engine.ts";
import { amount, jsonLine, printableAddress, shortText } from "../model/shapes.ts";

/** The funds that one payment moves out of an account, or credits to one of its addresses. */
export interface Payout {
  readonly accountId: string;
  /** The request's idempotency key, or undefined if the request did not specify one. */
  readonly idempotencyKey: string | undefined;
  /** The payees. An address of the paying account is one only if the deposit feed would list its output. */
  readonly payees: readonly Payee[];
  /** The transaction fee, if it is known. */
  readonly fee: Amount | undefined;
  /** The redemption memo, in hex. It determines who is credited for a burn. */
  readonly redemptionMemo?: string | undefined;
  /** The idempotency key of the payment that this one cancels. */
  readonly cancels?: string | undefined;
}

interface Payee {
  /** The payee's printable address, or one of the placeholders `gift code` and `unknown`. */
  readonly address: string;
  readonly amount: Amount;
}

const payee: Shape<Payee> = struct<Payee>({ address: ["address", text], amount: ["amount", amount] });

export const payout: Shape<Payout> = struct<Payout>({
  accountId: ["account_id", shortText(100)],
  idempotencyKey: ["idempotency_key", optional(shortText(10_000))],
  payees: ["payees", list(payee)],
  fee: ["fee", optional(amount)],
  redemptionMemo: ["redemption_memo", optional(text)],
  cancels: ["cancels", optional(shortText(10_000))],
});

/** A placeholder for the address of a new gift code, which differs in every request. */
const GIFT = "gift code";
const UNKNOWN = "unknown";

/** The details of a payment request that cannot be determined from its transaction. */
export interface PayoutRequest extends Pick<ServiceOrder, "memo" | "isGift"> {
  readonly accountId: string;
  readonly idempotencyKey?: string | undefined;
  /** Whether the request refers to a stored transaction instead of describing a payment. */
  readonly isStored?: boolean;
  readonly cancels?: string;
}

export function payoutOf(
  { accountId, idempotencyKey, memo, isGift, cancels }: PayoutRequest,
  { payees, fee }: Outflow,
): Payout {
  const addressOf = (to: PublicAddress | undefined) =>
    to === undefined ? UNKNOWN : isGift ? GIFT : printableAddress(to);
  return {
    accountId,
    idempotencyKey,
    fee,
    payees: payees.map(({ to, amount }) => ({ address: addressOf(to), amount })),
    ...(memo?.kind === "burn" && { redemptionMemo: bytesToHex(memo.redemptionMemo) }),
    ...(cancels !== undefined && { cancels }),
  };
}

/** Returns everything that a payout spends, including the fee. */
export function amountsOf({ payees, fee }: Payout): readonly Amount[] {
  return [...payees.map((one) => one.amount), ...(fee === undefined ? [] : [fee])];
}

/** Returns the total of a payout in each token, including the fee. */
export function valuesOf(payout: Payout): ReadonlyMap<bigint, bigint> {
  return sumByToken(amountsOf(payout));
}

/**
 * Returns whether an approval of the payout `approved` also covers the payout `wanted`. It does if the terms are the
 * same and the fee is not higher.
 */
export function isApprovedBy(approved: Payout, wanted: Payout): boolean {
  return (
    approved.accountId === wanted.accountId &&
    approved.idempotencyKey === wanted.idempotencyKey &&
    hasSameTerms(approved, wanted) &&
    isAtMost(wanted, amountsOf(approved))
  );
}

export function hasSameTerms(a: Payout, b: Payout): boolean {
  return a.redemptionMemo === b.redemptionMemo && payeesText(a) === payeesText(b);
}

/**
 * Returns a stored transaction's payout, completed with the details that only the original build request specified.
 * `approved` is the payout that was approved for that request.
 */
export function withDetailsOf(approved: Payout, stored: Payout): Payout {
  const isGift = approved.payees.some(({ address }) => address === GIFT);
  const payees = isGift ? stored.payees.map(({ amount }) => ({ address: GIFT, amount })) : stored.payees;
  return { ...stored, payees, redemptionMemo: approved.redemptionMemo };
}

/** Returns whether `payout` spends no more of any token than the total of `amounts`. */
export function isAtMost(payout: Payout, amounts: readonly Amount[]): boolean {
  const limits = sumByToken(amounts);
  return [...valuesOf(payout)].every(([tokenId, value]) => value <= (limits.get(tokenId) ?? 0n));
}

function payeesText({ payees }: Payout): string {
  return payees
    .map((one) => jsonLine(payee.write(one)))
    .sort()
    .join();
}
