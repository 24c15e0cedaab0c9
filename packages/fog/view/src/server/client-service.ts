import { Code, ConnectError, type ConnectRouter, type HandlerContext } from "@connectrpc/connect";
import type { AttestedMessage } from "@mobilecoin-ts/attestation";
import { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import type { ClientQueries, ShardRouter } from "@mobilecoin-ts/fog-shards";
import type { Logger, RequestChecks } from "@mobilecoin-ts/service";
import { FogViewAPI, FogViewRouterAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { stateSearchKeyLimit } from "./search-key-limit.ts";

export interface ClientServiceOptions {
  /** Returns the query handler, or throws if the service has not started yet. */
  readonly queries: () => ClientQueries;
  /** Returns the router whose stores limit the size of a query, or throws like `queries`. A combined server has none. */
  readonly router?: () => Pick<ShardRouter, "requestLimit">;
  readonly checks: RequestChecks;
  readonly log: Logger;
}

/**
 * Registers the wallet-facing services: `fog_view.FogViewAPI` and its streaming equivalent, `FogViewRouterAPI`. The
 * stream responds to each request before reading the next (06 section 2.13).
 */
export function addClientService(rpc: ConnectRouter, options: ClientServiceOptions): void {
  const { queries, router, checks, log } = options;
  const auth = attestedAuth({
    ...checks,
    context: "client_auth",
    accept: (request) => queries().accept(request),
    log,
  });
  const query = ({ aad, channelId, data }: AttestedMessage, context: HandlerContext) =>
    queries().query({ aad, channelId, data }, context.signal, context.timeoutMs());
  const stateLimit = (context: HandlerContext) => stateSearchKeyLimit(context, router?.());

  rpc.service(FogViewAPI, {
    async auth(request, context) {
      const response = await auth(request, context);
      stateLimit(context);
      return response;
    },
    query(request, context) {
      checks.checkChainId(context);
      checks.authenticate(context);
      stateLimit(context);
      return query(request, context);
    },
  });
  rpc.service(FogViewRouterAPI, {
    async *request(requests, context) {
      checks.checkChainId(context);
      checks.authenticate(context);
      stateLimit(context);
      for await (const { requestData } of requests) {
        if (requestData.case === "auth") {
          yield { responseData: { case: "auth", value: await auth(requestData.value, context) } };
        } else if (requestData.case === "query") {
          yield { responseData: { case: "query", value: await query(requestData.value, context) } };
        } else {
          throw new ConnectError("a request must contain a handshake or a query", Code.InvalidArgument);
        }
      }
    },
  });
}
