/**
 * Drives a withdrawal until the ledger decides it. The ledger accepts a key's lock once, from either the payment or its
 * cancellation, so every request here is safe to repeat, from any process and against any copy of the service's store.
 * `paid` comes only from a repeat of the whole request, which compares its terms, and `cancelled` only from `is_cancelled`.
 */
import { CodedError } from "@mobilecoin-ts/runtime";
import { isKeyError, readKeyRejection } from "@mobilecoin-ts/sdk/internal/values";
import type { TransactionLog } from "./api-types.ts";
import {
  PAYMENT,
  readId,
  readParams,
  requireAmountForm,
  requireKey,
  requirePayableKey,
  toAmountJson,
  WITHDRAWAL,
} from "./arguments.ts";
import { isAmountBug, isRecipientBug } from "./caller-bugs.ts";
import { createArgumentError, type Fields, omit, readArgument } from "./check-fields.ts";
import type { ServiceClient, Settlement, SettleOptions, WithdrawalRequest } from "./client-types.ts";
import { ServiceClientError } from "./error.ts";
import { isTransient, POLL_OPTIONS, waitToPoll } from "./polling.ts";
import type { RequestOptions } from "./transport.ts";

type Calls = Pick<ServiceClient["withdrawals"], "create" | "get" | "cancel">;

/** The errors of a request that can never succeed. */
const UNPAYABLE = ["AmountFormat", "AmountTooLarge", "ApprovalRefused", "InvalidPayment", "UnknownToken"];

/** The errors that pass when an operator adds funds or changes a limit. */
const BLOCKED = [
  "FeeTooHigh",
  "InsufficientFunds",
  "LimitExceeded",
  "PayeeNotAllowed",
  "WouldNeedDefragmentation",
];

/** The options of one attempt, which `settle` chooses itself. */
const ATTEMPT_OPTIONS = [
  "fee_value",
  "fee_token_id",
  "input_txo_ids",
  "max_spendable_value",
  "tombstone_block",
  "block_version",
];

const SETTLE_OPTIONS = { ...POLL_OPTIONS, cancel: "boolean" } satisfies Record<
  keyof SettleOptions,
  Fields[string]
>;

const REQUESTED = "a cancellation was requested";

/**
 * Implements `withdrawals.settle` for the result of `readSettlement`. `stopped` aborts if this process cancels the withdrawal
 * with another call.
 */
export async function settle(
  calls: Calls,
  request: WithdrawalRequest,
  options: SettleOptions,
  stopped: AbortSignal,
): Promise<Settlement> {
  const withdrawal = new Withdrawal(calls, request, options, stopped);
  for (let round = 1; ; round++) {
    let obstacle: ServiceClientError | undefined;
    try {
      const settlement = await withdrawal.advance();
      if (settlement !== undefined) return settlement;
    } catch (error) {
      if (isKeyError(error)) return { status: "conflict", reason: error.message };
      if (!isTransient(error)) throw toOpenError(error);
      obstacle = error;
    }
    await waitToPoll(round, options, obstacle);
  }
}

class Withdrawal {
  readonly #calls: Calls;
  readonly #request: WithdrawalRequest;
  readonly #options: RequestOptions;
  readonly #stopped: AbortSignal;
  #cancelReason: string | undefined;

  constructor(calls: Calls, request: WithdrawalRequest, options: SettleOptions, stopped: AbortSignal) {
    this.#calls = calls;
    this.#request = request;
    this.#options = { signal: options.signal };
    this.#stopped = stopped;
    this.#cancelReason = options.cancel ? REQUESTED : undefined;
  }

  /** Sends the next requests, and returns the final status if there is one. */
  async advance(): Promise<Settlement | undefined> {
    this.#cancelReason ??= (await this.#isCancelRequested()) ? REQUESTED : undefined;
    if (this.#cancelReason === undefined) {
      try {
        return await this.#pay();
      } catch (error) {
        if (wasStopped(error)) this.#cancelReason = REQUESTED;
        else if (isUnpayable(error)) this.#cancelReason = error.message;
        else throw error;
      }
    }
    return this.#cancel(this.#cancelReason);
  }

  /** Returns whether any caller has cancelled the withdrawal. A new request would reopen one that was only discarded. */
  async #isCancelRequested(): Promise<boolean> {
    const { account_id, idempotency_key } = this.#request;
    let log: TransactionLog | undefined;
    try {
      log = await this.#calls.get({ account_id, idempotency_key }, this.#options);
    } catch (error) {
      if (!hasCode(error, ["TransactionLogNotFound"])) throw error;
    }
    return this.#stopped.aborted || log?.is_cancel_requested === true || log?.is_cancelled === true;
  }

  async #pay(): Promise<Settlement | undefined> {
    requireValueInRange(this.#request);
    const log = await this.#calls.create(this.#request, this.#options);
    if (log.outcome === "paid") return { status: "paid", log };
    if (log.doubt?.had_failed_in_backup)
      throw new ServiceClientError(
        "OutcomeUnknown",
        `this withdrawal had failed in the restored backup, so it waits for block ${log.doubt.end_block_index} unless you cancel it`,
      );
    return log.failure_reason === "key_reused" ? PAID_OTHER_TERMS : undefined;
  }

  async #cancel(reason: string): Promise<Settlement | undefined> {
    const { is_cancelled, outcome } = await this.#takeLock(findToken(this.#request));
    if (is_cancelled) return { status: "cancelled", reason };
    if (outcome !== "paid") return undefined;
    const { amount, recipient_public_address } = this.#request;
    if (isAmountBug(amount) || isRecipientBug(recipient_public_address)) return PAID_OTHER_TERMS;
    try {
      return await this.#pay();
    } catch (error) {
      // A service that was restored since the last request may not have found the payment yet.
      if (wasStopped(error)) return undefined;
      if (isUnpayable(error)) return PAID_OTHER_TERMS;
      throw error;
    }
  }

  /** Requests the cancellation, with its fee in MOB if it cannot be paid in the withdrawal's token. */
  async #takeLock(fee_token_id: string): ReturnType<Calls["cancel"]> {
    const { account_id, idempotency_key, spend_subaddress } = this.#request;
    try {
      return await this.#calls.cancel(
        {
          account_id,
          idempotency_key,
          fee_token_id,
          final: true,
          ...(spend_subaddress && { spend_subaddress }),
        },
        this.#options,
      );
    } catch (error) {
      if (fee_token_id === "0" || !hasCode(error, [...BLOCKED, "InvalidRequest", "UnknownToken"]))
        throw error;
      return this.#takeLock("0");
    }
  }
}

const PAID_OTHER_TERMS: Settlement = {
  status: "conflict",
  reason: "the idempotency key has paid another recipient or amount: check the account's statement",
};

/** Checks the arguments of `settle`, because a programming error must not cancel the withdrawal. @throws TypeError */
export function readSettlement(params: WithdrawalRequest, settleOptions: SettleOptions) {
  const options = readArgument(settleOptions, "the options", SETTLE_OPTIONS);
  // A cancellation also accepts the request of `withdrawals.create`.
  const fields = options.cancel ? PAYMENT : omit(PAYMENT, ...ATTEMPT_OPTIONS);
  const request = readParams(params, { ...fields, recipient_public_address: "any" }, WITHDRAWAL);
  requireKey(request);
  if (!options.cancel) requirePayableKey(request);
  readId("account", request.account_id);
  requireAmount(request.amount, options);
  if (!isAmountBug(request.amount)) requireAmountForm(request.amount);
  if (!options.cancel && isRecipientBug(request.recipient_public_address))
    throw createArgumentError(
      'expected recipient_public_address to be an address, got a missing value or text such as "undefined": correct it, and call settle again with the same key, or pass { cancel: true }',
    );
  return { request, options };
}

/** Rejects an integer amount that no payment can have. The service's error for it looks like a programming error. */
function requireValueInRange({ amount }: WithdrawalRequest): void {
  const { value } = toAmountJson(amount);
  if (/^-?\d+$/.test(value) && BigInt.asUintN(64, BigInt(value)) !== BigInt(value))
    throw new ServiceClientError("InvalidPayment", "the amount is negative or does not fit in 64 bits");
}

/** Rejects an amount without a token, and one that a bug produced unless the withdrawal is being cancelled. */
function requireAmount(amount: unknown, { cancel }: SettleOptions): void {
  if (isAmountBug(amount) ? cancel : namesToken(amount)) return;
  const found = typeof amount === "string" ? `, got ${JSON.stringify(amount.slice(0, 50))}` : "";
  throw createArgumentError(
    `expected amount to be a string such as "12.5 MOB", or an integer value with its token${found}: correct it, and call settle again with the same key`,
  );
}

function namesToken(amount: unknown): boolean {
  if (typeof amount === "string") return /[a-z]/i.test(amount);
  return typeof amount === "object";
}

function findToken({ amount }: WithdrawalRequest): string {
  try {
    return String(toAmountJson(amount).token_id);
  } catch {
    // A malformed amount has no token, and is the reason for the cancellation.
    return "0";
  }
}

function hasCode(error: unknown, codes: readonly string[]): error is CodedError<string> {
  return error instanceof CodedError && codes.includes(error.code);
}

function isUnpayable(error: unknown): error is CodedError<string> {
  return (
    error instanceof CodedError && (UNPAYABLE.includes(error.code) || error.data.reason === "invalidAddress")
  );
}

function wasStopped(error: unknown): boolean {
  if (!(error instanceof ServiceClientError)) return false;
  return error.data.is_cancel_requested === "true" || readKeyRejection(error) === "cancelled";
}

/** Returns the error for a withdrawal that stays open. It is never `unpaid`, because the next call may pay. */
function toOpenError(error: unknown): unknown {
  if (!(error instanceof ServiceClientError)) return error;
  const { code, message, data } = error;
  return new ServiceClientError(code, message, {
    data: { ...data, outcome: "unknown" },
    // A refusal that reaches this point concerns the cancellation's fee, which another API key can pay.
    retryable: BLOCKED.includes(code) || code === "ApprovalRefused",
  });
}
