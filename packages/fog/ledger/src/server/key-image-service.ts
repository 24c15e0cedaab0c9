import { Code, ConnectError, type ConnectRouter, type HandlerContext } from "@connectrpc/connect";
import type { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import type { ClientQueries } from "@mobilecoin-ts/fog-shards";
import { FogKeyImageAPI, LedgerAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { KEY_IMAGE_LIMIT_HEADER } from "@mobilecoin-ts/wire/internal";
import { MAX_KEY_IMAGES } from "../calls/index.ts";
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
    auth(request, context) {
      stateLimit(context);
      return auth(request, context);
    },
    checkKeyImages({ aad, channelId, data }, context) {
      admit(context);
      stateLimit(context);
      return query({ aad, channelId, data }, context.signal, context.timeoutMs());
    },
  });
  router.service(LedgerAPI, {
    async *request(requests, context) {
      admit(context);
      stateLimit(context);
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

/** Reports the enclave's limit. Without it, wallets send small requests, which the reference's router needs. */
function stateLimit({ responseHeader }: HandlerContext): void {
  responseHeader.set(KEY_IMAGE_LIMIT_HEADER, String(MAX_KEY_IMAGES));
}
