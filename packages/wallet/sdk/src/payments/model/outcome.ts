/**
 * The errors of spending calls carry the result of `decideOutcome`, and apps only display it.
 * The worker and React Native entry points export this module, so it must not import cryptography.
 */
import { SdkError } from "../../error.ts";

/**
 * Whether a payment was made.
 *
 * - `paid`: the ledger contains the payment.
 * - `unknown`: the payment may be in the ledger, now or later. Do not pay it under another idempotency key.
 * - `unpaid`: the payment cannot land unless some device requests it again. This covers the requests that were made
 *   through this store, so keep using the idempotency key if another device or a lost store may have used it.
 */
export type PaymentOutcome = "paid" | "unknown" | "unpaid";

/** What an error means for the payment of the call that threw it. */
export interface ErrorOutcome {
  /** `unpaid` if the payment cannot land unless it is requested again. With `unknown`, retry only with the same key. */
  readonly outcome: PaymentOutcome;
  /** The payment's id, with which a retry cannot pay twice. It is undefined if the call failed before it had one. */
  readonly idempotencyKey: string | undefined;
}

const UNKNOWN: ErrorOutcome = { outcome: "unknown", idempotencyKey: undefined };

const OUTCOMES = Symbol.for("mobilecoin-ts.outcomes");

/**
 * Returns the outcomes of errors that must be thrown unchanged, such as a signal's reason or the error of a callback. All
 * copies of the SDK share them, because calls in different copies can throw the same error.
 */
function getAttached(): WeakMap<object, ErrorOutcome> {
  const scope: typeof globalThis & { [OUTCOMES]?: WeakMap<object, ErrorOutcome> } = globalThis;
  scope[OUTCOMES] ??= new WeakMap();
  return scope[OUTCOMES];
}

/**
 * Returns what the error of a spending call, or of `Payment.confirmed`, means for its payment.
 *
 * The outcome is `unknown` if the error does not show it. An `SdkError` from an `OpenWallet` also has both fields in
 * its `data`. It also accepts a `ServiceClientError` from a withdrawal.
 *
 * It never returns `paid`, because the key may have paid other payees or amounts than the failed call requested. After
 * an abort, it always returns `unknown`, so read the payment. `IdempotencyKeyReused` is also `unknown` unless the key
 * was cancelled, but no retry can help, so check for that code first.
 *
 * `RepeatedPayment` has no key, because the earlier payment's key would report a second order as paid.
 *
 * @param error The value that the call threw.
 * @returns The outcome, and the idempotency key with which to retry.
 * @example
 * ```ts
 * import { type OpenWallet, parseAmount, readOutcome } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 * declare const recipient: string; // An address's printable code.
 * declare const idempotencyKey: string; // A result of createIdempotencyKey() that you stored.
 *
 * try {
 *   await wallet.pay({ to: recipient, amount: parseAmount("12.5 MOB") }, { idempotencyKey });
 * } catch (error) {
 *   const { outcome } = readOutcome(error);
 *   console.log(outcome === "unpaid" ? "Nothing was paid" : `Retry only with the key ${idempotencyKey}`);
 * }
 * ```
 */
export function readOutcome(error: unknown): ErrorOutcome {
  return findErrorOutcome(error) ?? findServiceOutcome(error) ?? UNKNOWN;
}

/** Returns the outcome of a `ServiceClientError`, whose class belongs to the client package. */
function findServiceOutcome(error: unknown): ErrorOutcome | undefined {
  if (!(error instanceof Error && error.name === "ServiceClientError")) return undefined;
  if (!("outcome" in error && "data" in error)) return undefined;
  const key: unknown = Reflect.get(Object(error.data), "idempotency_key");
  return {
    outcome: error.outcome === "unpaid" ? "unpaid" : "unknown",
    idempotencyKey: typeof key === "string" ? key : undefined,
  };
}

/** Works like `readOutcome`, but returns undefined if the error has no outcome. */
export function findErrorOutcome(error: unknown): ErrorOutcome | undefined {
  if (typeof error !== "object" || error === null) return undefined;
  return getAttached().get(error) ?? findStatedOutcome(error);
}

/** Returns the outcome in an error's `data`. Unlike an attached outcome, it never belongs to an earlier call. */
export function findStatedOutcome(error: unknown): ErrorOutcome | undefined {
  if (!(error instanceof SdkError)) return undefined;
  const { outcome, idempotencyKey } = error.data;
  if (outcome !== "paid" && outcome !== "unknown" && outcome !== "unpaid") return undefined;
  return { outcome, idempotencyKey: typeof idempotencyKey === "string" ? idempotencyKey : undefined };
}

/**
 * Returns an error for which `readOutcome` returns `result`. An `SdkError` is copied, because concurrent calls can fail
 * with the same one.
 */
export function withOutcome(error: unknown, result: ErrorOutcome): unknown {
  if (!(error instanceof SdkError)) return attachOutcome(error, result);
  const { code, message, cause, retryable, stack } = error;
  const { idempotencyKey: _, ...data } = error.data;
  const { outcome, idempotencyKey } = result;
  const copy = new SdkError(code, message, {
    cause,
    retryable,
    data: { ...data, outcome, ...(idempotencyKey !== undefined && { idempotencyKey }) },
  });
  return Object.assign(copy, { stack });
}

/**
 * Returns the error to throw from a call that cannot pay, such as a quote. The copy of an `SdkError` states no outcome, so
 * `describeError` names its cause. It is not `unpaid` either, because the call's key may have paid earlier.
 */
export function markNonPaying<Thrown>(error: Thrown): Thrown | SdkError {
  if (!(error instanceof SdkError)) return error;
  const { code, message, cause, retryable, stack } = error;
  const { outcome: _, ...data } = error.data;
  const copy = new SdkError(code, message, { cause, retryable, data: { ...data, pays: "no" } });
  return Object.assign(copy, { stack });
}

/** Runs a check for a call that cannot pay, and applies `markNonPaying` to its error. */
export function checkNonPaying<Result>(check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    throw markNonPaying(error);
  }
}

/** Returns whether an error is a result of `markNonPaying`. */
export function isNonPaying({ data }: SdkError): boolean {
  return data.pays === "no";
}

/** Works like `withOutcome`, but returns the same object. If several calls throw it, it keeps only what they agree on. */
export function attachOutcome<Thrown>(error: Thrown, result: ErrorOutcome): Thrown {
  if (typeof error !== "object" || error === null) return error;
  const { outcome, idempotencyKey } = getAttached().get(error) ?? result;
  const isSamePayment = idempotencyKey === result.idempotencyKey;
  getAttached().set(
    error,
    isSamePayment ? { idempotencyKey, outcome: outcome === result.outcome ? outcome : "unknown" } : UNKNOWN,
  );
  return error;
}
