import { createServer as createHttp1Server } from "node:http";
import {
  createServer as createHttp2Server,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import { type AddressInfo, createServer as createTcpServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type Server as TlsServer } from "node:tls";
import type { ConnectRouter, Interceptor } from "@connectrpc/connect";
import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { deferDestroy } from "../defer-destroy.ts";
import { ServiceError } from "../error.ts";
import { holdNativeSession } from "../hold-native-session.ts";
import { KeepAlive } from "../keep-alive.ts";
import { type Logger, silentLogger } from "../logger.ts";
import type { MetricsRegistry } from "../metrics.ts";
import { connectionGuard } from "../resources/connection-guard.ts";
import type { Admission } from "./admission.ts";
import { callLimit } from "./call-limit.ts";
import { callObserver } from "./call-observer.ts";
import { ConnectionDrain } from "./connection-drain.ts";
import { type CorsPolicy, normalizeCors } from "./cors.ts";
import { HeldRequests } from "./held-requests.ts";
import type { HttpAnswer } from "./http-pages.ts";
import { ANNOUNCED_IDLE_MS, IDLE_CONNECTION_MS } from "./idle-connections.ts";
import type { MessageStreamHandler } from "./message-streams.ts";
import { createRpcHandler } from "./rpc-handler.ts";
import { type TlsFiles, TlsFileWatcher } from "./tls-files.ts";
import { type UnsentResponseOptions, UnsentResponses } from "./unsent-responses.ts";

/** The default request size limit of the reference's gRPC library (04 section 2.8). */
export const DEFAULT_MAX_REQUEST_BYTES = 4 * 1024 * 1024;
const DEFAULT_MAX_CONNECTIONS = 10_000;
const DEFAULT_MAX_STREAMS_PER_CONNECTION = 256;
const DEFAULT_MAX_CALLS = 8192;
/** The default limit on the total size of pending requests across all connections to a listener, in bytes. */
const DEFAULT_MAX_REQUEST_MEMORY = 256 * 1024 * 1024;
/** The default limit on the total header size of one request, in bytes. */
export const DEFAULT_MAX_HEADER_BYTES = 16 * 1024;

/** An address without a scheme. */
export interface ListenAddress {
  readonly host: string;
  /** The port to listen on. 0 selects a free port. */
  readonly port: number;
  readonly tls?: TlsFiles;
  /** The service kind of the resulting URI. Defaults to `consensusClient`. */
  readonly kind?: ServiceKind;
}

export interface ServerOptions extends Pick<UnsentResponseOptions, "maxUnsentBytes"> {
  /**
   * The address to listen on. If a URI has a TLS scheme, its `tls-chain` and `tls-key` parameters specify the
   * certificate files.
   */
  readonly listen: ServiceUri | ListenAddress;
  readonly routes: (router: ConnectRouter) => void;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
  /** @internal The registry for held requests and unsent responses, for a server whose calls are counted elsewhere. */
  readonly limitMetrics?: MetricsRegistry;
  /** The web origins that may call the server. Defaults to none. */
  readonly cors?: CorsPolicy;
  /** Checks the headers of every request except CORS preflights, in every protocol, before its body is read. */
  readonly admit?: Admission;
  readonly interceptors?: readonly Interceptor[];
  /** Additional GET routes, keyed by path. */
  readonly pages?: ReadonlyMap<string, () => Promise<HttpAnswer>>;
  /** The handlers for messages sent with `GrpcTransport.messageStream`, keyed by path. */
  readonly messageStreams?: ReadonlyMap<string, MessageStreamHandler>;
  /** The maximum request message size. Larger messages fail with RESOURCE_EXHAUSTED. Defaults to 4 MiB. */
  readonly maxRequestBytes?: number;
  /**
   * The maximum total size of pending requests, in bytes. If it is exceeded, the server closes the connection that uses
   * the most memory.
   */
  readonly maxRequestMemory?: number;
  /** The maximum number of connections. Further connections are dropped immediately. */
  readonly maxConnections?: number;
  readonly maxStreamsPerConnection?: number;
  /**
   * The maximum number of calls in progress, including those whose clients have disconnected. Further calls fail with
   * UNAVAILABLE. Each connection is also limited to twice `maxStreamsPerConnection` calls.
   */
  readonly maxCalls?: number;
  /** @internal Whether the routes include held requests, which then get their own limit and additional connections. */
  readonly holdsRequests?: boolean;
  /** @internal Returns whether a load balancer should move this server's clients. See `ConnectionDrain`. */
  readonly isDraining?: () => boolean;
  readonly maxHeaderBytes?: number;
  /** The timeout for the TLS handshake, the HTTP/2 settings, and the HTTP/1.1 request line and headers. */
  readonly handshakeTimeoutMs?: number;
  /** The timeout for a non-streaming request to arrive in full. It is extended by one second per 10 KB received. */
  readonly requestTimeoutMs?: number;
  /** The idle time after which an HTTP/2 connection is pinged, and the timeout for any data to arrive afterward. */
  readonly keepAliveIntervalMs?: number;
  readonly keepAliveTimeoutMs?: number;
}

export interface RunningServer extends AsyncDisposable {
  readonly port: number;
  /** The address for clients, with the actual port. */
  readonly uri: ServiceUri;
  /** The number of open connections. */
  readonly connectionCount: number;
  /**
   * Stops accepting calls, waits up to `graceMs` (default: 5 s) for in-flight calls to finish, and then aborts them.
   */
  close(options?: { readonly graceMs?: number }): Promise<void>;
}

/**
 * The flow control window of an HTTP/2 connection, shared by all of its streams. With the initial 64 KiB, one large
 * message would block all others for many round trips.
 */
const CONNECTION_WINDOW = DEFAULT_MAX_REQUEST_BYTES;

/**
 * Disables Node.js's memory limit for an HTTP/2 connection, in megabytes. At that limit, it rejects every new stream, which
 * behind a proxy means every user. No finite value is safe, because Node.js 26.0 keeps counting the unsent data of a canceled
 * stream. `UnsentResponses` bounds the responses instead, and each stream's window bounds its unread request data.
 */
const UNLIMITED_SESSION_MEMORY = 2 ** 32 - 1;

const HTTP2_PREFACE = "PRI * HTTP/2.0\r\n";
const DEFAULT_GRACE_MS = 5_000;
/** The age at which a draining server closes an HTTP/2 connection. Each closure refuses the calls that are on their way. */
const MIN_SESSION_MS = 3_000;

/**
 * Serves gRPC, gRPC-web and Connect on one port. HTTP/2 and HTTP/1.1 are distinguished by ALPN with TLS, and by the
 * first bytes without it.
 *
 * @throws ServiceError `Listen`, `TlsFiles` or `AccessPolicy`
 */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const server = new RpcServer(options);
  await server.listen();
  return server;
}

class RpcServer implements RunningServer {
  readonly #address: Required<Omit<ListenAddress, "tls">> & { readonly tls: TlsFiles | undefined };
  readonly #logger: Logger;
  readonly #front: Server;
  readonly #http1: ReturnType<typeof createHttp1Server>;
  readonly #http2: ReturnType<typeof createHttp2Server>;
  readonly #sockets = new Set<Socket>();
  readonly #sessions = new Set<ServerHttp2Session>();
  readonly #closeStarted = new AbortController();
  readonly #shutdown = new AbortController();
  readonly #watcher: TlsFileWatcher | undefined;
  readonly #handshakeTimeoutMs: number;
  readonly #unsent: UnsentResponses;
  readonly #drain: ConnectionDrain | undefined;
  /** The timeouts of connections that have no request in progress and are not (yet) known to be HTTP/2. */
  readonly #headerTimers = new Map<Socket, NodeJS.Timeout>();
  #port = 0;
  #closing: Promise<void> | undefined;

  constructor(options: ServerOptions) {
    this.#address = listenAddress(options.listen);
    this.#logger = options.logger ?? silentLogger;
    this.#drain = options.isDraining && new ConnectionDrain(options.isDraining);
    this.#handshakeTimeoutMs = options.handshakeTimeoutMs ?? 20_000;
    const requestTimeoutMs = options.requestTimeoutMs ?? 60_000;
    const maxHeaderSize = options.maxHeaderBytes ?? DEFAULT_MAX_HEADER_BYTES;
    const maxStreams = options.maxStreamsPerConnection ?? DEFAULT_MAX_STREAMS_PER_CONNECTION;
    const metrics = options.limitMetrics ?? options.metrics;
    const held = options.holdsRequests ? new HeldRequests({ metrics }) : undefined;
    this.#unsent = new UnsentResponses({ ...options, metrics });
    this.#closeStarted.signal.addEventListener("abort", () => held?.close());
    const { onRequest, onStream } = createRpcHandler({
      routes: options.routes,
      logger: this.#logger,
      cors: options.cors && normalizeCors(options.cors),
      admit: options.admit,
      requestTimeoutMs,
      maxHeaderBytes: maxHeaderSize,
      maxRequestMemory: options.maxRequestMemory ?? DEFAULT_MAX_REQUEST_MEMORY,
      readMaxBytes: options.maxRequestBytes ?? DEFAULT_MAX_REQUEST_BYTES,
      pages: options.pages ?? new Map(),
      messageStreams: options.messageStreams ?? new Map(),
      closing: this.#closeStarted.signal,
      shutdownSignal: this.#shutdown.signal,
      interceptors: [
        callObserver(this.#logger, options.metrics),
        callLimit({ connection: 2 * maxStreams, listener: options.maxCalls ?? DEFAULT_MAX_CALLS }),
        ...(held === undefined ? [] : [held.interceptor]),
        ...(options.interceptors ?? []),
      ],
    });

    const lastResponses = new WeakMap<Socket, object>();
    // Without an "upgrade" listener, Node.js ignores an offer such as `Upgrade: h2c` and serves the request.
    this.#http1 = createHttp1Server(
      {
        keepAliveTimeout: ANNOUNCED_IDLE_MS,
        keepAliveTimeoutBuffer: IDLE_CONNECTION_MS - ANNOUNCED_IDLE_MS,
        maxHeaderSize,
        // Node.js measures this from a request's first byte, so it also limits the headers that end an idle period.
        headersTimeout: this.#handshakeTimeoutMs,
        connectionsCheckingInterval: Math.ceil(this.#handshakeTimeoutMs / 20),
        // `enforceRequestTimeout` limits the body.
        requestTimeout: 0,
      },
      (request, response) => {
        // Node.js sets `request.socket` to null if the request is destroyed while it is being read.
        const { socket } = request;
        this.#stopExpecting(socket);
        lastResponses.set(socket, response);
        response.once("close", () => {
          // The next request can arrive before this event, and must not inherit a header timeout.
          if (lastResponses.get(socket) !== response) return;
          lastResponses.delete(socket);
          this.#expectHeaders(socket, IDLE_CONNECTION_MS);
        });
        if (this.#closing !== undefined) response.setHeader("connection", "close");
        this.#drain?.watch(socket, response);
        onRequest(request, response);
      },
    );
    this.#http1.on("clientError", (_error, socket) => socket.destroy());

    this.#http2 = createHttp2Server({
      settings: {
        maxConcurrentStreams: maxStreams,
        maxHeaderListSize: maxHeaderSize,
        initialWindowSize: 1024 * 1024,
        enablePush: false,
      },
      maxSessionMemory: UNLIMITED_SESSION_MEMORY,
      maxSessionInvalidFrames: 100,
      maxSessionRejectedStreams: 100,
    });
    // This server never listens. It only creates request objects for the streams that need them.
    const requests = createHttp2Server(onRequest);
    this.#http2.on("stream", (stream: ServerHttp2Stream, headers, flags, rawHeaders) => {
      this.#unsent.watch(stream);
      if (!onStream(stream, headers, rawHeaders)) requests.emit("stream", stream, headers, flags, rawHeaders);
    });
    this.#http2.on("session", (session) => this.#watchSession(session, options));
    this.#http2.on("sessionError", (error) =>
      this.#logger.debug({ reason: error.message }, "HTTP/2 session failed"),
    );

    const { tls } = this.#address;
    if (tls === undefined) {
      this.#front = createTcpServer({ noDelay: true }, (socket) => {
        this.#track(socket);
        this.#sniff(socket);
      });
    } else {
      this.#watcher = new TlsFileWatcher(tls, (material) => front.setSecureContext(material), this.#logger);
      const front: TlsServer = createTlsServer(
        {
          ...this.#watcher.material,
          ALPNProtocols: ["h2", "http/1.1"],
          minVersion: "TLSv1.2",
          handshakeTimeout: this.#handshakeTimeoutMs,
        },
        (socket) => {
          this.#track(socket);
          if (socket.alpnProtocol === "h2") this.#http2.emit("connection", socket);
          else this.#serveHttp1(socket);
        },
      );
      front.on("tlsClientError", (error, socket) => {
        this.#logger.debug({ reason: error.message }, "TLS handshake failed");
        socket.destroy();
      });
      front.on("connection", (socket: Socket) => socket.setNoDelay(true));
      this.#front = front;
    }
    this.#front.maxConnections = options.maxConnections ?? DEFAULT_MAX_CONNECTIONS + (held?.limit ?? 0);
    connectionGuard.protect(this.#front, this.#logger);
    options.metrics?.gauge({
      name: "rpc_connections",
      help: "Number of open connections to a listener",
      labels: ["listener"],
      collect: (gauge) => gauge.set({ listener: this.#address.kind }, this.#sockets.size),
    });
  }

  get port(): number {
    return (this.#front.address() as AddressInfo | null)?.port ?? this.#address.port;
  }

  get uri(): ServiceUri {
    const { kind, host, tls } = this.#address;
    return ServiceUri.fromResponderId(kind, `${host}:${this.#port}`, tls !== undefined);
  }

  get connectionCount(): number {
    return this.#sockets.size;
  }

  async listen(): Promise<void> {
    const { host, port } = this.#address;
    await new Promise<void>((resolve, reject) => {
      this.#front.once("error", (cause) => {
        this.#watcher?.close();
        const message = `cannot listen on ${host}:${port}: ${cause.message}; free the port or choose another address`;
        reject(new ServiceError("Listen", message, cause));
      });
      this.#front.listen({ host: host.replace(/^\[(.*)\]$/, "$1"), port }, resolve);
    });
    this.#front.removeAllListeners("error");
    this.#front.on("error", (error) => this.#logger.error({ err: error }, "listener failed"));
    // The HTTP/1.1 server gets its connections from `#front`, and enforces `headersTimeout` only after this event.
    this.#http1.emit("listening");
    this.#port = this.port;
    this.#logger.info({ uri: String(this.uri) }, "listening");
  }

  close({ graceMs = DEFAULT_GRACE_MS }: { readonly graceMs?: number } = {}): Promise<void> {
    this.#closing ??= this.#close(graceMs);
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(graceMs: number): Promise<void> {
    this.#watcher?.close();
    this.#closeStarted.abort();
    const closed = new Promise<void>((resolve) => this.#front.close(() => resolve()));
    // A closed session finishes its streams and accepts no new ones. Idle sessions end immediately.
    for (const session of this.#sessions) session.close();
    for (const [socket] of this.#headerTimers) socket.destroy();
    const cutOff = setTimeout(() => {
      this.#logger.warn(
        { connections: this.#sockets.size },
        "aborting calls that are still in flight after the grace period",
      );
      this.#shutdown.abort();
      for (const session of this.#sessions) session.destroy();
      for (const socket of this.#sockets) socket.destroy();
    }, graceMs);
    await closed;
    // The listener closes once all sockets are destroyed, which is just before they emit their own events.
    this.#sockets.clear();
    this.#http1.close();
    clearTimeout(cutOff);
    this.#shutdown.abort();
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on("error", (error) => this.#logger.debug({ reason: error.message }, "connection failed"));
    socket.once("close", () => {
      this.#sockets.delete(socket);
      this.#stopExpecting(socket);
    });
  }

  /**
   * Detects the protocol from the first bytes. A connection is HTTP/1.1 as soon as they differ from the HTTP/2 preface.
   */
  #sniff(socket: Socket): void {
    this.#expectHeaders(socket);
    let seen = new Uint8Array(0);
    const onReadable = () => {
      const chunk: Uint8Array | null = socket.read();
      if (chunk === null) return;
      const joined = new Uint8Array(seen.length + chunk.length);
      joined.set(seen);
      joined.set(chunk, seen.length);
      seen = joined;
      const start = String.fromCharCode(...seen.subarray(0, HTTP2_PREFACE.length));
      if (start.length < HTTP2_PREFACE.length && HTTP2_PREFACE.startsWith(start)) return;
      socket.off("readable", onReadable);
      socket.unshift(seen);
      if (start !== HTTP2_PREFACE) return this.#serveHttp1(socket);
      this.#stopExpecting(socket);
      this.#http2.emit("connection", socket);
    };
    socket.on("readable", onReadable);
  }

  #serveHttp1(socket: Socket): void {
    this.#expectHeaders(socket);
    this.#unsent.watch(socket);
    this.#http1.emit("connection", socket);
    socket.resume();
  }

  #stopExpecting(socket: Socket): void {
    clearTimeout(this.#headerTimers.get(socket));
    this.#headerTimers.delete(socket);
  }

  #expectHeaders(socket: Socket, timeoutMs = this.#handshakeTimeoutMs): void {
    this.#stopExpecting(socket);
    if (socket.destroyed) return;
    if (this.#closing !== undefined) return void socket.end();
    this.#headerTimers.set(
      socket,
      setTimeout(() => socket.destroy(), timeoutMs),
    );
  }

  #watchSession(session: ServerHttp2Session, options: ServerOptions): void {
    if (this.#closing !== undefined) {
      session.destroy();
      return;
    }
    this.#sessions.add(session);
    const openedAt = performance.now();
    const drain = this.#drain;
    if (drain !== undefined) {
      session.on("stream", () => {
        if (drain.hasDrainedSince(openedAt) && performance.now() - openedAt >= MIN_SESSION_MS)
          session.close();
      });
    }
    holdNativeSession(session);
    deferDestroy(session);
    session.setLocalWindowSize(CONNECTION_WINDOW);
    session.on("error", (error) => this.#logger.debug({ reason: error.message }, "HTTP/2 session failed"));
    const settings = setTimeout(() => session.destroy(), this.#handshakeTimeoutMs);
    session.once("remoteSettings", () => clearTimeout(settings));
    new KeepAlive(session, {
      intervalMs: options.keepAliveIntervalMs ?? 60_000,
      timeoutMs: options.keepAliveTimeoutMs ?? 20_000,
      onSilent: () => session.destroy(),
    });
    session.once("close", () => {
      this.#sessions.delete(session);
      clearTimeout(settings);
    });
  }
}

function listenAddress(
  listen: ServiceUri | ListenAddress,
): Required<Omit<ListenAddress, "tls">> & { readonly tls: TlsFiles | undefined } {
  if (!(listen instanceof ServiceUri)) {
    return { host: listen.host, port: listen.port, kind: listen.kind ?? "consensusClient", tls: listen.tls };
  }
  const { host, port, kind } = listen;
  if (!listen.useTls) return { host, port, kind, tls: undefined };
  const chainFile = listen.parameter("tls-chain");
  const keyFile = listen.parameter("tls-key");
  if (chainFile === undefined || keyFile === undefined) {
    throw new ServiceError(
      "TlsFiles",
      `${listen} uses TLS but is missing tls-chain or tls-key; add both to the URI`,
    );
  }
  return { host, port, kind, tls: { chainFile, keyFile } };
}
