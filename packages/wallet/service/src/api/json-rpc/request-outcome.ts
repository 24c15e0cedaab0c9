import { CodedError, type ErrorData } from "@mobilecoin-ts/runtime";
import type { WalletEngine } from "../../model/engine.ts";
import { isIdempotencyKeyName } from "../shared/restricting-names.ts";
import { mentionsIdempotencyKey } from "../shared/restriction-check.ts";
import type { Members } from "../shared/unknown-fields.ts";
import type { Method } from "./method.ts";

/** A call of a method that may build, send or cancel a payment. */
export interface SpendingRequest {
  readonly method: Method;
  readonly params: unknown;
  readonly outside: Members;
  /** The caller's view of the engine, or undefined if the call was not admitted. */
  engine?: WalletEngine;
}

/**
 * Returns the outcome and the idempotency key of a spending request that failed outside the account's payment methods,
 * for example because a parameter is invalid. An earlier request may still make its payment.
 */
export async function readRequestOutcome(
  { method, params, outside, engine }: SpendingRequest,
  error: unknown,
): Promise<ErrorData> {
  const isOrder = method.spends === "order";
  // A claim receives funds, and its errors have their own meaning of `outcome`.
  if (!isOrder && method.spends !== "existing") return {};
  const isCoded = error instanceof CodedError;
  if (isCoded && error.data.outcome !== undefined) return {};
  const members: ReadonlyMap<string, unknown> = params instanceof Map ? params : new Map();
  // A misspelled or misplaced key may identify a payment that an earlier request made.
  const others = [...members].filter(([name]) => !isIdempotencyKeyName(name));
  if (mentionsIdempotencyKey([...others, ...outside])) return { outcome: "unknown" };
  const keys = new Set(
    [...members].flatMap(([name, key]) => (isIdempotencyKeyName(name) && key !== null ? [key] : [])),
  );
  const [[idempotencyKey], accountId] = [keys, members.get("account_id")];
  // Any other request names a transaction that exists already.
  const canBeUnpaid = isOrder && isCoded && params instanceof Map;
  if (keys.size === 0) return { outcome: canBeUnpaid ? "unpaid" : "unknown" };
  if (keys.size > 1 || typeof idempotencyKey !== "string") return { outcome: "unknown" };
  const account = canBeUnpaid ? engine?.accounts.find(({ id }) => id === accountId) : undefined;
  // A failed read does not show that the payment is unpaid.
  const mayLand = (await account?.mayLand(idempotencyKey).catch(() => true)) ?? true;
  return { outcome: mayLand ? "unknown" : "unpaid", idempotencyKey };
}
