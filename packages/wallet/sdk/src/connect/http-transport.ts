import { fromBinary, toBinary } from "@bufbuild/protobuf";
import {
  Code,
  ConnectError,
  type ContextKey,
  createContextKey,
  createContextValues,
  type Transport,
} from "@connectrpc/connect";
import { runUnaryCall } from "@connectrpc/connect/protocol";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { ConnectionProxy } from "@mobilecoin-ts/runtime/internal";
import { basicAuthorization, relayPath, type ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { checkFieldCount, findDeclaredMethod, findResponseLimit } from "@mobilecoin-ts/wire/limits";
import { checkOptions } from "../check-options.ts";
import { neverConnected } from "../network/call-failure.ts";
import { HttpRequests } from "../network/http/http-requests.ts";
import { readBody, refusalOf } from "../network/http/http-response.ts";
import { Closing } from "./closing.ts";

const PROTOBUF = "application/x-protobuf";
export const TIMEOUT_MS = 30_000;

/** A call's callback for each part of its response that arrives. */
export const ON_PROGRESS: ContextKey<(() => void) | undefined> = createContextKey(undefined);

const GRPC_HINT =
  "if the server speaks only gRPC, set the `fallbackTransport` option to `grpcTransport` in Node.js, or use a gateway elsewhere";
const CORS_HINT =
  "if this device is online, the server may not allow cross-origin requests (CORS), which the public networks do not; relay the calls through `mobilecoin gateway` on this page's origin";

/** Returns whether a call failed in a way that suggests that the server speaks only gRPC. */
export function mayNeedGrpc(error: unknown): boolean {
  if (!(error instanceof ConnectError) || error.code !== Code.Unavailable) return false;
  return [GRPC_HINT, CORS_HINT].some((hint) => error.rawMessage.endsWith(hint));
}

/** Returns the reason for a failed call without the suggestion that the network rejects cross-origin requests. */
export function omitCorsHint(reason: string): string {
  return reason.replace(`; ${CORS_HINT}`, "");
}

export interface HttpTransportOptions {
  /** The function that sends requests. Defaults to the global `fetch`. */
  readonly fetch?: typeof fetch;
  /** The proxy to send requests through. Defaults to the one that `useProxy` has set, with a separate SOCKS login. */
  readonly proxy?: ConnectionProxy | undefined;
  /** The URL of a gateway that relays the calls, ending in a slash. By default, calls go directly to the service. */
  readonly gatewayUrl?: string | undefined;
  /**
   * The maximum size of a response in bytes. The default depends on the method: it is 4 MiB for most, and up to 32 MiB for
   * those that return blocks or Fog results.
   */
  readonly maxResponseBytes?: number;
  /** The timeout in milliseconds for calls that do not set their own. Defaults to 30,000. */
  readonly timeoutMs?: number;
}

export interface HttpTransport extends Transport, Disposable {
  /** The value of the `proxy` option. */
  readonly proxy?: ConnectionProxy | undefined;
  /**
   * Clears the session's cookies, except those that a browser manages. Call this when an attested session is dropped.
   */
  clearCookies(): void;
  /** Cancels all calls. Later calls fail with UNAVAILABLE. */
  close(): void;
}

/**
 * Returns a transport that makes unary calls over plain HTTP, as the mobile SDKs do (see docs/protocol, chapter 07,
 * section 2.12). The public networks provide gateways for this protocol, and this project's servers support it
 * natively. The transport works on any platform that has `fetch`.
 *
 * In Node.js, it uses HTTP/1.1, so that a dead connection or a large download affects only one request. A custom `fetch`
 * does too, unless it passes its own `dispatcher` or awaits something first. It must pass its options on for `useProxy` to
 * apply.
 *
 * A failed call drops the load balancer's cookies, so that the retry can reach another replica. A page cannot do that, so a
 * gateway or the load balancer must replace a stale cookie. Browsers send cookies only to a server that lists the page's
 * origin. With `*`, they log one CORS error per connection, and continue without cookies.
 *
 * @throws TypeError if both `fetch` and `proxy` are set.
 */
export function httpTransport(uri: ServiceUri, options: HttpTransportOptions = {}): HttpTransport {
  const {
    gatewayUrl,
    maxResponseBytes,
    timeoutMs: defaultTimeoutMs = TIMEOUT_MS,
  } = checkOptions("httpTransport", options, {
    fetch: "function",
    proxy: "custom",
    gatewayUrl: "string",
    maxResponseBytes: "number",
    timeoutMs: "number",
  });
  const baseUrl = `${uri.useTls ? "https" : "http"}://${uri.address}/gw`;
  if (options.fetch !== undefined && options.proxy !== undefined)
    throw new TypeError("a custom `fetch` would bypass the proxy; pass either `fetch` or `proxy`");
  const requests = new HttpRequests(options.fetch, options.proxy);
  const closing = new Closing(
    () => new ConnectError(`the connection to ${uri} was closed`, Code.Unavailable),
  );

  let speaksHttp = false;

  /** Returns the likely cause of a failed request to a server that has never responded, if there is one. */
  const findHint = (url: string, error: unknown): string | undefined => {
    if (speaksHttp || neverConnected(error)) return undefined;
    // Browsers report a response without CORS headers in the same way as a network failure.
    const isOwnOrigin = url.startsWith(`${globalThis.location?.origin}/`);
    if (error instanceof TypeError && !isOwnOrigin && requests.isInBrowser(url)) return CORS_HINT;
    // A gRPC server sends an HTTP/2 frame in response to HTTP/1.1. With TLS, it just closes the connection, so a
    // client sees the same error as it would from a failing server.
    return gatewayUrl === undefined ? GRPC_HINT : undefined;
  };

  const post = async (
    url: string,
    headers: Headers,
    body: Uint8Array<ArrayBuffer>,
    maxBytes: number,
    signal: AbortSignal,
    onProgress?: () => void,
  ) => {
    try {
      const response = await requests.post(url, { headers, body, signal });
      // A gRPC error has status 200 and no body, which would decode as a valid message.
      if (response.headers.get("content-type")?.startsWith("application/grpc") || response.status === 415) {
        await response.body?.cancel();
        throw new Error("the server expects a gRPC request");
      }
      speaksHttp = true;
      if (response.status !== 200) throw await refusalOf(response);
      return { header: response.headers, body: await readBody(response, maxBytes, onProgress) };
    } catch (error) {
      // The cookie may name a replica that is gone. Without it, the load balancer chooses another one.
      const { code } = ConnectError.from(error, Code.Unavailable);
      if (code === Code.Unavailable || code === Code.DeadlineExceeded) requests.clearCookies();
      if (error instanceof ConnectError || signal.aborted) throw error;
      const hint = findHint(url, error);
      const message = hint === undefined ? describe(error) : `${describe(error)}; ${hint}`;
      throw new ConnectError(message, Code.Unavailable, undefined, undefined, error);
    }
  };

  const transport: HttpTransport = {
    unary: (method, signal, timeoutMs, header, input, contextValues) =>
      runUnaryCall({
        ...(signal === undefined ? {} : { signal }),
        timeoutMs: timeoutMs ?? defaultTimeoutMs,
        req: {
          stream: false,
          service: method.parent,
          method,
          requestMethod: "POST",
          url:
            gatewayUrl === undefined
              ? `${baseUrl}/${method.parent.typeName}/${method.name}`
              : gatewayUrl + relayPath(uri, method),
          header: headersOf(uri, header),
          contextValues: contextValues ?? createContextValues(),
          message: input,
        },
        next: async (request) => {
          const sent = toBinary(method.input, request.message);
          const limit = findResponseLimit(method, maxResponseBytes);
          const responseBody = await closing.run(() =>
            post(
              request.url,
              request.header,
              sent,
              limit.maxBytes,
              request.signal,
              request.contextValues.get(ON_PROGRESS),
            ),
          );
          try {
            checkFieldCount(findDeclaredMethod(method).output, responseBody.body, limit);
            return {
              stream: false,
              service: method.parent,
              method,
              header: responseBody.header,
              message: fromBinary(method.output, responseBody.body),
              trailer: new Headers(),
            };
          } catch (error) {
            throw new ConnectError(
              `the response is not a valid ${method.output.name}: ${reasonOf(error)}`,
              // A caller that requests several blocks retries with fewer after this code.
              error instanceof WireError ? Code.ResourceExhausted : Code.DataLoss,
              responseBody.header,
              undefined,
              error,
            );
          }
        },
      }),
    stream: async () => {
      throw new ConnectError(
        "the HTTP transport does not support streaming; use gRPC instead",
        Code.Unimplemented,
      );
    },
    proxy: options.proxy,
    clearCookies: () => requests.clearCookies(),
    close: () => closing.close(),
    [Symbol.dispose]: () => closing.close(),
  };
  // See `canHoldRequests`.
  Object.assign(transport.unary, { isUnqueued: options.fetch === undefined });
  return transport;
}

function headersOf(uri: ServiceUri, initialHeaders: HeadersInit | undefined): Headers {
  const headers = new Headers(initialHeaders);
  headers.set("content-type", PROTOBUF);
  headers.set("accept", PROTOBUF);
  if ((uri.username !== "" || uri.password !== "") && !headers.has("authorization")) {
    headers.set("authorization", basicAuthorization(uri.username, uri.password));
  }
  return headers;
}

/** Returns the reason for a failed request, which Node.js reports in the error's `cause`. */
function describe(error: unknown): string {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error && cause.message !== "" ? cause.message.trim() : reasonOf(error);
}
