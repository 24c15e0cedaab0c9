import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { list, optional, type Shape, struct, text } from "@mobilecoin-ts/documents";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { Outflow, ServiceOrder } from "../engine/engine.ts";
import { amount, jsonLine, printableAddress, shortText } from "../records/shapes.ts";

/** The funds that leave an account in one payment. */
export interface Payout {
  readonly accountId: string;
  /** Undefined if the request had no idempotency key. */
  readonly idempotencyKey: string | undefined;
  /** The payees, excluding the paying account itself. */
  readonly payees: readonly Payee[];
  /** The fee. Release 9ddaf5b recorded it only if the caller chose it. */
  readonly fee: Amount | undefined;
  /** The redemption memo, in hex. It determines who is credited for a burn. */
  readonly redemptionMemo?: string | undefined;
}

interface Payee {
  /** A printable address, `gift code` or `unknown`. */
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
});

/** A placeholder for the address of a new gift code, which differs in every request. */
const GIFT = "gift code";
const UNKNOWN = "unknown";

/** The parts of a request that its transaction does not show. */
export interface PayoutRequest extends Pick<ServiceOrder, "memo" | "isGift"> {
  readonly accountId: string;
  readonly idempotencyKey?: string | undefined;
  /** Whether the request refers to a stored transaction instead of describing a payment. */
  readonly isStored?: boolean;
}

export function payoutOf(
  { accountId, idempotencyKey, memo, isGift }: PayoutRequest,
  { payees, fee }: Outflow,
): Payout {
  const addressOf = (to: PublicAddress | undefined) =>
    to === undefined ? UNKNOWN : isGift ? GIFT : printableAddress(to);
  return {
    ...{ accountId, idempotencyKey, fee },
    payees: payees.map(({ to, amount }) => ({ address: addressOf(to), amount })),
    ...(memo?.kind === "burn" && { redemptionMemo: bytesToHex(memo.redemptionMemo) }),
  };
}

/** Returns the total of a payout in each token, including the fee. */
export function valuesOf({ payees, fee }: Payout): ReadonlyMap<bigint, bigint> {
  const values = new Map<bigint, bigint>();
  for (const { tokenId, value } of [
    ...payees.map((one) => one.amount),
    ...(fee === undefined ? [] : [fee]),
  ]) {
    values.set(tokenId, (values.get(tokenId) ?? 0n) + value);
  }
  return values;
}

/** Returns whether an approval of `approved` covers `wanted`: the same terms, and no higher fee. */
export function isApprovedBy(approved: Payout, wanted: Payout): boolean {
  return (
    approved.accountId === wanted.accountId &&
    approved.idempotencyKey === wanted.idempotencyKey &&
    hasSameTerms(approved, wanted) &&
    isAtMost(wanted, approved)
  );
}

export function hasSameTerms(a: Payout, b: Payout): boolean {
  return a.redemptionMemo === b.redemptionMemo && payeesText(a) === payeesText(b);
}

/**
 * Returns a stored transaction's payout, adding the details that were known only to the request that built it.
 * `counted` is that request's payout.
 */
export function withDetailsOf(counted: Payout, stored: Payout): Payout {
  const isGift = counted.payees.some(({ address }) => address === GIFT);
  const payees = isGift ? stored.payees.map(({ amount }) => ({ address: GIFT, amount })) : stored.payees;
  return { ...stored, payees, redemptionMemo: counted.redemptionMemo };
}

/** Returns whether `payout` spends no more of any token than `other` does. */
export function isAtMost(payout: Payout, other: Payout): boolean {
  const limits = valuesOf(other);
  return [...valuesOf(payout)].every(([tokenId, value]) => value <= (limits.get(tokenId) ?? 0n));
}

function payeesText({ payees }: Payout): string {
  return payees
    .map((one) => jsonLine(payee.write(one)))
    .sort()
    .join();
}
