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
  /** The order's only idempotency key, if its payment takes a lock. */
  key?: string;
  /** The ledger's block count at each refund. */
  readonly refunds: number[];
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
  /** Whether the service has block timestamps. Without them, a late payment can count as on time. */
  readonly hasTimestamps: boolean;
  /** The service's first response. */
  issued?: { readonly id: string; readonly subaddress: bigint };
  /** The time that the service returned when the biller cancelled the invoice. */
  cancelledAt?: bigint;
  /** The service's report at the end of the run. */
  reported?: { readonly state: string; readonly received: bigint; readonly cancelledAt: bigint | undefined };
}

/** A payment that the exchange has asked to cancel, and the service's reports about it. */
export interface Cancellation {
  readonly account: Party;
  /** Undefined until the service has reported either. */
  result?: "cancelled" | "tooLate";
  /** The fee of the cancellation, if the service has reported it as paid. */
  fee?: bigint;
}

/** A sweep of the shop's account to cold storage. */
export interface Sweep {
  readonly key: string;
  readonly reserve: bigint;
  /** The ledger's block count at the first call. */
  readonly firstBlock: number;
  result?: {
    /** The amount in the sweep's log, or undefined if the service reported that the key was already used. */
    readonly amount: bigint | undefined;
    /** False if a restore may have lost the amount of the first call. */
    readonly isAmountFixed: boolean;
  };
}

export interface WithdrawalEvent {
  readonly key: string;
  readonly reason: string | null;
  /** The block that paid the withdrawal, or undefined if it failed. */
  readonly block: number | undefined;
  readonly payees: readonly { readonly publicKey: string; readonly amount: Amount }[];
  /** The ledger's block count before the event was requested. */
  readonly blockCount: number;
}

/** An account's statement for the blocks from `first` to `last`. */
export interface Statement {
  readonly party: Party;
  readonly first: number;
  readonly last: number;
  readonly opening: readonly Amount[];
  readonly closing: readonly Amount[];
  readonly movements: readonly (Amount & { readonly block: number; readonly fee: bigint | null })[];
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
  /** The requested cancellations, by the payment's idempotency key. */
  readonly cancellations = new Map<string, Cancellation>();
  readonly sweeps: Sweep[] = [];
  /** The withdrawal events, by id. */
  readonly withdrawalEvents = new Map<string, WithdrawalEvent>();
  readonly backupReports: BackupReport[] = [];
  readonly unspentReports: UnspentReport[] = [];
  /** The values of the recovered account's payouts that the service has reported as paid. They are all different. */
  readonly recoveredPayouts: bigint[] = [];
  /** The retail account's customers, with the ledger's block count before each requested an address. */
  readonly newcomers: { readonly subaddress: number; readonly blockCount: number }[] = [];
  readonly statements: Statement[] = [];
  /** The public keys of the outputs of the hot account's merges. */
  readonly merges = new Set<string>();
  readonly bills: Bill[] = [];
  /** The ids of the invoice events that have arrived. */
  readonly invoiceEvents = new Set<string>();
  readonly gifts: Gift[] = [];
  readonly approvals: ApprovedPayment[] = [];
}

function nameOf(customer: number, tokenId: bigint): string {
  return `customer ${customer} in token ${tokenId}`;
}

/** The recovered account's unspent funds in token 0, when it had scanned `blockCount` blocks. */
interface UnspentReport {
  readonly blockCount: number;
  readonly value: bigint;
}

/** The hot account's `backup_only_per_token`, which must be true at some block count from `minBlocks` to `maxBlocks`. */
interface BackupReport {
  readonly minBlocks: number;
  readonly maxBlocks: number;
  readonly funds: Readonly<Record<string, bigint>>;
}
