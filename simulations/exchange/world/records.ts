import type { AccountKey } from "@mobilecoin-ts/account";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { Party } from "./parties.ts";

export interface Location {
  readonly party: Party;
  readonly subaddress: number;
}

/** A customer's request to pay someone. */
export interface Order {
  readonly number: number;
  readonly customer: number;
  readonly amount: Amount;
  /** The payee, or undefined for a gift code. */
  readonly to: Location | undefined;
  /** How the exchange made the payment. */
  method: string;
  /** The fee of the signed transaction that the exchange submitted, if it chose the fee. */
  fee?: bigint;
  /** Whether the order's API key was revoked before the service could sign the payment. */
  isRevoked?: boolean;
  /** The final status that the service reported. It stays undefined if the exchange cannot learn the outcome. */
  status?: "succeeded" | "failed";
}

export interface FeedEntry extends Location {
  readonly publicKey: string;
  readonly amount: Amount;
}

/** A gift code and, if the code was used for a deposit, the customer who gave it to the exchange. */
export interface Gift {
  readonly key: AccountKey;
  readonly claimant?: number;
}

/** The terms of a payment that the operator approved. */
export interface ApprovedPayment {
  readonly address: string;
  readonly amount: Amount;
}

/** An invoice of the hot account. The exchange records it before it sends the request. */
export interface Bill {
  readonly key: string;
  readonly amount: Amount;
  /** Whether the invoice expires before the run, instead of after it. */
  readonly isOverdue: boolean;
  /** The service's first response. */
  issued?: { readonly id: string; readonly subaddress: bigint };
  /** The service's report at the end of the run. */
  reported?: { readonly state: string; readonly received: bigint };
}

/** Balances by customer and token. */
export class Balances {
  readonly values = new Map<string, bigint>();

  of(customer: number, tokenId: bigint): bigint {
    return this.values.get(nameOf(customer, tokenId)) ?? 0n;
  }

  credit(customer: number, { value, tokenId }: Amount): void {
    this.values.set(nameOf(customer, tokenId), this.of(customer, tokenId) + value);
  }

  debit(customer: number, { value, tokenId }: Amount): void {
    this.credit(customer, { value: -value, tokenId });
  }
}

/** The exchange's own database. The wallet service is its only source of deposits and payment statuses. */
export class Records {
  readonly balances = new Balances();
  /** The deposits, keyed by output public key. */
  readonly deposits = new Map<string, FeedEntry>();
  /** The outputs that the service still lists as uncertain at the end of the run. They are not credited. */
  readonly uncertain = new Set<string>();
  readonly orders: Order[] = [];
  readonly bills: Bill[] = [];
  /** The ids of the invoice events that have arrived. */
  readonly invoiceEvents = new Set<string>();
  readonly gifts: Gift[] = [];
  readonly approvals: ApprovedPayment[] = [];
}

function nameOf(customer: number, tokenId: bigint): string {
  return `customer ${customer} in token ${tokenId}`;
}
