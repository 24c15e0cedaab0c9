/** The account under test, and the payments that scenarios can request from it. */
import { AccountKey } from "@mobilecoin-ts/account";
import { cancellationIdOf } from "../../../packages/wallet/sdk/src/payments/model/payment-ids.ts";
import {
  cancellationTermsOf,
  type NamedTerms,
} from "../../../packages/wallet/sdk/src/payments/model/terms.ts";
import { historyMemos, type Intent } from "../../../packages/wallet/sdk/src/payments/plan/intent.ts";

const createAccount = (seed: number) =>
  AccountKey.random((length) => Uint8Array.from({ length }, (_, i) => seed + i));

export const ACCOUNT = createAccount(1);
export const STRANGER = createAccount(2).defaultSubaddress;
const PAYEE = createAccount(3).defaultSubaddress;

const memoBuilder = () => historyMemos(ACCOUNT);

function createPayment(id: string, amount: bigint, options: Partial<Intent> = {}): Intent {
  const terms = { purpose: "pay", tokenId: 0n, amount, recipients: [PAYEE], detail: "" } as const;
  return { id, terms, memoBuilder, ...options };
}

/** A request is an idempotency key together with terms. */
export type Request = "order" | "changed order" | "tip" | "payout 1" | "payout 2" | "cancellation";

/** Each request has a different amount. */
export const REQUESTS: Readonly<Record<Request, Intent>> = {
  order: createPayment("order-42", 1n),
  "changed order": createPayment("order-42", 2n),
  /** Its key is generated, so its change is the lock. */
  tip: createPayment(`generated-${"0".repeat(32)}`, 3n, { hasGeneratedId: true }),
  "payout 1": createPayment("payout-1", 4n, { series: "payroll" }),
  "payout 2": createPayment("payout-2", 5n, { series: "payroll" }),
  cancellation: {
    id: cancellationIdOf("order-42"),
    cancels: "order-42",
    terms: cancellationTermsOf(ACCOUNT, 0n),
    memoBuilder,
  },
};

const NAMES = new Map(Object.entries(REQUESTS).map(([name, { terms }]) => [terms.amount, name as Request]));

/** Returns the request that an intent or a record belongs to. */
export function findRequest({ terms }: Pick<NamedTerms, "terms">): Request {
  return NAMES.get(terms.amount)!;
}
