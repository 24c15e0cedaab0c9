import type { IncomingMessage } from "node:http";
import { Code, ConnectError } from "@connectrpc/connect";
import {
  HttpError,
  type HttpServer,
  httpApp,
  readJson,
  requireAllowedHost,
  sendJson,
  sendText,
} from "@mobilecoin-ts/service/http";
import { z } from "zod";
import type { ApiKeyOptions } from "../../../guard/startup-key.ts";
import { type Authenticator, authenticationError, callerOf, requiresKey } from "../../shared/caller.ts";
import { OUTCOME_HEADERS } from "../../shared/grpc-errors.ts";
import { describeExcluded, isLedgerCall } from "../../shared/ledger-only.ts";
import { createRestrictionCheck, mentionsIdempotencyKey } from "../../shared/restriction-check.ts";
import { type ServiceServerOptions, startServiceServer } from "../../shared/service-server.ts";
import { listOutsideBody } from "../../shared/unknown-fields.ts";
import { formatJsonLine } from "../../shared/values/json.ts";
import { watchResponse } from "../../shared/watch-response.ts";
import { chooseGuard } from "../admit-calls.ts";
import { type MobilecoindClient, PathValues, type Route } from "./route.ts";
import { accountRoutes } from "./routes/account-routes.ts";
import { codeRoutes } from "./routes/code-routes.ts";
import { ledgerRoutes } from "./routes/ledger-routes.ts";
import { monitorRoutes } from "./routes/monitor-routes.ts";
import { paymentRoutes } from "./routes/payment-routes.ts";

/** The request body limits. A proposal with 16 inputs needs about a fifth of these limits. */
const BODY_LIMITS = { maxBytes: 4 * 1024 * 1024, maxElements: 400_000 };

const NO_IDEMPOTENCY_KEYS =
  "mobilecoind's API does not support idempotency keys: generate the transaction once and retry only /submit-tx, or use idempotency_key in the JSON-RPC method build_and_submit_transaction";

export const GATEWAY_ROUTES: readonly Route[] = [
  ...accountRoutes,
  ...monitorRoutes,
  ...codeRoutes,
  ...paymentRoutes,
  ...ledgerRoutes,
];

export interface MobilecoindJsonOptions extends ServiceServerOptions, ApiKeyOptions {
  /**
   * A client for any mobilecoind instance, or a function that returns the client to use for a request's `X-API-KEY`.
   * A single client acts for every caller, so it needs `guard`, `apiKey` or `noApiKey`.
   */
  readonly client: MobilecoindClient | ((apiKey: string | undefined) => MobilecoindClient);
  /**
   * The guard that checks API keys. If it is set, a caller without a valid key is rejected before the request body is
   * read.
   */
  readonly guard?: Authenticator;
  /** @internal Whether to serve only the ledger's routes. */
  readonly isLedgerOnly?: boolean;
}

/**
 * Serves mobilecoind's API as JSON over HTTP (03 section 2.17). A failed call is reported as plain text with status 200, as clients of
 * the reference's gateway expect.
 *
 * @throws WalletServiceError `ApiKeyRequired`, `InvalidArgument`; ServiceError `Listen`, or `AccessPolicy` for a malformed allowed host or origin
 */
export async function startMobilecoindJson(options: MobilecoindJsonOptions): Promise<HttpServer> {
  const { client } = options;
  const forwardsKeys = typeof client === "function" && !options.apiKey;
  const guard = forwardsKeys ? options.guard : chooseGuard(options);
  const app = httpApp().onError((error, c) => {
    if (error instanceof ConnectError) {
      for (const name of Object.values(OUTCOME_HEADERS)) {
        const value = error.metadata.get(name);
        if (value !== null) c.env.outgoing.setHeader(name, value);
      }
      return sendText(c, 200, `Failed: ${error.rawMessage}`);
    }
    if (error instanceof HttpError && error.code === "InvalidField") return sendText(c, 422, error.message);
    throw error;
  });
  for (const route of GATEWAY_ROUTES) {
    const call = `${route.method} ${route.path}`;
    const findRejected = createRestrictionCheck({ call }, route.body ?? z.object({}));
    app.on(route.method, route.path, async (c) => {
      const request = c.env.incoming;
      const caller = callerOf(request);
      await checkHost(request, options);
      const rejection = guard && authenticationError(guard, caller);
      if (rejection !== undefined) throw new ConnectError(rejection.message, Code.Unauthenticated);
      if (options.isLedgerOnly && !isLedgerCall("gateway", call))
        throw new ConnectError(describeExcluded(call), Code.Unimplemented);
      const body = route.body && (await readJson(request, BODY_LIMITS));
      const outside = listOutsideBody(request);
      const hasKey = route.method === "POST" && mentionsIdempotencyKey([...outside, ["body", body]]);
      try {
        const problem = hasKey ? NO_IDEMPOTENCY_KEYS : findRejected(body, outside);
        if (problem !== undefined) throw new HttpError("InvalidField", problem);
        const daemon = typeof client === "function" ? client(caller.apiKey) : client;
        // mobilecoind must learn that a payment's result will not reach the client, so that it rejects a repeat.
        const callOptions = route.outcome === undefined ? {} : { signal: watchResponse(c.env.outgoing).gone };
        const result = await route.answer(daemon, new PathValues(c.req.param()), body, callOptions);
        return sendJson(c, 200, formatJsonLine(result));
      } catch (error) {
        if (error instanceof HttpError && route.outcome !== undefined)
          c.env.outgoing.setHeader(OUTCOME_HEADERS.outcome, hasKey ? "unknown" : route.outcome);
        throw error;
      }
    });
  }
  // Each route checks the host itself, because determining whether API keys are required may need a call to
  // mobilecoind.
  return startServiceServer(options, { app, acceptsAnyHost: () => true });
}

/**
 * Checks the request's host name against the allowlist. Other host names are accepted only if the caller sends an API
 * key and the service enforces API keys.
 *
 * @throws HttpError `Forbidden`
 */
async function checkHost(request: IncomingMessage, options: MobilecoindJsonOptions): Promise<void> {
  try {
    requireAllowedHost(request);
  } catch (rejection) {
    if (!(await isProtectedByKey(request, options))) throw rejection;
  }
}

async function isProtectedByKey(
  request: IncomingMessage,
  { client, guard }: MobilecoindJsonOptions,
): Promise<boolean> {
  const caller = callerOf(request);
  if (caller.apiKey === undefined || typeof client !== "function") return false;
  if (guard !== undefined) return requiresKey(guard) && authenticationError(guard, caller) === undefined;
  return client(undefined)
    .getVersion({})
    .then(
      () => false,
      (error: unknown) => ConnectError.from(error).code === Code.Unauthenticated,
    );
}
