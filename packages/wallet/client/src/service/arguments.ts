/** The fields that each method accepts, and the checks that a field's type cannot express. */
import { isObject, parseAmount, readField } from "@mobilecoin-ts/sdk/internal/values";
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
import type { DepositQuery, FeedPosition, ServiceAmount, WithdrawalId } from "./client-types.ts";

type ResponseName = keyof typeof RESPONSE_FIELDS;

function defineWhole<Name extends ResponseName>(
  name: Name,
  ...markers: readonly (typeof RESPONSE_FIELDS)[Name][number][]
): WholeObject {
  return { markers, fields: RESPONSE_FIELDS[name] };
}

const ACCOUNT = [defineWhole("Account", "id", "main_address", "next_block_index")];
const INVOICE = defineWhole("Invoice", "payment_request", "state");
const WITHDRAWAL = [
  defineWhole("TransactionLog", "id", "output_txos"),
  defineWhole("WithdrawalEvent", "idempotency_key", "payees"),
];

/** The objects that have an `account_id`, including the request of a payment or a sweep. */
const RECORDS = [
  ...WITHDRAWAL,
  INVOICE,
  defineWhole("Address", "public_address_b58", "subaddress_index"),
  defineWhole("Deposit", "txo_id", "public_key", "amount"),
  {
    markers: ["recipient_public_address", "idempotency_key"],
    fields: Object.keys({ ...PARAMETERS.build_and_submit_transaction, ...PARAMETERS.build_and_submit_sweep }),
  },
];

const PAYMENT: Fields = {
  ...omit(PARAMETERS.build_and_submit_transaction, "addresses_and_amounts"),
  amount: "any",
};

/** The options of one attempt. `settle` chooses them itself. */
const ATTEMPT_OPTIONS = [
  "fee_value",
  "fee_token_id",
  "input_txo_ids",
  "max_spendable_value",
  "tombstone_block",
  "block_version",
];

const POSITION: Fields = { after: "string", redeliver: "boolean" };

/** The fields of each method's first argument, and the objects that it accepts whole. A list reads all of its pages. */
const METHODS = {
  "accounts.create": [PARAMETERS.create_account, ACCOUNT],
  "accounts.import": [PARAMETERS.import_account, ACCOUNT],
  "addresses.assign": [PARAMETERS.assign_address_for_account, RECORDS],
  "addresses.list": [omit(PARAMETERS.get_addresses, "offset", "limit"), RECORDS],
  "deposits.list": [{ ...POSITION, account_id: "string", token_id: "integer" }],
  "withdrawals.settle": [
    { ...omit(PAYMENT, ...ATTEMPT_OPTIONS), recipient_public_address: "any" },
    WITHDRAWAL,
  ],
  // It can also cancel the request of `withdrawals.create`.
  "withdrawals.settle with cancel": [{ ...PAYMENT, recipient_public_address: "any" }, WITHDRAWAL],
  "withdrawals.create": [PAYMENT, WITHDRAWAL],
  "withdrawals.sweep": [PARAMETERS.build_and_submit_sweep],
  "withdrawals.get": [PARAMETERS.get_transaction_log, RECORDS],
  "withdrawals.cancel": [PARAMETERS.cancel_transaction, RECORDS],
  "withdrawals.list": [omit(PARAMETERS.get_transaction_logs, "offset", "limit"), RECORDS],
  "withdrawals.events": [POSITION],
  "invoices.create": [{ ...PARAMETERS["POST /invoices"], amount: "any" }, [INVOICE]],
  "invoices.list": [omit(PARAMETERS["GET /invoices"], "id", "after", "limit")],
  "invoices.events": [POSITION],
  "statements.get": [omit(PARAMETERS["GET /statement"], "format", "decimal_separator")],
  "statements.csv": [omit(PARAMETERS["GET /statement"], "format")],
  "webhooks.create": [
    omit(PARAMETERS["POST /webhooks"], "redirects"),
    [defineWhole("Webhook", "id", "created_at")],
  ],
} satisfies Record<string, Argument>;

type Argument = readonly [Fields, accepts?: readonly WholeObject[]];

/** Checks a method's first argument, and returns a copy. @throws TypeError for an unknown field or a wrong type. */
export function readParams<T extends object>(method: keyof typeof METHODS, params: T): T {
  const [fields, accepts]: Argument = METHODS[method];
  return readArgument(params, `the parameters of ${method}`, fields, accepts);
}

/** Returns an id. @throws TypeError if it is not a string. */
export function readId(kind: "account" | "invoice", id: string): string {
  if (typeof id === "string") return id;
  throw createArgumentError(`expected the ${kind}'s id as a string, got ${typeof id}`);
}

/** Returns a query's feed position, and a predicate for its account and token. @throws TypeError if either is malformed. */
export function splitDepositQuery(query: DepositQuery): [FeedPosition, (deposit: Deposit) => boolean] {
  const { account_id: account, token_id: token, ...position } = readParams("deposits.list", query);
  // An unset variable must not select every account or token.
  if ("account_id" in query && !account)
    throw createArgumentError(
      "expected account_id to be an account's id: omit it to list all accounts' deposits",
    );
  if ("token_id" in query && !/^[0-9]+$/.test(String(token)))
    throw createArgumentError(`expected token_id to be a whole number, such as 0 for MOB, got ${token}`);
  const matches = ({ account_id, amount }: Deposit) =>
    (account === undefined || account_id === account.toLowerCase()) &&
    (token === undefined || BigInt(amount.token_id) === BigInt(token));
  return [position, matches];
}

/** Checks that a withdrawal has a key. The service would generate one for each attempt, so a retry would pay again. */
export function requireKey({ idempotency_key: key }: WithdrawalId): void {
  if (typeof key === "string" && key.trim() !== "") return;
  throw createArgumentError(
    "a withdrawal needs an idempotency_key: store the result of createIdempotencyKey() with the withdrawal, and then pass it",
  );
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
  if (!isObject(amount))
    throw createArgumentError(
      `expected amount to be a string such as "12.5 MOB", or an integer value with its token, got ${amount === null ? "null" : typeof amount}`,
    );
  const token = readField(amount, "tokenId") === undefined ? "token_id" : "tokenId";
  const problem = findProblem(amount, "amount", { value: "integer", [token]: "integer" });
  if (problem !== undefined) throw createArgumentError(problem);
  const value = readField(amount, "value");
  if (typeof value === "number" && !Number.isSafeInteger(value))
    throw createArgumentError(
      `expected amount.value to be a whole number below 2^53, got ${value}: pass a bigint or a string`,
    );
}

/** Converts an amount to the service's format. @throws TypeError, or SdkError if a string cannot be parsed. */
export function toAmountJson(amount: ServiceAmount): Invoice["amount"] {
  requireAmountForm(amount);
  const parsed = typeof amount === "string" ? parseAmount(amount) : amount;
  const token = readField(parsed, "tokenId") ?? readField(parsed, "token_id");
  return { value: String(parsed.value), token_id: String(token) };
}
