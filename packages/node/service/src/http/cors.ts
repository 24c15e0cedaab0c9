import type { IncomingMessage, ServerResponse } from "node:http";
import { normalizeOrigin } from "./request-policy.ts";

const DEFAULT_HEADERS = {
  "access-control-allow-methods": "GET, HEAD, POST, DELETE, OPTIONS",
  "access-control-allow-headers": "*",
};

/**
 * Returns a function that sets the CORS headers for requests from allowed origins. If `extraHeaders` allow credentials,
 * the response repeats the request's origin and header names, because browsers then reject wildcards.
 */
export function corsWriter(
  allowedOrigins: readonly string[] = [],
  extraHeaders: Readonly<Record<string, string>> = {},
): (request: IncomingMessage, response: ServerResponse) => void {
  const origins = new Set(allowedOrigins.map(normalizeOrigin));
  const headers = Object.entries({ ...DEFAULT_HEADERS, ...extraHeaders });
  const allowsCredentials = extraHeaders["access-control-allow-credentials"] === "true";
  return (request, response) => {
    if (origins.size === 0) return;
    const origin = origins.has("*") && !allowsCredentials ? "*" : request.headers.origin;
    if (origin !== "*") response.setHeader("vary", "Origin");
    if (origin === undefined || !(origins.has("*") || origins.has(origin))) return;
    response.setHeader("access-control-allow-origin", origin);
    for (const [name, value] of headers) response.setHeader(name, value);
    const requested = request.headers["access-control-request-headers"];
    if (allowsCredentials && requested !== undefined)
      response.setHeader("access-control-allow-headers", requested);
  };
}
