/** JavaScript callers have no type checks. Each of their options is applied, sent to the service, or rejected. */
import { parseAmount } from "@mobilecoin-ts/sdk/internal/values";
import type { Deposit, Invoice } from "./api-types.ts";
import type { DepositQuery, FeedPosition, ServiceAmount, WithdrawalId } from "./client-types.ts";
import { rejectOptions } from "./reject-options.ts";

/** Returns the parameters for one page of a list. @throws TypeError if the caller has set the page too. */
export function addPage<Params extends object, Page extends object>(
  params: Params,
  page: Page,
): Params & Page {
  rejectOptions(params, /^(limit|offset)$/, "a list reads all pages, so leave the loop to stop early");
  rejectOptions(params, /^signal$/, "pass it in the second argument");
  return { ...params, ...page };
}

/** Returns a query's feed position, and a predicate for its account and token. @throws TypeError if either is malformed. */
export function splitDepositQuery(query: DepositQuery): [FeedPosition, (deposit: Deposit) => boolean] {
  rejectOptions(query, /^(?!account_id$|token_id$)(account|token)/i, "filter by account_id and token_id");
  const { account_id: account, token_id: token, ...position } = query;
  // An unset variable must not select every account or token.
  if ("account_id" in query && (typeof account !== "string" || account === ""))
    throw new TypeError("expected account_id to be an account's id: omit it to list all accounts' deposits");
  if ("token_id" in query && !/^[0-9]+$/.test(String(token)))
    throw new TypeError(`expected token_id to be a whole number, such as 0 for MOB, got ${token}`);
  const matches = ({ account_id, amount }: Deposit) =>
    (account === undefined || account_id === account.toLowerCase()) &&
    (token === undefined || BigInt(amount.token_id) === BigInt(token));
  return [position, matches];
}

/** Checks that a withdrawal has a key. The service would generate one for each attempt, so a retry would pay again. */
export function requireKey({ idempotency_key: key }: WithdrawalId): void {
  if (typeof key === "string" && key.trim() !== "") return;
  throw new TypeError(
    "a withdrawal needs an idempotency_key: store the result of createIdempotencyKey() with the withdrawal, and then pass it",
  );
}

/** Checks a webhook's headers. @throws TypeError if JSON would lose one, as it does with `Headers` or an unset variable. */
export function requirePlainHeaders(headers: object | null | undefined): void {
  if (headers === undefined || headers === null) return;
  const isPlain = Object.prototype.toString.call(headers) === "[object Object]";
  if (isPlain && Object.values(headers).every((value) => typeof value === "string")) return;
  throw new TypeError(
    'expected headers to be a plain object of strings, such as { authorization: "Bearer …" }',
  );
}

/** Converts an amount to the service's format. @throws SdkError if a string cannot be parsed. */
export function toAmountJson(amount: ServiceAmount): Invoice["amount"] {
  const parsed = typeof amount === "object" ? amount : parseAmount(String(amount));
  return "tokenId" in parsed ? { value: String(parsed.value), token_id: String(parsed.tokenId) } : parsed;
}
