import { isUnset, MISPLACED_PARAMETER } from "@mobilecoin-ts/sdk/internal/values";
import type { TransactionLog } from "./api-types.ts";
import { addPage, requireKey, toAmountJson } from "./arguments.ts";
import { findCancelRestriction } from "./cancel.ts";
import type { ServiceClient, SweepDryRun, SweepParams } from "./client-types.ts";
import { listFeed } from "./feeds.ts";
import { pageByOffset, yieldUntilAborted } from "./paging.ts";
import type { RunningWithdrawals } from "./running-withdrawals.ts";
import { settle } from "./settle.ts";
import type { RequestOptions, Transport } from "./transport.ts";

/** Returns the client's methods for withdrawals. */
export function bindWithdrawals(api: Transport, running: RunningWithdrawals): ServiceClient["withdrawals"] {
  const LOG = "transaction_log";
  function sweep(params: SweepParams & { dry_run: true }, call?: RequestOptions): Promise<SweepDryRun>;
  function sweep(params: SweepParams, call?: RequestOptions): Promise<TransactionLog>;
  async function sweep(params: SweepParams & { dry_run?: boolean }, call?: RequestOptions): Promise<unknown> {
    const result = await running.run(params, (stopped) =>
      api.method("build_and_submit_sweep", params, params.dry_run ? "quote" : LOG, call, stopped),
    );
    return params.dry_run ? result : result[LOG];
  }
  const withdrawals: ServiceClient["withdrawals"] = {
    settle: (request, options = {}) =>
      running.run(request, (stopped) => settle(withdrawals, request, options, stopped)),
    async create(params, call) {
      requireKey(params);
      const request = { ...params, amount: toAmountJson(params.amount) };
      const result = await running.run(params, (stopped) =>
        api.method("build_and_submit_transaction", request, LOG, call, stopped),
      );
      return result[LOG];
    },
    sweep,
    get: async (params, call) => (await api.method("get_transaction_log", params, LOG, call))[LOG],
    async cancel(params, call) {
      const stop = (idempotency_key: string | undefined) => {
        if (idempotency_key && isUnset("dry_run", params.dry_run))
          running.stop({ account_id: params.account_id, idempotency_key });
      };
      const stopsFirst = params.idempotency_key && !willBeRejected(params, call);
      if (stopsFirst) stop(params.idempotency_key);
      const result = await api.method("cancel_transaction", params, "outcome", call);
      // A request that names only a log reveals its key in the response.
      if (!stopsFirst) stop(result[LOG]?.idempotency_key);
      return result;
    },
    async *list(params = {}, call) {
      const read = async (page = {}) =>
        (await api.method("get_transaction_logs", addPage(params, page), "transaction_log_map", call))
          .transaction_log_map;
      // Logs leave the other statuses, which would shift the offsets past unread ones.
      const onlyGrows = params.status === undefined || params.status === "succeeded";
      yield* onlyGrows ? pageByOffset(read, call) : yieldUntilAborted(Object.values(await read()), call);
    },
    events: (position, call) => listFeed(api, "withdrawals", position, call),
  };
  return withdrawals;
}

/** Returns whether a cancellation has a misspelled or misplaced option, so that it must have no effect. */
function willBeRejected(params: object, call: RequestOptions | undefined): boolean {
  const isMisplaced = Object.entries(call ?? {}).some(
    ([name, value]) => value !== undefined && MISPLACED_PARAMETER.test(name),
  );
  return isMisplaced || findCancelRestriction(params) !== undefined;
}
