import type { IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import { cors as connectCors } from "@connectrpc/connect";
import { HTTP_LIMIT_HEADERS, LIMIT_HEADERS } from "@mobilecoin-ts/wire/internal";
import { normalizeOrigin } from "../http/request-policy.ts";

/**
 * The web origins that may call a server: all of them, or a list such as `https://wallet.example`. Listed origins may
 * also send cookies, which load balancers use for sticky sessions.
 */
export interface CorsPolicy {
  readonly origins: "*" | readonly string[];
  /** @internal Whether `*` also allows cookies. Any page can then use a visitor's cookies, so only a devnet sets it. */
  readonly allowsAnyCookies?: boolean;
}

type Request = IncomingMessage | Http2ServerRequest;
type Response = ServerResponse | Http2ServerResponse;

const REQUEST_HEADERS = [...connectCors.allowedHeaders, "Authorization", "chain-id", "x-api-key"].join(", ");
const RESPONSE_HEADERS = [...connectCors.exposedHeaders, ...LIMIT_HEADERS, ...HTTP_LIMIT_HEADERS].join(", ");
const PREFLIGHT_SECONDS = "7200";

/** Rewrites the origins as browsers send them, for example without a trailing slash. @throws ServiceError `AccessPolicy` */
export function normalizeCors(policy: CorsPolicy): CorsPolicy {
  const { origins } = policy;
  return { ...policy, origins: origins === "*" ? origins : origins.map(normalizeOrigin) };
}

/** Sets the CORS headers if the request's origin is allowed, and returns whether it is. */
export function writeCorsHeaders(policy: CorsPolicy, request: Request, response: Response): boolean {
  const origin = request.headers.origin;
  if (typeof origin !== "string") return false;
  // Browsers reject a wildcard in the response to a request with cookies.
  const isWildcard = policy.origins === "*" && policy.allowsAnyCookies !== true;
  if (!isWildcard) {
    response.setHeader("vary", "Origin");
    if (policy.origins !== "*" && !policy.origins.includes(origin)) return false;
    response.setHeader("access-control-allow-credentials", "true");
  }
  response.setHeader("access-control-allow-origin", isWildcard ? "*" : origin);
  response.setHeader("access-control-expose-headers", RESPONSE_HEADERS);
  return true;
}

/** Responds to a CORS preflight request. Returns false for any other request. */
export function handlePreflight(policy: CorsPolicy, request: Request, response: Response): boolean {
  if (request.method !== "OPTIONS" || request.headers["access-control-request-method"] === undefined)
    return false;
  if (writeCorsHeaders(policy, request, response)) {
    response.setHeader("access-control-allow-methods", connectCors.allowedMethods.join(", "));
    response.setHeader("access-control-allow-headers", REQUEST_HEADERS);
    response.setHeader("access-control-max-age", PREFLIGHT_SECONDS);
  }
  response.statusCode = 204;
  response.end();
  return true;
}
