import { readField } from "@mobilecoin-ts/sdk/internal/values";
import { PARAMETERS } from "./api-fields.ts";
import type { Methods, TransactionLog } from "./api-types.ts";
import {
  PAYMENT,
  RECORDS,
  readParams,
  requireKey,
  requirePayableKey,
  toAmountJson,
  WITHDRAWAL,
} from "./arguments.ts";
import { createArgumentError, readArgument } from "./check-fields.ts";
import type { ServiceClient, SweepDryRun, SweepParams } from "./client-types.ts";
import { ServiceClientError } from "./error.ts";
import { listFeed } from "./feeds.ts";
import { pageByOffset, yieldUntilAborted } from "./paging.ts";
import type { RunningWithdrawals } from "./running-withdrawals.ts";
import { readSettlement, settle } from "./settle.ts";
import { REQUEST_OPTIONS, type RequestOptions, type Transport } from "./transport.ts";

const LOG = "transaction_log";

/** Returns the client's methods for withdrawals. */
export function bindWithdrawals(api: Transport, running: RunningWithdrawals): ServiceClient["withdrawals"] {
  function sweep(params: SweepParams & { dry_run: true }, call?: RequestOptions): Promise<SweepDryRun>;
  function sweep(params: SweepParams, call?: RequestOptions): Promise<TransactionLog>;
  async function sweep(params: SweepParams & { dry_run?: boolean }, call?: RequestOptions): Promise<unknown> {
    const request = readParams(params, PARAMETERS.build_and_submit_sweep);
    if (!request.dry_run) requirePayableKey(request);
    const result = await running.run(request, (stopped) =>
      api.method("build_and_submit_sweep", request, request.dry_run ? "quote" : LOG, call, { stopped }),
    );
    return request.dry_run ? result : result[LOG];
  }
  const pay: ServiceClient["withdrawals"]["create"] = async (params, call) => {
    const request = { ...params, amount: toAmountJson(params.amount) };
    const result = await running.run(request, (stopped) =>
      api.method("build_and_submit_transaction", request, LOG, call, { stopped }),
    );
    return result[LOG];
  };
  const withdrawals: ServiceClient["withdrawals"] = {
    async settle(params, settleOptions = {}) {
      const { request, options } = readSettlement(params, settleOptions);
      // A cancellation that comes too late repeats the request to compare its terms, so it must accept every key.
      const calls = { ...withdrawals, create: pay };
      return running.run(request, (stopped) => settle(calls, request, options, stopped));
    },
    async create(params, call) {
      const checked = readParams(params, PAYMENT, WITHDRAWAL);
      requireKey(checked);
      requirePayableKey(checked);
      return pay(checked, call);
    },
    sweep,
    get: async (params, call) =>
      (
        await api.method(
          "get_transaction_log",
          readParams(params, PARAMETERS.get_transaction_log, RECORDS),
          LOG,
          call,
        )
      )[LOG],
    async cancel(params, call = {}) {
      const stop = (key: unknown) => {
        if (typeof key === "string" && !params.dry_run)
          running.stop({ account_id: params.account_id, idempotency_key: key });
      };
      const key = readField(params, "idempotency_key");
      stop(key);

      let request: typeof params;
      try {
        request = readParams(params, PARAMETERS.cancel_transaction, RECORDS);
        readArgument(call, "the request options", REQUEST_OPTIONS);
      } catch (error) {
        if (!(error instanceof TypeError)) throw error;
        throw await storeStop(api, params, call, error.message);
      }

      const result = await api.method("cancel_transaction", request, "outcome", call);
      // A request that names only a log reveals its key in the response.
      if (key === undefined) stop(result[LOG]?.idempotency_key);
      return result;
    },
    async *list(params = {}, call) {
      const filter = readParams(params, PARAMETERS.get_transaction_logs, RECORDS);
      const read = async (page = {}) =>
        (await api.method("get_transaction_logs", { ...filter, ...page }, "transaction_log_map", call))
          .transaction_log_map;
      // Logs leave the other statuses, which would shift the offsets past unread ones.
      const onlyGrows = filter.status === undefined || filter.status === "succeeded";
      yield* onlyGrows ? pageByOffset(read, call) : yieldUntilAborted(Object.values(await read()), call);
    },
    events: (position, call) => listFeed(api, "withdrawals", position, call),
  };
  return withdrawals;
}

/**
 * Stores the stop of a cancellation that has an invalid argument, and returns the error for its caller. The withdrawal
 * could otherwise still be paid. The service stops a payment and sends nothing if the request has an unknown parameter.
 */
async function storeStop(
  api: Transport,
  params: unknown,
  call: unknown,
  problem: string,
): Promise<TypeError> {
  const message = `no cancellation was sent: ${problem}`;
  const account_id = readField(params, "account_id");
  const idempotency_key = readField(params, "idempotency_key");
  const transaction_log_id = readField(params, "transaction_log_id");
  const payment =
    typeof idempotency_key === "string"
      ? { idempotency_key }
      : typeof transaction_log_id === "string" && { transaction_log_id };
  if (typeof account_id !== "string" || !payment || readField(params, "dry_run"))
    return createArgumentError(message);

  const request: Methods["cancel_transaction"]["params"] & { stop_only: true } = {
    account_id,
    ...payment,
    final: readField(params, "final") === true,
    stop_only: true,
  };
  const signal = readField(call, "signal");
  try {
    await api.method(
      "cancel_transaction",
      request,
      "outcome",
      signal instanceof AbortSignal ? { signal } : {},
    );
  } catch (cause) {
    if (!(cause instanceof ServiceClientError && cause.code === "InvalidParams"))
      return createArgumentError(`${message}. The service may not have stopped the withdrawal`, { cause });
  }
  return createArgumentError(message);
}
