import type { ConnectRouter } from "@connectrpc/connect";
import { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import type { StoreAnswer } from "@mobilecoin-ts/fog-shards";
import type { Logger, RequestChecks } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import {
  KeyImageStoreAPI,
  MultiKeyImageStoreResponseStatus as Status,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { admission } from "./admission.ts";
import type { KeyImageStore } from "./key-image-store.ts";

const STATUS: Readonly<Record<StoreAnswer["status"], Status>> = {
  success: Status.SUCCESS,
  authenticationError: Status.AUTHENTICATION_ERROR,
  notReady: Status.NOT_READY,
  invalidArgument: Status.INVALID_ARGUMENT,
  unknown: Status.UNKNOWN,
};

export interface StoreServiceOptions {
  /** Returns the store, or throws if it has not started yet. */
  readonly store: () => KeyImageStore;
  /** Whether routers connect over TLS. */
  readonly useTls: boolean;
  readonly checks: RequestChecks;
  readonly log: Logger;
}

/** Registers `fog_ledger.KeyImageStoreAPI`, which remote routers call (07 section 2.9.3). */
export function addStoreService(router: ConnectRouter, options: StoreServiceOptions): void {
  const { store, useTls, checks, log } = options;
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
      const messages = queries.map(({ aad, channelId, data, nonce }) => ({ aad, channelId, data, nonce }));
      const { answer, responderId } = await store().query(messages);
      return {
        status: STATUS[answer.status],
        storeUri: String(ServiceUri.fromResponderId("keyImageStore", responderId, useTls)),
        ...(answer.status === "success" ? { queryResponse: answer.reply } : {}),
      };
    },
  });
}
