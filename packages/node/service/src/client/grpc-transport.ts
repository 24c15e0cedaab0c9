import type { SecureClientSessionOptions } from "node:http2";
import type { Duplex } from "node:stream";
import type { DescMethod } from "@bufbuild/protobuf";
import { Code, ConnectError, type Interceptor, type Transport } from "@connectrpc/connect";
import { createTransport } from "@connectrpc/connect/protocol-grpc";
import { createNodeHttpClient } from "@connectrpc/connect-node";
import { growingPause } from "@mobilecoin-ts/runtime";
import { type ConnectionProxy, getDefaultProxy } from "@mobilecoin-ts/runtime/internal";
import { basicAuthorization, CookieJar, type ServiceUri } from "@mobilecoin-ts/wire";
import { findResponseLimit } from "@mobilecoin-ts/wire/limits";
import { ServiceError } from "../error.ts";
import { requireTunnels } from "./active-proxy.ts";
import { withCheckedResponses } from "./checked-responses.ts";
import type { ClientCredentials } from "./credentials.ts";
import { CLIENT_WINDOW, KeepAliveSessionManager } from "./keep-alive-session-manager.ts";
import { MessageStream, type MessageStreamOptions } from "./message-stream.ts";
import { ProxiedSessionManager } from "./proxied-session-manager.ts";
import { tlsClientOptions } from "./tls-client-options.ts";
import { type HeaderTarget, UnaryCalls } from "./unary-calls.ts";

export interface GrpcTransportOptions {
  /**
   * The idle time after which a connection with calls in flight is pinged, and the timeout for any data to arrive after
   * the ping. They default to 10 s and 20 s (04 section 2.8). Pings never exceed the rate that servers allow by
   * default.
   */
  readonly keepAlive?: { readonly intervalMs: number; readonly timeoutMs: number };
  /** A cookie jar to share between transports. By default, each transport has its own. */
  readonly cookies?: CookieJar;
  /**
   * The path of a PEM file of certificate authorities. Defaults to the URI's `ca-bundle`, or else to the platform's
   * trust store.
   */
  readonly caBundle?: string;
  /** Defaults to the username and password in the URI, if present. */
  readonly credentials?: ClientCredentials;
  /** Sent as `chain-id` with every call. */
  readonly chainId?: string;
  /**
   * The default call timeout. If omitted, a call without its own timeout waits for as long as the connection is alive.
   */
  readonly timeoutMs?: number;
  /**
   * The maximum size of a response in bytes. The default depends on the method: it is 4 MiB for most, and more for those that
   * return blocks, transactions or Fog results.
   */
  readonly maxResponseBytes?: number;
  /**
   * The backoff after a failed connection attempt, during which calls fail immediately. Defaults to 1 s, growing to 2
   * s.
   */
  readonly reconnectDelay?: { readonly firstMs: number; readonly mostMs: number };
  readonly connectTimeoutMs?: number;
  readonly interceptors?: readonly Interceptor[];
  /** The proxy to connect through. Defaults to the one that `useProxy` has set, with a separate SOCKS login. */
  readonly proxy?: ConnectionProxy | undefined;
  /** Opens a custom stream to use instead of a socket to the URI's address. */
  readonly connect?: () => Duplex;
  /** Returns the current time in milliseconds. Defaults to `performance.now`. */
  readonly now?: () => number;
}

export interface GrpcTransport extends Transport, Disposable {
  readonly cookies: CookieJar;
  /** The proxy that the transport connects through, if any. */
  readonly proxy?: ConnectionProxy | undefined;
  /**
   * Returns a stream to the handler registered under this path in the server's `messageStreams`. The stream ends when
   * the connection closes.
   */
  messageStream(path: string, options?: MessageStreamOptions): MessageStream;
  /** Clears all cookies. Call this when an attested session is dropped. */
  clearCookies(): void;
  /** @internal Closes an open connection that may be dead, so that the next call opens a new one. */
  readonly reconnect?: () => void;
  /** Closes the connection and all calls on it. Later calls fail with UNAVAILABLE. */
  close(): void;
}

/** The largest length that a gRPC frame can declare. */
const MAX_FRAME_BYTES = 0xffffffff;

/** The codes that may mean that a load balancer's cookie names a replica that is gone. */
const UNREACHABLE_CODES: ReadonlySet<Code> = new Set([Code.Unavailable, Code.DeadlineExceeded]);

/**
 * Creates a gRPC transport to a service. It uses one HTTP/2 connection, which is opened by the first call, kept alive,
 * and reopened if lost.
 *
 * @throws ServiceError `CaBundle`, `Proxy`
 */
export function grpcTransport(uri: ServiceUri, options: GrpcTransportOptions = {}): GrpcTransport {
  const keepAlive = options.keepAlive ?? { intervalMs: 10_000, timeoutMs: 20_000 };
  const cookies = options.cookies ?? new CookieJar();
  const credentials = options.credentials ?? uriCredentials(uri);
  const baseUrl = `${uri.useTls ? "https" : "http"}://${uri.address}`;
  if (options.proxy !== undefined && options.connect !== undefined)
    throw new ServiceError(
      "Proxy",
      "a custom stream would bypass the proxy; pass either `connect` or `proxy`",
    );
  const opensSockets = options.connect === undefined;
  const proxy = opensSockets ? (options.proxy ?? getDefaultProxy()?.isolate()) : undefined;
  const settings = sessionOptions(uri, options.caBundle);
  const sessions =
    proxy !== undefined
      ? new ProxiedSessionManager(requireTunnels(proxy), uri, keepAlive, settings)
      : new KeepAliveSessionManager(baseUrl, keepAlive, {
          ...settings,
          ...(options.connect === undefined ? {} : { createConnection: options.connect }),
        });
  const connection = new Connection(sessions, String(uri), opensSockets && proxy === undefined, options);
  const findLimit = (method: DescMethod) => findResponseLimit(method, options.maxResponseBytes);
  const metadata = new CallMetadata(cookies, credentials, options.chainId);
  const unaryCalls = new UnaryCalls({
    sessions,
    addHeaders: (headers) => metadata.addTo(headers),
    onCookies: (headers) => cookies.store(headers),
  });
  const httpClient = createNodeHttpClient({ httpVersion: "2", sessionProvider: () => sessions });
  const interceptors: Interceptor[] = [
    ...(options.interceptors ?? []),
    metadataInterceptor(metadata, cookies),
    (next) => async (request) => {
      await connection.ready(request.signal);
      return next(request);
    },
  ];
  // The library has no hook before it decodes a response, so each call has a transport with its method's checks.
  const createLibraryTransport = (method: DescMethod): Transport =>
    createTransport({
      baseUrl,
      httpClient: withCheckedResponses(httpClient, method, findLimit(method), () => sessions.retire()),
      interceptors,
      useBinaryFormat: true,
      acceptCompression: [],
      sendCompression: null,
      compressMinBytes: MAX_FRAME_BYTES,
      readMaxBytes: MAX_FRAME_BYTES,
      writeMaxBytes: MAX_FRAME_BYTES,
      ...(options.timeoutMs === undefined ? {} : { defaultTimeoutMs: options.timeoutMs }),
    });
  const hasInterceptors = (options.interceptors ?? []).length > 0;
  const created: GrpcTransport = {
    async unary(method, signal, timeoutMs = options.timeoutMs, header, message, contextValues) {
      if (hasInterceptors || !connection.isOpen || signal?.aborted === true)
        return createLibraryTransport(method).unary(
          method,
          signal,
          timeoutMs,
          header,
          message,
          contextValues,
        );
      const deadlineMs = timeoutMs !== undefined && timeoutMs > 0 ? timeoutMs : undefined;
      try {
        return await unaryCalls.call(method, signal, deadlineMs, header, message, findLimit(method));
      } catch (error) {
        metadata.handleError(ConnectError.from(error));
        throw error;
      }
    },
    stream: (method, ...call) => createLibraryTransport(method).stream(method, ...call),
    messageStream: (path, streamOptions = {}) =>
      new MessageStream(
        () => (connection.isOpen ? unaryCalls.request(path, streamOptions.header) : undefined),
        streamOptions,
      ),
    cookies,
    proxy,
    clearCookies: () => cookies.clear(),
    reconnect() {
      if (connection.isOpen) sessions.abort();
    },
    close: () => connection.close(),
    [Symbol.dispose]: () => connection.close(),
  };
  // See `canHoldRequests` in the SDK.
  Object.assign(created.unary, { isUnqueued: !hasInterceptors });
  return created;
}

/** Decides whether a call may use the connection, and reconnects with backoff. */
class Connection {
  readonly #sessions: KeepAliveSessionManager;
  readonly #name: string;
  readonly #isDirect: boolean;
  readonly #delay: { readonly firstMs: number; readonly mostMs: number };
  readonly #connectTimeoutMs: number;
  readonly #now: () => number;
  #failures = 0;
  #retryAt = 0;
  #attempt: Promise<void> | undefined;

  constructor(
    sessions: KeepAliveSessionManager,
    name: string,
    isDirect: boolean,
    options: GrpcTransportOptions,
  ) {
    this.#sessions = sessions;
    this.#name = name;
    this.#isDirect = isDirect;
    this.#delay = options.reconnectDelay ?? { firstMs: 1_000, mostMs: 2_000 };
    this.#connectTimeoutMs = options.connectTimeoutMs ?? 20_000;
    this.#now = options.now ?? (() => performance.now());
  }

  /** Whether a call can be made without connecting first. */
  get isOpen(): boolean {
    const state = this.#sessions.state();
    return !this.#sessions.ended && !this.#bypassesProxy && (state === "open" || state === "idle");
  }

  get #bypassesProxy(): boolean {
    return this.#isDirect && getDefaultProxy() !== undefined;
  }

  async ready(signal: AbortSignal): Promise<void> {
    // Check the signal before connecting. Otherwise, the connection attempt would never be awaited, and its failure
    // would go unhandled.
    if (signal.aborted) throw ConnectError.from(signal.reason, Code.Canceled);
    this.#throwIfClosed();
    if (this.#bypassesProxy) {
      throw new ConnectError(
        `the connection to ${this.#name} would bypass the proxy; call useProxy before you create the connection`,
        Code.FailedPrecondition,
      );
    }
    const state = this.#sessions.state();
    if (state === "open" || state === "idle" || state === "verifying") return;
    if (this.#attempt === undefined && this.#now() < this.#retryAt) throw this.#failure();
    this.#attempt ??= this.#connect().finally(() => {
      this.#attempt = undefined;
    });
    await untilAborted(this.#attempt, signal);
  }

  close(): void {
    this.#sessions.end();
  }

  #throwIfClosed(): void {
    if (this.#sessions.ended)
      throw new ConnectError(`the connection to ${this.#name} was closed`, Code.Unavailable);
  }

  async #connect(): Promise<void> {
    const timer = setTimeout(() => {
      this.#sessions.abort(new ConnectError("the connection attempt timed out", Code.Unavailable));
    }, this.#connectTimeoutMs);
    const state = await this.#sessions.connect();
    clearTimeout(timer);
    this.#throwIfClosed();
    if (state !== "error") {
      this.#failures = 0;
      return;
    }
    this.#retryAt = this.#now() + growingPause(this.#failures + 1, this.#delay.firstMs, this.#delay.mostMs);
    this.#failures = Math.min(this.#failures + 1, 30);
    throw this.#failure();
  }

  #failure(): ConnectError {
    const cause = this.#sessions.error();
    const reason =
      cause instanceof ConnectError ? cause.rawMessage : cause instanceof Error ? cause.message : "unknown";
    return new ConnectError(
      `cannot connect to ${this.#name}: ${reason}`,
      Code.Unavailable,
      undefined,
      undefined,
      cause,
    );
  }
}

async function untilAborted(work: Promise<void>, signal: AbortSignal): Promise<void> {
  let onAbort = () => {};
  const aborted = new Promise<never>((_resolve, reject) => {
    onAbort = () => reject(ConnectError.from(signal.reason, Code.Canceled));
    signal.addEventListener("abort", onAbort, { once: true });
  });
  try {
    await Promise.race([work, aborted]);
  } finally {
    signal.removeEventListener("abort", onAbort);
    work.catch(() => {});
  }
}

/** The metadata sent with every call on a connection. */
class CallMetadata {
  readonly #cookies: CookieJar;
  readonly #credentials: ClientCredentials | undefined;
  readonly #chainId: string | undefined;

  constructor(cookies: CookieJar, credentials: ClientCredentials | undefined, chainId: string | undefined) {
    this.#cookies = cookies;
    this.#credentials = credentials;
    // Header values hold one byte per character, so non-ASCII text is sent as UTF-8.
    this.#chainId =
      chainId === undefined ? undefined : String.fromCharCode(...new TextEncoder().encode(chainId));
  }

  addTo(headers: HeaderTarget): void {
    if (this.#chainId !== undefined && !headers.has("chain-id")) headers.set("chain-id", this.#chainId);
    const cookie = this.#cookies.header;
    if (cookie !== undefined) headers.set("cookie", cookie);
    if (this.#credentials !== undefined && !headers.has("authorization")) {
      headers.set("authorization", this.#credentials.authorization());
    }
  }

  /** Processes an error response, which may set cookies, or indicate that the cookies or credentials are stale. */
  handleError({ metadata, code }: ConnectError): void {
    if (UNREACHABLE_CODES.has(code)) this.#cookies.clear();
    else this.#cookies.store(metadata);
    if (code === Code.Unauthenticated) this.#credentials?.clear();
  }
}

function metadataInterceptor(metadata: CallMetadata, cookies: CookieJar): Interceptor {
  return (next) => async (request) => {
    metadata.addTo(request.header);
    try {
      const response = await next(request);
      cookies.store(response.header);
      if (!response.stream) cookies.store(response.trailer);
      return response;
    } catch (error) {
      metadata.handleError(ConnectError.from(error));
      throw error;
    }
  };
}

function uriCredentials(uri: ServiceUri): ClientCredentials | undefined {
  if (uri.username === "" && uri.password === "") return undefined;
  const header = basicAuthorization(uri.username, uri.password);
  return { authorization: () => header, clear: () => {} };
}

function sessionOptions(uri: ServiceUri, caBundle: string | undefined): SecureClientSessionOptions {
  const settings = { initialWindowSize: CLIENT_WINDOW, enablePush: false };
  return { settings, ...tlsClientOptions(uri, caBundle) };
}
