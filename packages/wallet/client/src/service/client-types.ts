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
type Payment = Params<"build_and_submit_transaction">;

/** Changes the type of generated fields, and keeps their descriptions. */
type Retyped<Fields, Type> = { readonly [Name in keyof Fields]: Type };

/** An amount such as `"12.5 MOB"`, a result of `parseAmount`, or an amount from a response. */
export type ServiceAmount =
  | string
  | {
      /** The quantity in the token's smallest unit. */
      readonly value: bigint;
      /** The token, such as `0n` for MOB. */
      readonly tokenId: bigint;
    }
  | Invoice["amount"];

/** The start of a feed. */
export interface FeedPosition
  extends Retyped<Pick<Params<"GET /deposits">, "after">, string | null | undefined> {
  /** Whether to start at the first event if `after` cannot be resumed. It defaults to true only in `follow`. */
  readonly redeliver?: boolean | undefined;
}

/** The start of the deposit feed, and the deposits to select from it. */
export interface DepositQuery extends FeedPosition {
  /** Selects the deposits to one account. By default, the deposits to all accounts are listed. */
  readonly account_id?: string;
  /** Selects the deposits in one token, such as 0 for MOB. By default, the deposits in all tokens are listed. */
  readonly token_id?: string | number | bigint;
}

/** The type of each feed's events. */
export interface FeedEvents {
  /** A payment to any of the service's accounts. */
  readonly deposits: Deposit;
  /** A withdrawal's success, or one failed attempt. */
  readonly withdrawals: WithdrawalEvent;
  /** A payment to an invoice, or the expiry of an unpaid one. */
  readonly invoices: InvoiceEvent;
}

export type Feed = keyof FeedEvents;

/** The fields that identify a withdrawal. */
export interface WithdrawalId extends Readonly<Pick<Payment, "account_id">> {
  /**
   * The key that you stored before the first call. Each key pays at most once from each account. Use a result of
   * `createIdempotencyKey`, because a key in another format adds an output to the transaction.
   */
  readonly idempotency_key: string;
}

type WithdrawalParams = Omit<
  Payment,
  keyof WithdrawalId | "recipient_public_address" | "amount" | "addresses_and_amounts"
> &
  WithdrawalId &
  Readonly<Required<Pick<Payment, "recipient_public_address">>> & {
    /** The amount for the payee, such as `"12.5 MOB"`, or a value in smallest units with its token. The fee is extra. */
    readonly amount: ServiceAmount;
  };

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
  | {
      /** `paid`: the ledger contains the payment, with the requested recipient and amount. */
      readonly status: "paid";
      /** The payment's log, with its fee and block. Present only if it is `paid`. */
      readonly log: TransactionLog;
    }
  | {
      /** `cancelled`: the key can never pay, so you can refund. `conflict`: the key was used with other terms, so do not refund. */
      readonly status: "cancelled" | "conflict";
      /** An explanation for an operator. Present unless the withdrawal is `paid`. */
      readonly reason: string;
    };

export type SweepParams = Params<"build_and_submit_sweep", "dry_run">;
type DryRun = Pick<Calls["build_and_submit_sweep"]["params"], "dry_run">;
export type SweepDryRun = Required<Result<"build_and_submit_sweep">>;

/** A client of the wallet service. Each method throws `ServiceClientError` if its request fails. */
export interface ServiceClient {
  /** Creates, imports and reads accounts. */
  readonly accounts: {
    /**
     * Creates an account with a new recovery phrase.
     *
     * The call is not retried, because a repeat would create a second account. To read the phrase, call the JSON-RPC
     * method `export_account_secrets`.
     *
     * It calls the JSON-RPC method `create_account` at `POST /wallet/v2`, and needs the `export` scope.
     *
     * @param params The account's optional settings.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The new account, without its keys.
     * @throws `InvalidRequest` if a parameter is malformed, such as a `name` that is too long.
     * @throws `InvalidParams` if `fog_info` is malformed.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * const account = await service.accounts.create({ name: "Hot wallet" });
     * console.log(account.id, account.main_address);
     * ```
     */
    create(params?: Params<"create_account">, options?: RequestOptions): Promise<Account>;
    /**
     * Imports an account from its recovery phrase.
     *
     * The call is not retried.
     *
     * It calls the JSON-RPC method `import_account` at `POST /wallet/v2`, and needs the `export` scope.
     *
     * @param params The recovery phrase and the account's original settings.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The account, whose scan continues in the background.
     * @throws `InvalidMnemonic` if `mnemonic` is not a valid recovery phrase.
     * @throws `AccountExists` if the service already has an account with these keys.
     * @throws `InvalidArgument` if the service has no ledger, and the account has no Fog or too many addresses.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const mnemonic: string; // The recovery phrase
     * const account = await service.accounts.import({ mnemonic, name: "Restored" });
     * console.log(account.id);
     * ```
     */
    import(params: Params<"import_account">, options?: RequestOptions): Promise<Account>;
    /**
     * Returns an account with its balances and the block heights that they apply to. During an import or a rescan, the
     * balances are incomplete, and `account.next_block_index` shows the progress.
     *
     * It calls the JSON-RPC method `get_account_status` at `POST /wallet/v2`, and needs the `read` scope.
     *
     * @param accountId The `id` that `accounts.create` or `accounts.import` returned.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The account's status. It has a balance only for the tokens that the account has held.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `Resyncing` if the service has restarted during a rescan, and does not know the ledger's height yet.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * const status = await service.accounts.get(accountId);
     * console.log(status.balance_per_token["0"]?.unspent ?? "0"); // MOB, in smallest units
     * ```
     */
    get(accountId: string, options?: RequestOptions): Promise<Result<"get_account_status">>;
    /**
     * Yields all accounts, oldest first.
     *
     * It calls the JSON-RPC method `get_accounts` at `POST /wallet/v2`, and needs the `read` scope.
     *
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The accounts of all pages, without balances.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * for await (const account of service.accounts.list()) console.log(account.id, account.name);
     * ```
     */
    list(options?: RequestOptions): AsyncIterable<Account>;
  };
  /** Assigns and lists the accounts' receiving addresses. */
  readonly addresses: {
    /**
     * Assigns an address of an account, such as a customer's deposit address.
     *
     * The call is safe to repeat, and is retried, only if it has a `subaddress_index`.
     *
     * It calls the JSON-RPC method `assign_address_for_account` at `POST /wallet/v2`, and needs the `build` scope.
     *
     * @param params The account, and optionally the address's index and label.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The assigned address.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `InvalidArgument` if the index has other `metadata`, if the account uses the other kind of assignment, or
     * if payments to the address might not be found.
     * @throws `AccountFull` if the account tracks as many subaddresses as Fog allows.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * const address = await service.addresses.assign({ account_id: accountId, subaddress_index: 1042 });
     * console.log(address.public_address_b58);
     * ```
     */
    assign(params: Params<"assign_address_for_account">, options?: RequestOptions): Promise<Address>;
    /**
     * Yields the assigned addresses of one account or of all accounts.
     *
     * It calls the JSON-RPC method `get_addresses` at `POST /wallet/v2`, and needs the `read` scope.
     *
     * @param params An optional account to select.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The addresses of all pages, including each account's main and change addresses.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * for await (const address of service.addresses.list({ account_id: accountId })) {
     *   console.log(address.subaddress_index, address.public_address_b58);
     * }
     * ```
     */
    list(params?: Params<"get_addresses">, options?: RequestOptions): AsyncIterable<Address>;
  };
  /** Reads the payments that the accounts have received. */
  readonly deposits: {
    /**
     * Yields the deposits after a cursor, up to the current end of the feed.
     *
     * The client applies `account_id` and `token_id` itself, and the route does not accept them. Store a separate cursor
     * for each combination. To wait for new deposits, use `follow`.
     *
     * It calls `GET /deposits`, and needs the `read` scope.
     *
     * @param query The cursor to resume from, and the account and token to select.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The deposits, which are final. Credit each `public_key` only once.
     * @throws `UnknownCursor` if the feed cannot resume from `after`. If `data.recovery` is `wait`, retry with the same
     * cursor.
     * @throws `TypeError` if `account_id` or `token_id` is present, but undefined or malformed.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * declare const after: string | undefined; // The last cursor that you stored
     * for await (const deposit of service.deposits.list({ account_id: accountId, token_id: 0, after })) {
     *   console.log(deposit.public_key, deposit.subaddress_index, deposit.amount.value);
     * }
     * ```
     */
    list(query?: DepositQuery, options?: RequestOptions): AsyncIterable<Deposit>;
  };
  /** Sends, tracks and cancels payments. */
  readonly withdrawals: {
    /**
     * Pays a stored request, and returns once the ledger has decided it.
     *
     * It waits through outages, approvals, expiry and restores, and is safe to call again from any process. If it throws, the
     * withdrawal stays open, so call it again instead of refunding.
     *
     * **A request that can never succeed is cancelled instead of throwing.** Examples are a mistyped address, an amount
     * of 0, an unknown token and a rejected approval. The call then returns `cancelled`, the account pays a network fee,
     * and the key can never pay, so a corrected request needs a new key. The same happens if any caller has requested a
     * cancellation.
     *
     * Only the account, the key, the recipient and the amount identify the withdrawal, so you can correct its other fields.
     * `spend_subaddress` also pays the fee of a cancellation.
     *
     * It calls the JSON-RPC methods `get_transaction_log`, `build_and_submit_transaction` and `cancel_transaction` at
     * `POST /wallet/v2`, and needs the `read` and `submit` scopes.
     *
     * @param request The withdrawal, as you stored it before the first call.
     * @param options Whether to cancel the withdrawal, and how to wait.
     * @returns The final status. Only `cancelled` permits a refund.
     * @throws `InsufficientFunds` if the account cannot cover the amount and the fee, or the fee of a cancellation.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `LimitExceeded` if the payment would exceed the API key's daily limit.
     * @throws `PayeeNotAllowed` if the API key may not pay this address.
     * @throws `TypeError` if the request is incomplete, if `amount` has no token, as in `"1"`, or if a field is
     * unknown. It is also thrown if a bug produced the amount or the recipient, as in `"NaN MOB"` or `"undefined"`, unless
     * `cancel` is set. That includes an exponent, a rounding error such as `"0.30000000000000004 MOB"`, and a key such as
     * `order-undefined`. Nothing is sent, and the key can still pay.
     * @throws `Forbidden` if the API key lacks the scope.
     * @throws The signal's reason if `signal` aborts. The withdrawal can still be paid.
     * @example
     * ```ts
     * import { createIdempotencyKey, createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * declare const address: string; // The customer's address
     * const request = {
     *   account_id: accountId,
     *   idempotency_key: createIdempotencyKey(),
     *   recipient_public_address: address,
     *   amount: "12.5 MOB",
     * };
     * // Store the request in your database now, and pass the same one after a restart.
     * const settlement = await service.withdrawals.settle(request);
     * console.log(settlement.status);
     * ```
     */
    settle(request: WithdrawalRequest, options?: SettleOptions): Promise<Settlement>;
    /**
     * Sends one attempt of a payment, without waiting for its outcome.
     *
     * Retries use the same idempotency key. No error permits a refund, so prefer `withdrawals.settle`, which waits for
     * the final status. Over plain HTTP, `amount` is an object such as `{"value": "12500000000000", "token_id": "0"}`.
     *
     * It calls the JSON-RPC method `build_and_submit_transaction` at `POST /wallet/v2`, and needs the `submit` scope.
     *
     * @param params The payment, with the idempotency key that you stored for it.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The payment's log, which is usually still pending.
     * @throws `InvalidRequest` if a parameter is malformed, such as a mistyped address.
     * @throws `InvalidPayment` if the amount is 0.
     * @throws `InvalidArgument` if `fee_token_id` is not the payment's token.
     * @throws `InvalidParams` if `block_version` is not the network's.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `TxoNotFound` if `input_txo_ids` lists an unknown output.
     * @throws `UnknownToken` if the network does not support the token.
     * @throws `InsufficientFunds` if the account cannot cover the amount and the fee.
     * @throws `TombstonePassed` if the ledger has already reached `tombstone_block`.
     * @throws `Rejected` if a node rejected the transaction. The node may still have forwarded it.
     * @throws `IdempotencyKeyReused` if the key has paid with other terms, or has been cancelled.
     * @throws `ApprovalNeeded` if another API key must approve the payment. Repeat the call afterwards.
     * @throws `LimitExceeded` if the payment would exceed the API key's daily limit.
     * @throws `PayeeNotAllowed` if the API key may not pay this address.
     * @throws `SdkError` with the code `AmountFormat` or `AmountTooLarge` if `amount` is a string that `parseAmount`
     * rejects.
     * @throws `TypeError` if `idempotency_key` is missing or blank, or if a field is unknown.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient, type WithdrawalRequest } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const request: WithdrawalRequest; // The withdrawal that you stored
     * const log = await service.withdrawals.create(request);
     * console.log(log.id, log.status);
     * ```
     */
    create(params: WithdrawalParams, options?: RequestOptions): Promise<TransactionLog>;
    /**
     * Returns the quote of a sweep, and sends nothing.
     *
     * The client first reads the service's version, to check that it supports dry runs.
     *
     * It calls the JSON-RPC method `build_and_submit_sweep` at `POST /wallet/v2`, and needs the `submit` and `read`
     * scopes.
     *
     * @param params The sweep, with `dry_run: true`.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The `quote`, and the log of an earlier sweep with this key, if there is one.
     * @throws `InvalidRequest` if a parameter is malformed, such as a mistyped address.
     * @throws `UnknownToken` if the network does not support the token.
     * @throws `InsufficientFunds` if nothing remains to sweep after the fee.
     * @throws `FeeTooHigh` if a transaction's fee would exceed `max_fee_value`.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `InvalidParams` if the service is too old for dry runs, and would really sweep.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * declare const address: string; // The payee's address
     * declare const key: string; // A result of createIdempotencyKey that you stored
     * const sweep = { account_id: accountId, recipient_public_address: address, idempotency_key: key };
     * const { quote } = await service.withdrawals.sweep({ ...sweep, dry_run: true });
     * console.log(quote.amount, quote.merges);
     * ```
     */
    sweep(
      params: SweepParams & { [Name in keyof DryRun]-?: true },
      options?: RequestOptions,
    ): Promise<SweepDryRun>;
    /**
     * Merges an account's outputs, and pays its balance of one token to one address.
     *
     * It calls the JSON-RPC method `build_and_submit_sweep` at `POST /wallet/v2`, and needs the `submit` scope.
     *
     * @param params The sweep. Any unknown parameter is rejected.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The payment's log, after the merges, which take at least one block each.
     * @throws `InvalidRequest` if a parameter is malformed, such as a mistyped address.
     * @throws `UnknownToken` if the network does not support the token.
     * @throws `InsufficientFunds` if nothing remains to sweep after the fee.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `ViewOnly` if the service lacks the account's spend key.
     * @throws `FeeTooHigh` if a transaction's fee would exceed `max_fee_value`.
     * @throws `IdempotencyKeyReused` if the key has paid with other terms, or has been cancelled.
     * @throws `ApprovalNeeded` if another API key must approve the payment. Repeat the call afterwards.
     * @throws `LimitExceeded` if the payment would exceed the API key's daily limit.
     * @throws `PayeeNotAllowed` if the API key may not pay this address.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * declare const address: string; // The payee's address
     * declare const key: string; // A result of createIdempotencyKey that you stored
     * const sweep = { account_id: accountId, recipient_public_address: address, idempotency_key: key };
     * const log = await service.withdrawals.sweep(sweep);
     * console.log(log.status);
     * ```
     */
    sweep(
      params: SweepParams & { [Name in keyof DryRun]: false },
      options?: RequestOptions,
    ): Promise<TransactionLog>;
    /**
     * Returns a withdrawal's log, and never pays.
     *
     * It calls the JSON-RPC method `get_transaction_log` at `POST /wallet/v2`, and needs the `read` scope.
     *
     * @param params The withdrawal's account and key. You can pass its whole request, log or event.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The log of the latest attempt.
     * @throws `TransactionLogNotFound` if the service has no log with this key. That does not prove that the withdrawal
     * is unpaid.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient, type WithdrawalRequest } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const request: WithdrawalRequest; // The withdrawal that you stored
     * const log = await service.withdrawals.get(request);
     * console.log(log.status, log.outcome);
     * ```
     */
    get(params: WithdrawalId, options?: RequestOptions): Promise<TransactionLog>;
    /**
     * Stops a withdrawal and the client's retries of it, and cancels it unless it is paid first.
     *
     * The call does not wait for the ledger. With `final`, repeat it until `is_cancelled` is true or `outcome` is
     * `paid`. `withdrawals.settle` with `cancel: true` does that for you. The retries stop in all of this process's clients that have
     * the same API key. If you pass a whole request, its `spend_subaddress` is ignored.
     *
     * It calls the JSON-RPC method `cancel_transaction` at `POST /wallet/v2`, and needs the `submit` scope.
     *
     * @param params The payment to cancel, and the terms of the cancellation.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The current outcome. The key can still pay unless `is_cancelled` is true.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `TransactionLogNotFound` if the service has no record of the key, and `final` is not set.
     * @throws `FeeTooHigh` if the network's fee exceeds `max_fee_value`.
     * @throws `InsufficientFunds` if the account cannot pay the cancellation's fee.
     * @throws `TypeError` if a field is unknown or has the wrong type. The withdrawal is stopped unless `dry_run` is set,
     * but no cancellation is sent.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient, type WithdrawalRequest } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const request: WithdrawalRequest; // The withdrawal that you stored
     * const { account_id, idempotency_key } = request;
     * const result = await service.withdrawals.cancel({ account_id, idempotency_key, final: true });
     * console.log(result.is_cancelled, result.outcome);
     * ```
     */
    cancel(
      params: Params<"cancel_transaction">,
      options?: RequestOptions,
    ): Promise<Result<"cancel_transaction">>;
    /**
     * Yields transaction logs, newest first.
     *
     * It calls the JSON-RPC method `get_transaction_logs` at `POST /wallet/v2`, and needs the `read` scope.
     *
     * @param params Optional filters, all of which must match.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The logs of all pages. They include the service's own merges and cancellations.
     * @throws `TypeError` if `params` has a `limit` or an `offset`. Leave the loop to stop early.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * for await (const log of service.withdrawals.list({ account_id: accountId, status: "pending" })) {
     *   console.log(log.idempotency_key, log.value_map);
     * }
     * ```
     */
    list(params?: Params<"get_transaction_logs">, options?: RequestOptions): AsyncIterable<TransactionLog>;
    /**
     * Yields the withdrawals' successes and failures after a cursor, up to the current end of the feed.
     *
     * It calls `GET /withdrawals`, and needs the `read` scope.
     *
     * @param position The cursor to resume from. By default, the feed starts at its first event.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The events. A failure never permits a refund, because its key can still pay.
     * @throws `UnknownCursor` if the feed cannot resume from `after`. If `data.recovery` is `wait`, retry with the same
     * cursor.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const after: string | undefined; // The last cursor that you stored
     * for await (const event of service.withdrawals.events({ after })) {
     *   console.log(event.idempotency_key, event.status, event.cursor);
     * }
     * ```
     */
    events(position?: FeedPosition, options?: RequestOptions): AsyncIterable<WithdrawalEvent>;
  };
  /** Requests payments, each to its own address, and tracks them. */
  readonly invoices: {
    /**
     * Creates an invoice, or returns the one that has this idempotency key.
     *
     * To recover an invoice that the service has lost, pass the stored invoice.
     *
     * Over plain HTTP, `amount` is an object such as `{"value": "12500000000000", "token_id": "0"}`, and all integers
     * are decimal strings.
     *
     * It calls `POST /invoices`, and needs the `invoices` or `build` scope.
     *
     * @param params The invoice's terms.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The invoice in its current state.
     * @throws `InvoiceConflict` if an invoice with this key has other terms.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `AccountFull` if the account tracks as many subaddresses as Fog allows. Retry later.
     * @throws `InvalidArgument` if a parameter is invalid, or if the service could miss a payment to the invoice.
     * @throws `SdkError` with the code `AmountFormat` or `AmountTooLarge` if `amount` is a string that `parseAmount`
     * rejects.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * const invoice = await service.invoices.create({
     *   account_id: accountId,
     *   idempotency_key: "order-1042", // An order's id is a good key here, because an invoice sends no transaction.
     *   amount: "12.5 MOB",
     *   expires_in: 900,
     *   reference: "Order 1042",
     * });
     * console.log(invoice.id, invoice.checkout_url ?? invoice.link);
     * ```
     */
    create(
      params: Params<"POST /invoices", "amount"> & {
        /** The price, such as `"12.5 MOB"`, or a value in smallest units with its token. It must be above 0. */
        readonly amount: ServiceAmount;
      },
      options?: RequestOptions,
    ): Promise<Invoice>;
    /**
     * Returns an invoice in its current state.
     *
     * It calls `GET /invoices?id=ID`, and needs the `invoices` or `read` scope.
     *
     * @param id The `id` that `invoices.create` returned.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The invoice, with its deposits.
     * @throws `InvoiceNotFound` if the service has no invoice with this id.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const invoiceId: string; // The `id` from invoices.create
     * const invoice = await service.invoices.get(invoiceId);
     * console.log(invoice.state, invoice.received.value);
     * ```
     */
    get(id: string, options?: RequestOptions): Promise<Invoice>;
    /**
     * Cancels an invoice that has not been paid in full.
     *
     * The payer may already have the address, so a later payment is still recorded, changes `state` and causes an event.
     *
     * It calls `POST /invoices/cancel`, and needs the `invoices` or `build` scope.
     *
     * @param id The `id` that `invoices.create` returned.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The invoice, with `cancelled_at` set.
     * @throws `InvoiceNotFound` if the service has no invoice with this id.
     * @throws `InvoiceConflict` if the invoice has received its full amount.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const invoiceId: string; // The `id` from invoices.create
     * const invoice = await service.invoices.cancel(invoiceId);
     * console.log(invoice.cancelled_at);
     * ```
     */
    cancel(id: string, options?: RequestOptions): Promise<Invoice>;
    /**
     * Searches for the payments to an invoice that is no longer watched.
     *
     * Recheck an invoice whose `is_watched` is false before you report it as unpaid.
     *
     * It calls `POST /invoices/recheck`, and needs the `invoices` or `build` scope.
     *
     * @param id The `id` that `invoices.create` returned.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The invoice. An unpaid one is `unknown` until the search has finished, and any payments follow as events.
     * @throws `InvoiceNotFound` if the service has no invoice with this id.
     * @throws `AccountFull` if the account tracks as many subaddresses as Fog allows. Retry later.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const invoiceId: string; // The `id` from invoices.create
     * const invoice = await service.invoices.recheck(invoiceId);
     * console.log(invoice.state);
     * ```
     */
    recheck(id: string, options?: RequestOptions): Promise<Invoice>;
    /**
     * Yields the invoices of all accounts, latest expiry first.
     *
     * It calls `GET /invoices`, and needs the `invoices` or `read` scope.
     *
     * @param params Optional filters, all of which must match.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The invoices of all pages.
     * @throws `InvalidArgument` if a filter is unknown or malformed.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * for await (const invoice of service.invoices.list({ state: "paid_late" })) {
     *   console.log(invoice.idempotency_key, invoice.received.value);
     * }
     * ```
     */
    list(params?: Params<"GET /invoices", "id" | "after">, options?: RequestOptions): AsyncIterable<Invoice>;
    /**
     * Yields the invoices' deposits and expiries after a cursor, up to the current end of the feed.
     *
     * It calls `GET /invoices/events`, and needs the `invoices` or `read` scope.
     *
     * @param position The cursor to resume from. By default, the feed starts at its first event.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The events. Skip each `id` that you have already processed.
     * @throws `UnknownCursor` if the feed cannot resume from `after`. If `data.recovery` is `wait`, retry with the same
     * cursor.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const after: string | undefined; // The last cursor that you stored
     * for await (const event of service.invoices.events({ after })) {
     *   console.log(event.invoice.idempotency_key, event.invoice.state, event.cursor);
     * }
     * ```
     */
    events(position?: FeedPosition, options?: RequestOptions): AsyncIterable<InvoiceEvent>;
  };
  /**
   * Yields a feed's events, and waits for new ones until the signal aborts.
   *
   * It continues through outages. After a restore it may start again at the first event, so skip each `id`, or a
   * deposit's `public_key`, that you have processed.
   *
   * It calls `GET /deposits`, `GET /withdrawals` or `GET /invoices/events`, and needs the `read` scope, or `invoices`
   * for that feed.
   *
   * @param feed The feed to read: `deposits`, `withdrawals` or `invoices`.
   * @param position The cursor to resume from. For deposits, it can also select an account and a token.
   * @param options The `signal` that stops the feed, and how to poll.
   * @returns An endless sequence of events. Store each `cursor` after you have processed its event.
   * @throws `UnknownCursor` if `after` is malformed, or if it cannot be resumed and `redeliver` is false.
   * @throws `TypeError` if the feed's name is unknown.
   * @throws `Forbidden` if the API key lacks the scope.
   * @throws The signal's reason if `signal` aborts. Catch it to end the loop without an error.
   * @example
   * ```ts
   * import { createServiceClient } from "@mobilecoin-ts/client/service";
   *
   * const service = createServiceClient({ url: "http://localhost:9090" });
   * declare const after: string | undefined; // The last cursor that you stored
   * for await (const event of service.follow("invoices", { after })) {
   *   console.log(event.invoice.state, event.cursor);
   * }
   * ```
   */
  follow<Name extends Feed>(
    feed: Name,
    position?: Name extends "deposits" ? DepositQuery : FeedPosition,
    options?: PollOptions,
  ): AsyncIterable<FeedEvents[Name]>;
  /** Exports an account's movements for bookkeeping. */
  readonly statements: {
    /**
     * Returns an account's balances and movements for a range of dates or blocks.
     *
     * Use `statements.csv` for a statement that is too large to hold in memory.
     *
     * It calls `GET /statement`, and needs the `read` scope.
     *
     * @param params The account and the period.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The statement, with amounts in smallest units.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `NotSynced` if the service is not ready.
     * @throws `InvalidArgument` if the period is malformed, or the service cannot cover it.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * const statement = await service.statements.get({ account_id: accountId, from: "2026-01-01", to: "2026-01-31" });
     * console.log(statement.closing_balances);
     * ```
     */
    get(
      params: Params<"GET /statement", "format" | "decimal_separator">,
      options?: RequestOptions,
    ): Promise<Statement>;
    /**
     * Returns an account's statement as a stream of CSV.
     *
     * It calls `GET /statement?format=csv`, and needs the `read` scope.
     *
     * @param params The account, the period and the number format.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The UTF-8 bytes, with amounts as exact decimals. The stream fails if the download is incomplete.
     * @throws `AccountNotFound` if the service has no account with this id.
     * @throws `NotSynced` if the service is not ready.
     * @throws `InvalidArgument` if the period is malformed, or the service cannot cover it.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * declare const accountId: string; // The `id` from accounts.create
     * const csv = await service.statements.csv({ account_id: accountId, from: "2026-01-01" });
     * console.log(await new Response(csv).text());
     * ```
     */
    csv(
      params: Params<"GET /statement", "format">,
      options?: RequestOptions,
    ): Promise<ReadableStream<Uint8Array>>;
  };
  /** Delivers a feed's events to your server. */
  readonly webhooks: {
    /**
     * Adds a webhook, to which the service posts each event of a feed.
     *
     * The call is not retried, because a repeat could add a second webhook.
     *
     * It calls `POST /webhooks`, and needs the `manage` scope.
     *
     * @param params The receiver, any headers that it requires, the topic and the first event to send.
     * @param options An optional `signal` that stops waiting for the response.
     * @returns The webhook and its secret, which cannot be retrieved later.
     * @throws `InvalidArgument` if the URL or a header is not acceptable.
     * @throws `UnknownCursor` if the feed cannot resume from `after`, and `redeliver` is not set.
     * @throws `Forbidden` if the API key lacks the scope.
     * @example
     * ```ts
     * import { createServiceClient } from "@mobilecoin-ts/client/service";
     *
     * const service = createServiceClient({ url: "http://localhost:9090" });
     * const { webhook, secret } = await service.webhooks.create({
     *   url: "https://shop.example/invoices",
     *   topic: "invoices",
     * });
     * // Store the secret for verifyWebhook.
     * console.log(webhook.id);
     * ```
     */
    create(
      params: Params<"POST /webhooks", "redirects">,
      options?: RequestOptions,
    ): Promise<Result<"POST /webhooks">>;
  };
}
