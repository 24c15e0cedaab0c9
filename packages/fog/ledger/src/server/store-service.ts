import type { ConnectRouter } from "@connectrpc/connect";
import { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import { type PartitionOptions, routerQueryHandler, type StoreAnswer } from "@mobilecoin-ts/fog-shards";
import type { Logger, MetricsRegistry, RequestChecks } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import {
  KeyImageStoreAPI,
  MultiKeyImageStoreResponseStatus as Status,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { KEY_IMAGE_QUERY_BYTES } from "../calls/index.ts";
import { admission } from "./admission.ts";
import type { KeyImageStore } from "./key-image-store.ts";

const STATUS: Readonly<Record<StoreAnswer["status"], Status>> = {
  success: Status.SUCCESS,
  authenticationError: Status.AUTHENTICATION_ERROR,
  notReady: Status.NOT_READY,
  invalidArgument: Status.INVALID_ARGUMENT,
  unknown: Status.UNKNOWN,
};

export interface StoreServiceOptions extends PartitionOptions {
  /** Returns the store, or throws if it has not started yet. */
  readonly store: () => KeyImageStore;
  /** Whether routers connect over TLS. */
  readonly useTls: boolean;
  readonly checks: RequestChecks;
  readonly metrics: MetricsRegistry;
  readonly log: Logger;
}

/** Registers `fog_ledger.KeyImageStoreAPI`, which remote routers call (07 section 2.9.3). */
export function addStoreService(router: ConnectRouter, options: StoreServiceOptions): void {
  const { store, useTls, checks, metrics, log, partitions } = options;
  const query = routerQueryHandler(store, {
    service: "fog_ledger",
    partitions,
    metrics,
    bytesPerLookup: KEY_IMAGE_QUERY_BYTES,
  });
  const admit = admission(checks);
  router.service(KeyImageStoreAPI, {
    auth: attestedAuth({
      ...checks,
      context: "auth_store",
      accept: async (request) => ({ response: await store().auth(request) }),
      log,
    }),
    async multiKeyImageStoreQuery({ queries }, context) {
      admit(context);
      const { answer, responderId } = await query(queries, context);
      return {
        status: STATUS[answer.status],
        storeUri: String(ServiceUri.fromResponderId("keyImageStore", responderId, useTls)),
        ...(answer.status === "success" ? { queryResponse: answer.reply } : {}),
      };
    },
  });
}
