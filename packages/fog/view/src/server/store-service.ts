import type { ConnectRouter } from "@connectrpc/connect";
import { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import { type PartitionOptions, routerQueryHandler, type StoreAnswer } from "@mobilecoin-ts/fog-shards";
import type { Logger, MetricsRegistry, RequestChecks } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import {
  FogViewStoreAPI,
  MultiViewStoreQueryResponseStatus as Status,
} from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { stateSearchKeyLimit } from "./search-key-limit.ts";
import type { ViewStore } from "./view-store.ts";

/** The protocol status for each outcome. Outcomes that the protocol does not define map to UNKNOWN. */
const STATUS: Readonly<Record<StoreAnswer["status"], Status>> = {
  success: Status.SUCCESS,
  authenticationError: Status.AUTHENTICATION_ERROR,
  notReady: Status.NOT_READY,
  invalidArgument: Status.UNKNOWN,
  unknown: Status.UNKNOWN,
};

export interface StoreServiceOptions extends PartitionOptions {
  /** Returns the store, or throws if it has not started yet. */
  readonly store: () => ViewStore;
  /** Whether routers connect over TLS. */
  readonly useTls: boolean;
  readonly checks: RequestChecks;
  readonly metrics: MetricsRegistry;
  readonly log: Logger;
}

/**
 * Registers `fog_view.FogViewStoreAPI` for routers (06 section 2.13). It does not check the chain id, because routers
 * need not send one.
 */
export function addStoreService(router: ConnectRouter, options: StoreServiceOptions): void {
  const { store, useTls, checks, metrics, log, partitions } = options;
  const query = routerQueryHandler(store, { service: "fog_view", partitions, metrics });
  router.service(FogViewStoreAPI, {
    auth: attestedAuth({
      checkChainId: () => undefined,
      authenticate: checks.authenticate,
      context: "frontend_auth",
      accept: async (request) => ({ response: await store().auth(request) }),
      log,
    }),
    async multiViewStoreQuery({ queries }, context) {
      checks.authenticate(context);
      stateSearchKeyLimit(context);
      const { answer, responderId, blocks } = await query(queries, context);
      return {
        status: STATUS[answer.status],
        storeUri: String(ServiceUri.fromResponderId("fogViewStore", responderId, useTls)),
        ...(blocks === undefined ? {} : { blockRange: blocks }),
        ...(answer.status === "success" ? { queryResponse: answer.reply } : {}),
      };
    },
  });
}
