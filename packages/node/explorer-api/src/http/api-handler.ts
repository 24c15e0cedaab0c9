import type { IncomingMessage, ServerResponse } from "node:http";
import { type Logger, type MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { type HttpContext, httpApp, nodeListener, nodeRoute, send } from "@mobilecoin-ts/service/http";
import type * as Api from "../api-types.ts";
import { ExplorerError, type ExplorerErrorCode } from "../error.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import { EVENTS_PATH, type LiveBlocks } from "./live-blocks.ts";
import { API_ROOT, openApiDocument } from "./openapi.ts";
import { type EncodedResponse, JSON_TYPE, ResponseCache } from "./response-cache.ts";
import { type Answer, ROUTES } from "./routes.ts";

/** Handles a request, or returns false without responding if the request is for another handler. */
export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => Promise<boolean>;

export interface ApiHandlerOptions {
  readonly context: ExplorerContext;
  readonly live: LiveBlocks;
  /** Whether this URL will always serve the same chain. If so, browsers may cache immutable responses indefinitely. */
  readonly isPermanent: boolean;
  readonly maxKeptAnswers: number;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

const STATUS: Readonly<Record<ExplorerErrorCode, number>> = {
  NotFound: 404,
  InvalidParameter: 400,
  MethodNotAllowed: 405,
  TooManyListeners: 503,
  InvalidConfig: 500,
};

/**
 * The response headers that allow cross-origin access. All data is public, so web pages from any origin may read it.
 */
const PUBLIC_HEADERS = {
  "access-control-allow-origin": "*",
  "access-control-expose-headers": "etag",
  "x-content-type-options": "nosniff",
};
export const PREFLIGHT_HEADERS = {
  "access-control-allow-methods": "GET, HEAD",
  "access-control-allow-headers": "last-event-id, if-none-match",
  "access-control-max-age": "86400",
};

/** Returns the handler for the paths under `/api/v1/`. */
export function apiHandler(options: ApiHandlerOptions): RequestHandler {
  const { context, live, isPermanent, logger = silentLogger, metrics } = options;
  const cache = new ResponseCache(options.maxKeptAnswers, context);
  const requests = metrics?.counter({
    name: "explorer_requests_total",
    help: "Requests to the API, by route and status",
    labels: ["route", "status"],
  });
  const duration = metrics?.histogram({
    name: "explorer_request_duration_seconds",
    help: "Time taken to handle a request. Investigate if the 99th percentile exceeds one second.",
    labels: ["route"],
  });
  metrics?.gauge({
    name: "explorer_listeners",
    help: "Number of clients subscribed to new blocks. At `--max-listeners`, further browsers must poll.",
    collect: (gauge) => gauge.set(live.listenerCount),
  });

  const app = httpApp();
  /**
   * Registers a route that uses the API's standard HTTP methods, error format and metrics. `label` is the route's name
   * in the metrics.
   */
  const add = (pattern: string, label: string, get: (c: HttpContext) => unknown): void => {
    const respond = async (c: HttpContext): Promise<unknown> => {
      const { incoming, outgoing } = c.env;
      const started = performance.now();
      try {
        if (incoming.method === "GET" || incoming.method === "HEAD") return await get(c);
        if (incoming.method === "OPTIONS") return outgoing.writeHead(204, PREFLIGHT_HEADERS).end();
        outgoing.setHeader("allow", "GET, HEAD, OPTIONS");
        throw new ExplorerError("MethodNotAllowed", `the API is read-only: use GET, not ${incoming.method}`);
      } catch (error) {
        if (outgoing.headersSent) throw error;
        if (!(error instanceof ExplorerError)) logger.error({ err: error, route: label }, "a request failed");
        return sendError(c, error);
      } finally {
        requests?.inc({ route: label, status: `${outgoing.statusCode}` });
        duration?.observe({ route: label }, (performance.now() - started) / 1000);
      }
    };
    app.all(pattern, (c, next) => nodeRoute(() => respond(c))(c, next));
  };
  const addCached = (path: string, isLive: boolean, build: (c: HttpContext) => Promise<Answer>): void =>
    add(API_ROOT + path.replace(/\{(\w+)\}/g, ":$1"), path, async (c) =>
      sendResponse(c, await cache.get(c.env.incoming.url ?? "", isLive, () => build(c)), isPermanent),
    );

  for (const { path, isLive, ask } of ROUTES) addCached(path, isLive, (c) => ask(context, parametersOf(c)));
  addCached("/openapi.json", false, async () => ({ body: openApiDocument(), isFinal: false }));
  add(API_ROOT + EVENTS_PATH, EVENTS_PATH, (c) =>
    live.listen(c.env.incoming, c.env.outgoing, parametersOf(c)),
  );
  add("*", "none", (c) => {
    throw new ExplorerError("NotFound", `unknown path ${c.req.path}; see ${API_ROOT}/openapi.json`);
  });

  const serve = nodeListener(app, logger);
  return async (request, response) => {
    if (request.url?.startsWith(`${API_ROOT}/`) !== true) return false;
    for (const [header, value] of Object.entries(PUBLIC_HEADERS)) response.setHeader(header, value);
    await serve(request, response);
    return true;
  };
}

function parametersOf(c: HttpContext): ReadonlyMap<string, string> {
  return new Map([...new URL(c.req.url).searchParams, ...Object.entries<string>(c.req.param())]);
}

function sendResponse(
  c: HttpContext,
  { bytes, type, tag, isFinal }: EncodedResponse,
  isPermanent: boolean,
): void {
  const { incoming, outgoing } = c.env;
  outgoing.setHeader("etag", tag);
  outgoing.setHeader(
    "cache-control",
    isFinal && isPermanent ? "public, max-age=31536000, immutable" : "no-cache",
  );
  const cached = incoming.headers["if-none-match"]?.split(",") ?? [];
  const isCurrent = cached.some((known) => known.trim().replace(/^W\//, "") === tag);
  if (isCurrent) outgoing.writeHead(304).end();
  else send(c, 200, type, bytes);
}

function sendError(c: HttpContext, error: unknown): Response {
  const body: Api.ApiError["error"] =
    error instanceof ExplorerError
      ? {
          code: error.code,
          message: error.message,
          ...(typeof error.data.parameter === "string" ? { parameter: error.data.parameter } : {}),
        }
      : { code: "Failed", message: "the request failed unexpectedly; see the server's log" };
  const status = error instanceof ExplorerError ? STATUS[error.code] : 500;
  c.env.outgoing.setHeader("cache-control", "no-store");
  return send(c, status, JSON_TYPE, JSON.stringify({ error: body }));
}
