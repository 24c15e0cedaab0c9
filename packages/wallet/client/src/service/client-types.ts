import type {
  Account,
  Address,
  Deposit,
  Invoice,
  InvoiceEvent,
  Methods,
  Routes,
  Statement,
  TransactionLog,
  WithdrawalEvent,
} from "./api-types.ts";
import type { PollOptions } from "./polling.ts";
import type { RequestOptions } from "./transport.ts";

type Calls = Methods & Routes;
type Params<Name extends keyof Calls, Omitted extends string = never> = Omit<
  Calls[Name]["params"],
  Omitted | "offset" | "limit"
>;
type Result<Name extends keyof Calls> = Calls[Name]["result"];

/** An amount such as `"12.5 MOB"`, a result of `parseAmount`, or an amount from a response. */
export type ServiceAmount = string | { readonly value: bigint; readonly tokenId: bigint } | Invoice["amount"];

/** The start of a feed. */
export interface FeedPosition {
  /** The `cursor` of the last event that you have processed. By default, the feed starts at its first event. */
  readonly after?: string | null | undefined;
  /** Whether to start at the first event if `after` cannot be resumed, for example after a restore. */
  readonly redeliver?: boolean | undefined;
}

/** The start of the deposit feed, and the deposits to select from it. */
export interface DepositQuery extends FeedPosition {
  /** Selects the deposits to one account. By default, the deposits to all accounts are listed. */
  readonly account_id?: string;
  /** Selects the deposits in one token, such as 0 for MOB. By default, the deposits in all tokens are listed. */
  readonly token_id?: string | number | bigint;
}

export interface FeedEvents {
  readonly deposits: Deposit;
  readonly withdrawals: WithdrawalEvent;
  readonly invoices: InvoiceEvent;
}

export type Feed = keyof FeedEvents;

export interface WithdrawalId {
  readonly account_id: string;
  /** The key that you stored before the first call. Each key pays at most once from each account. */
  readonly idempotency_key: string;
}

type WithdrawalParams = Params<"build_and_submit_transaction", "amount" | "addresses_and_amounts"> &
  WithdrawalId & { readonly recipient_public_address: string; readonly amount: ServiceAmount };

/** A withdrawal as you store it before the first call. Its account, key, recipient and amount must never change. */
export type WithdrawalRequest = Pick<
  WithdrawalParams,
  | keyof WithdrawalId
  | "recipient_public_address"
  | "amount"
  | "comment"
  | "payment_request_id"
  | "spend_subaddress"
  | "sender_memo_credential_subaddress_index"
>;

export interface SettleOptions extends PollOptions {
  /** Whether to cancel the withdrawal, unless it is paid first. A cancellation costs a network fee. */
  readonly cancel?: boolean | undefined;
}

/** The final status of a withdrawal. Only `cancelled` permits a refund, and `conflict` needs a person. */
export type Settlement =
  | { readonly status: "paid"; readonly log: TransactionLog }
  | { readonly status: "cancelled" | "conflict"; readonly reason: string };

export type SweepParams = Params<"build_and_submit_sweep", "dry_run">;
export type SweepDryRun = Required<Result<"build_and_submit_sweep">>;

/** A client of the wallet service. Each method throws `ServiceClientError` if its request fails. */
export interface ServiceClient {
  readonly accounts: {
    /** Creates an account with a new recovery phrase. The call is not retried. */
    create(params?: Params<"create_account">, options?: RequestOptions): Promise<Account>;
    /** Imports an account from its recovery phrase. The call is not retried. */
    import(params: Params<"import_account">, options?: RequestOptions): Promise<Account>;
    /** Returns an account with its balances and the block heights that they apply to. */
    get(accountId: string, options?: RequestOptions): Promise<Result<"get_account_status">>;
    /** Yields all accounts. */
    list(options?: RequestOptions): AsyncIterable<Account>;
  };
  readonly addresses: {
    /** Assigns an address. The call is safe to repeat, and is retried, only if it has a `subaddress_index`. */
    assign(params: Params<"assign_address_for_account">, options?: RequestOptions): Promise<Address>;
    /** Yields the assigned addresses. */
    list(params?: Params<"get_addresses">, options?: RequestOptions): AsyncIterable<Address>;
  };
  readonly deposits: {
    /** Yields the deposits after a cursor, up to the current end of the feed. */
    list(query?: DepositQuery, options?: RequestOptions): AsyncIterable<Deposit>;
  };
  readonly withdrawals: {
    /**
     * Pays a stored request, and returns once the ledger has decided it. It waits through outages, approvals, expiry and
     * restores, and is safe to call again from any process. It cancels the withdrawal if any caller has requested that, or
     * if the request can never succeed. If it throws, for example for insufficient funds, the withdrawal stays open.
     */
    settle(request: WithdrawalRequest, options?: SettleOptions): Promise<Settlement>;
    /** Sends a payment, and returns its log, which is usually still pending. Retries use the same idempotency key. */
    create(params: WithdrawalParams, options?: RequestOptions): Promise<TransactionLog>;
    /** Returns the `quote` of a sweep, and sends nothing. It also needs the `read` scope, to check that the service supports this. */
    sweep(params: SweepParams & { dry_run: true }, options?: RequestOptions): Promise<SweepDryRun>;
    /** Merges an account's outputs, pays its balance to one address, and returns the payment's log. */
    sweep(params: SweepParams & { dry_run?: false }, options?: RequestOptions): Promise<TransactionLog>;
    /** Returns a withdrawal's log, and never pays. `TransactionLogNotFound` does not prove that it is unpaid. */
    get(params: WithdrawalId, options?: RequestOptions): Promise<TransactionLog>;
    /** Stops a withdrawal and the client's retries of it. Its key can still pay unless the result has `is_cancelled`. */
    cancel(
      params: Params<"cancel_transaction">,
      options?: RequestOptions,
    ): Promise<Result<"cancel_transaction">>;
    /** Yields transaction logs, newest first. They include the service's own merges and cancellations. */
    list(params?: Params<"get_transaction_logs">, options?: RequestOptions): AsyncIterable<TransactionLog>;
    /** Yields the successes and failures after a cursor, up to the current end of the feed. */
    events(position?: FeedPosition, options?: RequestOptions): AsyncIterable<WithdrawalEvent>;
  };
  readonly invoices: {
    /** Creates an invoice, or returns the one that has this idempotency key. */
    create(
      params: Params<"POST /invoices", "amount"> & { readonly amount: ServiceAmount },
      options?: RequestOptions,
    ): Promise<Invoice>;
    /** Returns an invoice in its current state. */
    get(id: string, options?: RequestOptions): Promise<Invoice>;
    /** Cancels an invoice that has not been paid in full, and returns it. */
    cancel(id: string, options?: RequestOptions): Promise<Invoice>;
    /** Searches for the payments to an invoice that is no longer watched, and returns it. */
    recheck(id: string, options?: RequestOptions): Promise<Invoice>;
    /** Yields invoices, latest expiry first. */
    list(params?: Params<"GET /invoices", "id" | "after">, options?: RequestOptions): AsyncIterable<Invoice>;
    /** Yields the deposits to invoices and the expiries after a cursor, up to the current end of the feed. */
    events(position?: FeedPosition, options?: RequestOptions): AsyncIterable<InvoiceEvent>;
  };
  /**
   * Yields a feed's events, and waits for new ones until the signal aborts. It continues through outages. After a restore it
   * may start again at the first event, so skip each `id`, or a deposit's `public_key`, that you have processed.
   */
  follow<Name extends Feed>(
    feed: Name,
    position?: Name extends "deposits" ? DepositQuery : FeedPosition,
    options?: PollOptions,
  ): AsyncIterable<FeedEvents[Name]>;
  readonly statements: {
    /** Returns a statement for a range of dates or blocks. Use `csv` for one that is too large to hold in memory. */
    get(
      params: Params<"GET /statement", "format" | "decimal_separator">,
      options?: RequestOptions,
    ): Promise<Statement>;
    /** Returns a statement as a stream of CSV. The stream fails if the download is incomplete. */
    csv(
      params: Params<"GET /statement", "format">,
      options?: RequestOptions,
    ): Promise<ReadableStream<Uint8Array>>;
  };
  readonly webhooks: {
    /** Adds a webhook, and returns its secret, which cannot be retrieved later. The call is not retried. */
    create(
      params: Params<"POST /webhooks", "redirects">,
      options?: RequestOptions,
    ): Promise<Result<"POST /webhooks">>;
  };
}
