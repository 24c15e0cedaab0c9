/**
 * Validates the arguments of payments, gifts and swaps at run time, because JavaScript callers have no type checking.
 */

import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Amount } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import { isObject } from "../../known-fields.ts";
import { parseAmount } from "../../parse-amount.ts";
import { findTokenId, readTokenId } from "../../token-id.ts";
import type { TokenSource } from "../../tokens.ts";
import { AMOUNT, readArgument } from "./argument-types.ts";
import { requireCompleteKey } from "./check-call.ts";
import { generateKey } from "./payment-ids.ts";
import type { CallerOptions } from "./repeats.ts";

/**
 * An amount with its token: a string such as `"12.5 MOB"`, which must include the symbol, or the result of
 * `parseAmount`. A bare bigint is also accepted: it counts smallest units of the token that the call otherwise uses, so
 * the SDK cannot detect that it was meant for another token.
 *
 * That token is `tokenId`, or else the payment request's token, or else MOB. A request that names a token but no amount
 * therefore chooses the token of a bare bigint, so pass an `Amount` if you do not trust the request. If an amount, a
 * fee, `tokenId` and a request disagree about the token, the call throws `InvalidPayment`.
 */
export type AmountLike = string | bigint | Amount;

const U64_LIMIT = 1n << 64n;

/**
 * Validates an amount and returns it with its token id. Zero is allowed.
 *
 * @param tokenId The token that the caller specified separately, if any.
 * @param name The field or parameter that holds the amount.
 * @throws SdkError `InvalidPayment`.
 */
export function amountWithToken(
  network: TokenSource,
  input: AmountLike | undefined,
  tokenId?: bigint,
  defaultTokenId = 0n,
  name = "amount",
): Amount {
  const amount = toAmount(input, network, name) ?? { value: input, tokenId };
  const value = nonNegative(amount.value, `the ${name}`, 'a string such as "12.5 MOB" or ');
  const token = readTokenId(amount.tokenId ?? tokenId ?? defaultTokenId);
  if (token === readTokenId(tokenId ?? token)) return { value, tokenId: token };
  throw new SdkError(
    "InvalidPayment",
    `the ${name} is in token ${token}, but tokenId is ${tokenId}; specify only one`,
  );
}

/** Works like `amountWithToken`, but also rejects zero. */
export function positiveAmount(...input: Parameters<typeof amountWithToken>): Amount {
  const amount = amountWithToken(...input);
  const [, , , , name = "amount"] = input;
  if (amount.value === 0n) throw new SdkError("InvalidPayment", `the ${name} must be greater than 0`);
  return amount;
}

/**
 * Validates an optional amount that must be in a given token, such as a fee, and returns it in smallest units.
 *
 * @throws SdkError `InvalidPayment`.
 */
export function readValue(
  network: TokenSource,
  input: AmountLike | undefined,
  tokenId: bigint,
  name: string,
): bigint | undefined {
  const amount = toAmount(input, network, name);
  if (!amount)
    return input === undefined || input === null
      ? undefined
      : u64(input, name, 'a string such as "0.01 MOB" or ');
  if (findTokenId(amount.tokenId) === tokenId) return u64(amount.value, name);
  throw new SdkError(
    "InvalidPayment",
    `expected ${name} to be in token ${tokenId}, got token ${amount.tokenId}`,
  );
}

/** Returns the amount if the input specifies its token. @throws SdkError `InvalidPayment` for a malformed string. */
function toAmount(input: AmountLike | undefined, network: TokenSource, name: string): Amount | undefined {
  if (isObject(input))
    readArgument(input, AMOUNT, name, (problem) => new SdkError("InvalidPayment", problem));
  if (typeof input !== "string") return typeof input === "object" ? input : undefined;
  try {
    return parseAmount(input, network);
  } catch (cause) {
    if (!(cause instanceof SdkError)) throw cause;
    throw new SdkError("InvalidPayment", `invalid ${name}: ${cause.message}`, { cause });
  }
}

/**
 * Validates an optional integer.
 *
 * @throws SdkError `InvalidPayment` unless the value is undefined or an unsigned 64-bit integer.
 */
export function optionalU64(value: unknown, name: string): bigint | undefined {
  return value === undefined || value === null ? undefined : u64(value, name);
}

function u64(value: unknown, name: string, hint = ""): bigint {
  const number = nonNegative(value, name, hint);
  if (number < U64_LIMIT) return number;
  throw new SdkError("InvalidPayment", `expected ${name} to be less than 2^64`);
}

function nonNegative(value: unknown, name: string, hint: string): bigint {
  if (typeof value === "bigint" && value >= 0n) return value;
  const got = typeof value === "bigint" ? "a negative value" : typeof value;
  throw new SdkError("InvalidPayment", `expected ${name} to be ${hint}a non-negative bigint, got ${got}`);
}

/**
 * Checks that a value fits in an output. Payments check this last, so that `InsufficientFunds` takes precedence.
 *
 * @throws SdkError `AmountTooLarge`.
 */
export function requireFitsOutput(value: bigint): void {
  if (value >= U64_LIMIT)
    throw new SdkError("AmountTooLarge", "the amount exceeds 2^64 - 1 smallest units; split it");
}

/**
 * Checks the result of `approve` or `authorize`. They stop a payment by throwing, but a caller may return `confirm(…)`.
 *
 * @throws SdkError `InvalidPayment` if the result is false.
 */
export function requireApproval(result: unknown): void {
  if (result === false)
    throw new SdkError("InvalidPayment", "the payment was not approved: its callback returned false", {
      data: { obstacle: "notApproved" },
    });
}

/** Returns the caller's idempotency key, or a random one. @throws SdkError `InvalidPayment`. */
export function idempotencyKeyOf(key: string | undefined, random: RandomBytes): string {
  if (key === undefined || key === null) return generateKey(random);
  // Reject lone surrogates. They have no UTF-8 encoding, so two different keys that contain them could derive the same
  // lock.
  if (typeof key === "string" && key !== "" && !/\p{Surrogate}/u.test(key)) return key;
  throw new SdkError(
    "InvalidPayment",
    "the idempotency key must be a non-empty string; omit it to get a random key",
    { data: { outcome: "unpaid" } },
  );
}

/** Works like `idempotencyKeyOf` for a call that may send funds, and also applies `requireCompleteKey`. */
export function readSpendingKey(
  { idempotencyKey, acceptsAnyKey }: CallerOptions & { readonly idempotencyKey?: string | undefined },
  random: RandomBytes,
): string {
  if (!acceptsAnyKey) requireCompleteKey(idempotencyKey);
  return idempotencyKeyOf(idempotencyKey, random);
}
