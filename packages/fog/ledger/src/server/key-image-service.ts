import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import type { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import type { ClientQueries } from "@mobilecoin-ts/fog-shards";
import { FogKeyImageAPI, LedgerAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import type { Admit } from "./admission.ts";

export interface KeyImageServiceOptions {
  /** Answers a query, or throws if the service has not started yet. */
  readonly query: ClientQueries["query"];
  readonly auth: ReturnType<typeof attestedAuth>;
  readonly admit: Admit;
}

/** Registers `fog_ledger.FogKeyImageAPI` and its streaming equivalent, `LedgerAPI` (07 sections 2.9 and 2.9.3). */
export function addKeyImageService(router: ConnectRouter, options: KeyImageServiceOptions): void {
  const { query, auth, admit } = options;
  router.service(FogKeyImageAPI, {
    auth,
    checkKeyImages({ aad, channelId, data }, context) {
      admit(context);
      return query({ aad, channelId, data }, context.signal, context.timeoutMs());
    },
  });
  router.service(LedgerAPI, {
    async *request(requests, context) {
      admit(context);
      for await (const { requestData } of requests) {
        switch (requestData.case) {
          case "auth":
            yield { responseData: { case: "auth", value: await auth(requestData.value, context) } };
            break;
          case "checkKeyImages": {
            const { aad, channelId, data } = requestData.value;
            const value = await query({ aad, channelId, data }, context.signal, context.timeoutMs());
            yield { responseData: { case: "checkKeyImageResponse", value } };
            break;
          }
          default:
            throw new ConnectError("a request must contain a handshake or a query", Code.InvalidArgument);
        }
      }
    },
  });
}
