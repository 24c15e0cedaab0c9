/**
 * On an operator port, every call needs the admin token unless it is declared read-only. A port without a token accepts
 * such calls only if it listens on loopback. The caller's address never counts, because a local proxy would hide it.
 */
import { hash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { Code, ConnectError, type Interceptor, type UnaryRequest } from "@connectrpc/connect";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { BuildInfoApi } from "@mobilecoin-ts/wire/gen/build_info_pb";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { parseBasicAuthorization } from "../checks/basic-authorization.ts";
import { isLoopback } from "../client/active-proxy.ts";
import { NO_ADMIN_TOKEN } from "../client/admin-transport.ts";
import { ServiceError } from "../error.ts";
import { type HttpPagesOptions, textAnswer } from "../server/http-pages.ts";

type Method = UnaryRequest["method"];
type Pages = HttpPagesOptions["pages"];

/** The methods that change nothing, among the services that all servers share. */
const READ_ONLY_METHODS = [
  Health.method.check,
  Health.method.watch,
  Health.method.ping,
  BuildInfoApi.method.getBuildInfo,
  AdminAPI.method.getInfo,
  AdminAPI.method.getPrometheusMetrics,
];

/** Returns the interceptor of an operator port that listens on `host`. It rejects calls with UNAUTHENTICATED. */
export function guardAdminCalls(
  host: string,
  token: string | undefined,
  readOnly: readonly Method[] = [],
): Interceptor {
  // A request has a copy of its method's descriptor, unless it uses gRPC.
  const open = new Set([...READ_ONLY_METHODS, ...readOnly].map(formatPath));
  return (next) => async (request) => {
    if (!open.has(formatPath(request.method))) requireToken(host, token, request.header);
    return next(request);
  };
}

/**
 * Returns an interceptor that rejects even a read-only call if it carries a wrong token. An overseer with such a token
 * then fails at its first poll, instead of during a failover.
 */
export function rejectWrongAdminToken(host: string, token: string | undefined): Interceptor {
  return (next) => async (request) => {
    if (token !== undefined && request.header.has("authorization")) requireToken(host, token, request.header);
    return next(request);
  };
}

function formatPath({ parent, name }: Pick<Method, "parent" | "name">): string {
  return `${parent.typeName}/${name}`;
}

function requireToken(host: string, token: string | undefined, headers: Headers): void {
  const rejection = findRejection(host, token, headers.get("authorization") ?? "");
  if (rejection !== undefined) throw new ConnectError(rejection, Code.Unauthenticated);
}

/** Returns the routes of an operator port that listens on `host`. Only GET routes are read-only. */
export function guardAdminPages(host: string, token: string | undefined, pages: Pages): Pages {
  const guard = (page: Pages[string]) => async (request: IncomingMessage) => {
    const rejection = findRejection(host, token, request.headers.authorization ?? "");
    if (rejection === undefined) return page(request);
    return { ...textAnswer(401, `${rejection}\n`), challenge: 'Basic realm="admin token"' };
  };
  return Object.fromEntries(
    Object.entries(pages).map(([route, page]) => [route, route.startsWith("GET ") ? page : guard(page)]),
  );
}

/**
 * Checks the token of a server that cannot work unless the operator ports at `hosts` accept calls that change state.
 *
 * @throws ServiceError `AdminToken` if there is no token, and one of the hosts would need it.
 */
export function requireAdminToken(token: string | undefined, hosts: readonly string[]): void {
  const exposed = hosts.find((host) => !isLocal(host));
  if (token !== undefined || exposed === undefined) return;
  throw new ServiceError(
    "AdminToken",
    `${exposed} is not a loopback address, so calls that change state need an admin token; set MC_ADMIN_TOKEN to one secret (openssl rand -hex 32) for the overseer, the ingest servers and their tools, or to "${NO_ADMIN_TOKEN}" to accept any caller, as the reference's tools require`,
  );
}

/** Returns the reason to reject a call that changes state, or undefined if the caller is allowed. */
function findRejection(host: string, token: string | undefined, authorization: string): string | undefined {
  if (token === NO_ADMIN_TOKEN) return undefined;
  if (token === undefined) {
    if (isLocal(host)) return undefined;
    return "this call needs an admin token, because the port is not on loopback; set MC_ADMIN_TOKEN for the server and the caller";
  }
  const digest = (text: string) => hash("sha256", text, "buffer");
  if (timingSafeEqual(digest(parseToken(authorization)), digest(token))) return undefined;
  return "the admin token is missing or wrong; set MC_ADMIN_TOKEN to the server's value, or send it as a bearer token";
}

/** Returns a bearer token or a Basic password, which is all that a browser or a URI can send. */
function parseToken(authorization: string): string {
  const bearer = /^Bearer +(\S+)$/i.exec(authorization)?.[1];
  if (bearer !== undefined) return bearer;
  const basic = parseBasicAuthorization(authorization);
  return typeof basic === "string" ? "" : basic.password;
}

function isLocal(host: string): boolean {
  return host.toLowerCase() === "localhost" || isLoopback(host.replace(/^\[(.*)\]$/, "$1"));
}
