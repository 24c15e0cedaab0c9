/** The objects that methods accept whole, and the checks that a field's type cannot express. */
import { findKeyProblem, parseAmount, readField } from "@mobilecoin-ts/sdk/internal/values";
import { PARAMETERS, RESPONSE_FIELDS } from "./api-fields.ts";
import type { Deposit, Invoice } from "./api-types.ts";
import {
  createArgumentError,
  type Fields,
  findProblem,
  omit,
  readArgument,
  type WholeObject,
} from "./check-fields.ts";
import type { DepositQuery, ServiceAmount, WithdrawalId } from "./client-types.ts";

function defineWhole(name: keyof typeof RESPONSE_FIELDS, ...markers: readonly string[]): WholeObject {
  return { markers, fields: RESPONSE_FIELDS[name].split(" "), isResponse: true };
}

export const ACCOUNT = defineWhole("Account", "id", "main_address");
export const WEBHOOK = defineWhole("Webhook", "id", "created_at");
export const INVOICE = defineWhole("Invoice", "payment_request", "state");
export const WITHDRAWAL = [
  defineWhole("TransactionLog", "id", "output_txos"),
  defineWhole("WithdrawalEvent", "idempotency_key", "payees"),
];

/** The objects that have an `account_id`, including the request of a payment or a sweep. */
export const RECORDS = [
  ...WITHDRAWAL,
  INVOICE,
  defineWhole("Address", "public_address_b58", "subaddress_index"),
  defineWhole("Deposit", "txo_id", "public_key", "amount"),
  {
    markers: ["recipient_public_address", "idempotency_key"],
    fields: Object.keys({ ...PARAMETERS.build_and_submit_transaction, ...PARAMETERS.build_and_submit_sweep }),
    isResponse: false,
  },
];

/** An amount in the service's format. */
const AMOUNT: WholeObject = { markers: ["value", "token_id"], fields: [], isResponse: true };

/** The fields of `withdrawals.create`. */
export const PAYMENT: Fields = {
  ...omit(PARAMETERS.build_and_submit_transaction, "addresses_and_amounts"),
  amount: "any",
};

/** Checks a method's first argument, and returns a copy. @throws TypeError for an unknown field or a wrong type. */
export function readParams<T extends object>(params: T, fields: Fields, accepts?: readonly WholeObject[]): T {
  return readArgument(params, "the parameters", fields, accepts);
}

/** Returns an id. @throws TypeError if it is not a string. */
export function readId(kind: "account" | "invoice", id: string): string {
  if (typeof id === "string") return id;
  throw createArgumentError(`expected the ${kind}'s id as a string, got ${typeof id}`);
}

/** Returns a predicate for a query's account and token. @throws TypeError if either is malformed. */
export function createDepositFilter(query: DepositQuery): (deposit: Deposit) => boolean {
  const { account_id: account, token_id: token } = query;
  // An unset variable must not select every account or token.
  if ("account_id" in query && !account)
    throw createArgumentError(
      "expected account_id to be an account's id: omit it to list all accounts' deposits",
    );
  if ("token_id" in query && !/^[0-9]+$/.test(String(token)))
    throw createArgumentError(`expected token_id to be a whole number, such as 0 for MOB, got ${token}`);
  return ({ account_id, amount }: Deposit) =>
    (account === undefined || account_id === account.toLowerCase()) &&
    (token === undefined || BigInt(amount.token_id) === BigInt(token));
}

/** Checks that a withdrawal has a key. The service would generate one for each attempt, so a retry would pay again. */
export function requireKey({ idempotency_key: key }: WithdrawalId): void {
  if (typeof key === "string" && key.trim() !== "") return;
  throw createArgumentError(
    "a withdrawal needs an idempotency_key: store the result of createIdempotencyKey() with the withdrawal, and then pass it",
  );
}

/** Checks the key of a request that may pay. @throws TypeError if it was built from a missing value. */
export function requirePayableKey({ idempotency_key }: Partial<WithdrawalId>): void {
  const problem = findKeyProblem(idempotency_key);
  if (problem !== undefined) throw createArgumentError(problem);
}

/** Checks a webhook's headers. @throws TypeError if JSON would lose one, as it does with `Headers` or an unset variable. */
export function requirePlainHeaders(headers: object | null | undefined): void {
  if (headers === undefined || headers === null) return;
  const isPlain = Object.prototype.toString.call(headers) === "[object Object]";
  if (isPlain && Object.values(headers).every((value) => typeof value === "string")) return;
  throw createArgumentError(
    'expected headers to be a plain object of strings, such as { authorization: "Bearer …" }',
  );
}

/** Checks an amount's form, but not its text. @throws TypeError unless it is a string, or a value with its token. */
export function requireAmountForm(amount: unknown): void {
  if (typeof amount === "string") return;
  const token = readField(amount, "tokenId") === undefined ? "token_id" : "tokenId";
  const problem = findProblem(
    amount,
    "amount",
    { value: "integer", [token]: "integer" },
    token === "token_id" ? [AMOUNT] : [],
  );
  if (problem !== undefined)
    throw createArgumentError(`${problem}; an amount can also be a string such as "12.5 MOB"`);
}

/** Converts an amount to the service's format. @throws TypeError, or SdkError if a string cannot be parsed. */
export function toAmountJson(amount: ServiceAmount): Invoice["amount"] {
  requireAmountForm(amount);
  const parsed = typeof amount === "string" ? parseAmount(amount) : amount;
  const token = readField(parsed, "tokenId") ?? readField(parsed, "token_id");
  return { value: String(parsed.value), token_id: String(token) };
}
