/** A withdrawal can still be paid if its cancellation is rejected, so only a name that could restrict the call is an error. */
import { isIdempotencyKeyName, restrictsIdentifiedCall } from "@mobilecoin-ts/sdk/internal/values";
import type { Methods } from "./api-types.ts";

type Cancel = Methods["cancel_transaction"];

const PARAMETERS = Object.keys({
  account_id: true,
  transaction_log_id: true,
  idempotency_key: true,
  final: true,
  fee_token_id: true,
  spend_subaddress: true,
  max_fee_value: true,
  dry_run: true,
} satisfies Record<keyof Cancel["params"], true>);

function isParameter(name: string): boolean {
  return PARAMETERS.includes(name) || isIdempotencyKeyName(name);
}

/** Returns the first unknown name for which the service would reject a cancellation. */
export function findCancelRestriction(params: object): string | undefined {
  const request = new Map<string, unknown>(Object.entries(params));
  return [...request.keys()].find(
    (name) => !isParameter(name) && restrictsIdentifiedCall(name, request.get(name), PARAMETERS, request),
  );
}
