/** A withdrawal can still be paid if its cancellation is rejected, so only a name that could restrict the call is an error. */
import {
  describesPayment,
  isIdempotencyKeyName,
  PAYMENT_OPTIONS,
  restrictsIdentifiedCall,
} from "@mobilecoin-ts/sdk/internal/values";
import type { Methods } from "./api-types.ts";
import { ServiceClientError } from "./error.ts";
import type { RequestOptions, Transport } from "./transport.ts";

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

/** Returns the first unknown name for which the current service would reject a cancellation. */
export function findCancelRestriction(params: object): string | undefined {
  const request = new Map<string, unknown>(Object.entries(params));
  return [...request.keys()].find(
    (name) => !isParameter(name) && restrictsIdentifiedCall(name, request.get(name), PARAMETERS, request),
  );
}

/** Requests a cancellation. Release 0.6 rejects every unknown name, so it receives a second request without the harmless ones. */
export async function sendCancellation(
  api: Transport,
  params: Cancel["params"],
  call?: RequestOptions,
): Promise<Cancel["result"]> {
  try {
    return await api.method("cancel_transaction", params, "outcome", call);
  } catch (error) {
    if (!(error instanceof ServiceClientError) || error.code !== "InvalidParams") throw error;
    if (findCancelRestriction(params) !== undefined) throw error;
    const request = selectParameters(params);
    const { transaction_log_id, ...byKey } = request;
    const hasBoth = transaction_log_id && request.idempotency_key;
    if (!hasBoth && Object.keys(request).length === Object.keys(params).length) throw error;
    const { string: version } = await api.method("version", {}, "string", call);
    if (!version.startsWith("0.6.")) throw error;
    // As in later releases, an event's key is sufficient, because a restored service may not have its log.
    if (hasBoth && !("payees" in params)) {
      const found = await api.method("get_transaction_log", { transaction_log_id }, "transaction_log", call);
      if (found.transaction_log.idempotency_key !== request.idempotency_key) throw error;
    }
    return api.method("cancel_transaction", hasBoth ? byKey : request, "outcome", call);
  }
}

/** Returns only the identifiers and the options that apply to the cancellation. */
function selectParameters(params: Cancel["params"]): Cancel["params"] {
  const members = Object.entries(params);
  const ignored = describesPayment(new Map(members)) ? PAYMENT_OPTIONS : [];
  const selected = members.filter(([name]) => isParameter(name) && !ignored.includes(name));
  return { ...Object.fromEntries(selected), account_id: params.account_id };
}
