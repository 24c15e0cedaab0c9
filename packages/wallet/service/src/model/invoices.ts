import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { Deposit } from "./deposits.ts";
import type { Funding, InvoiceFilter } from "./invoice-filter.ts";

export interface InvoiceTerms {
  readonly accountId: string;
  /** Identifies the invoice within its account, and determines its id and subaddress. */
  readonly idempotencyKey: string;
  readonly amount: Amount;
  /** The time from which a payment is late, in Unix seconds. */
  readonly expiresAt: number;
  /** The text that the payer sees, such as an order number. */
  readonly reference: string;
  /** The first block that can contain a payment to the invoice. Defaults to 0. */
  readonly firstBlockIndex?: bigint | undefined;
  /** The lifetime in seconds from which `expiresAt` was computed. A repeated request is compared by this value instead. */
  readonly expiresIn?: number | undefined;
  /** The shop's page that the checkout page links to. */
  readonly returnUrl?: string | undefined;
  /** The time at which the shop cancelled the invoice, in Unix seconds. A request sets it only to recover an invoice. */
  readonly cancelledAt?: number | undefined;
}

/** The stored facts about an invoice. Only `cancelledAt`, `isRetired` and `isDropped` change, unless a recovery restores the expiry. */
export interface InvoiceRecord extends InvoiceTerms {
  /** 32 hex digits that cannot be guessed without the account's view key. */
  readonly id: string;
  readonly subaddressIndex: bigint;
  readonly address: PublicAddress;
  /** The first block of the request or of the account, whichever is later. */
  readonly firstBlockIndex: bigint;
  /** Whether the service has stopped querying Fog view for the invoice. A block scan ignores this. */
  readonly isRetired?: boolean | undefined;
  /** @internal Whether the invoice was retired early, to make room in a full account. */
  readonly isDropped?: boolean | undefined;
}

export interface Invoice extends InvoiceRecord {
  /**
   * Whether `deposits` is complete up to the synced block. It is `searching` while the service looks for earlier payments
   * or waits for a payment's timestamp, and `untracked` if the service does not receive the invoice's payments, for example
   * because its account was removed or Fog has lost one of the account's records.
   */
  readonly coverage: "complete" | "searching" | "untracked";
  /** Whether `deposits` is complete only up to the time at which the invoice was retired. */
  readonly isUnwatched?: boolean;
  /** @internal During a long scan of the account, its deposits are known only up to this many milliseconds ago. */
  readonly scanAgeMs?: number | undefined;
  /** The deposits to the invoice's subaddress in any token, in feed order. */
  readonly deposits: readonly (Pick<Deposit, "publicKey" | "amount" | "blockIndex" | "receivedAt"> & {
    /** @internal See `DepositRecord`. */
    readonly absentAt?: number | undefined;
  })[];
}

/** A position in the order of expiry. */
export interface ExpiryPosition {
  readonly seq: number;
  /** The number of seconds by which the store's clock had been set back in total when the position was issued. */
  readonly offset: number;
  /** Identifies the run of the service that issued the position. */
  readonly branch: number;
}

/**
 * The invoices of all accounts. Like deposits, they remain when their account is removed. If its keys are imported again
 * under another id, they belong to that account.
 */
export interface InvoiceBook {
  /**
   * Creates an invoice, or returns the one that has this idempotency key. If the account is full, the service stops
   * querying Fog view for the invoice that ended first.
   *
   * @param now The current time, in Unix seconds.
   * @throws WalletServiceError `InvoiceConflict` if that invoice has other terms; `AccountNotFound`; `InvalidArgument`
   * if payments to the invoice could not be found or spent; `AccountFull` if no invoice can be dropped yet.
   */
  create(
    terms: InvoiceTerms,
    now: number,
    /** @internal The time up to which the deposits are known. Defaults to an estimate that is never too late. */
    syncedAt?: number,
  ): Promise<Invoice>;
  find(id: string): Promise<Invoice | undefined>;
  /** Returns the invoice whose subaddress received a deposit, if there is one. */
  findByDeposit(deposit: Pick<Deposit, "publicKey" | "subaddressIndex">): Promise<Invoice | undefined>;
  /**
   * Returns the next invoices in order of expiry, whether or not they are paid. An invoice that was created after its
   * expiry is ordered by its creation, so a reader that has passed the expiry still receives it. If the clock goes back,
   * the invoices that have reopened are listed again.
   *
   * @param after The position of the last invoice that was read.
   * @param now The current time, in Unix seconds.
   * @throws WalletServiceError `UnknownCursor`
   */
  listByExpiry(
    after: ExpiryPosition,
    now: number,
    limit: number,
    /** @internal Selects the invoices by how much they have received. */
    funding?: Funding,
  ): Promise<
    readonly {
      readonly position: ExpiryPosition;
      /** @internal A base64url hash of the account's keys, which stays the same if the account is imported again. */
      readonly owner?: string;
      readonly invoice: Invoice;
    }[]
  >;
  /** Returns the position of `listByExpiry` that follows all invoices that have expired by `now`. */
  findExpiryEnd(now: number): ExpiryPosition;
  /** Returns the matching invoices, latest expiry first, each with the value of `after` that continues the list. */
  list(
    filter: InvoiceFilter,
    limit: number,
  ): Promise<readonly { readonly cursor: string; readonly invoice: Invoice }[]>;
  /**
   * Cancels an invoice, unless it is already cancelled. Returns undefined if it does not exist.
   *
   * @throws WalletServiceError `InvoiceConflict` if it has been paid in full.
   */
  cancel(id: string, now: number): Promise<Invoice | undefined>;
  /**
   * Searches for the payments to an invoice that is not watched. Returns undefined if it does not exist.
   *
   * @throws WalletServiceError `AccountFull` or `InvalidArgument` if its account cannot track another subaddress.
   */
  recheck(
    id: string,
    now: number,
    /** @internal See `create`. */
    syncedAt?: number,
  ): Promise<Invoice | undefined>;
  /** Stops querying Fog view for the invoices that ended a day ago and have no unspent funds. */
  updateWatches(now: number): Promise<void>;
}
