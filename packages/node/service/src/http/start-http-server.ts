import { createServer, type IncomingMessage, type Server, type ServerOptions, STATUS_CODES } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { type AddressInfo, isIPv6, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { ServiceError } from "../error.ts";
import { type Logger, silentLogger } from "../logger.ts";
import { connectionGuard } from "../resources/connection-guard.ts";
import { IDLE_CONNECTION_MS } from "../server/idle-connections.ts";
import { type TlsFiles, TlsFileWatcher } from "../server/tls-files.ts";
import { type UnsentResponseOptions, UnsentResponses } from "../server/unsent-responses.ts";
import { type HttpApp, nodeListener, sendError } from "./app.ts";
import { corsWriter } from "./cors.ts";
import { errorLocation, HttpError } from "./http-error.ts";
import { type RequestPolicy, type RequestPolicyOptions, requestPolicy } from "./request-policy.ts";

/** Takes over a connection, as a WebSocket server does. */
export type UpgradeListener = (request: IncomingMessage, socket: Duplex, head: Buffer) => unknown;

export interface HttpServerOptions extends RequestPolicyOptions, UnsentResponseOptions {
  readonly host: string;
  /** The port to listen on. 0 selects a free port. */
  readonly port: number;
  /** The certificate and key for HTTPS, which are reloaded when the files change. Default: plain HTTP. */
  readonly tls?: TlsFiles | undefined;
  /** The app to serve, created by `httpApp`. */
  readonly app: HttpApp;
  /**
   * The upgrade listeners, keyed by path. Upgrade offers on other paths and all `h2c` offers are ignored, and those
   * requests are served normally.
   */
  readonly upgrades?: Readonly<Record<string, UpgradeListener>> | undefined;
  /** Additional CORS headers for allowed origins. */
  readonly corsHeaders?: Readonly<Record<string, string>> | undefined;
  /** The maximum number of connections. Default: 1,000. */
  readonly maxConnections?: number | undefined;
  /** The time in which a whole request must arrive. Responses may take longer. Default: 60 s. */
  readonly requestTimeoutMs?: number | undefined;
}

export interface HttpServer extends AsyncDisposable {
  readonly port: number;
  /** The base URL, without a trailing slash. */
  readonly url: string;
  /**
   * Stops accepting requests. If a request is still running after `graceMs` (default: 10 s), its connection is closed.
   */
  close(options?: { readonly graceMs?: number }): Promise<void>;
}

const HEADERS_TIMEOUT_MS = 10_000;
const MAX_HEADER_BYTES = 16 * 1024;
const GRACE_MS = 10_000;

const DEFAULT_HOST_POLICY = requestPolicy({ allowedOrigins: ["*"] });
/** The host check of the server that accepted each connection. */
const hostPolicies = new WeakMap<Duplex, RequestPolicy>();

/**
 * Serves an app over HTTP/1.1, behind the `Host` and `Origin` policy, CORS and an error boundary. Empty path segments are ignored, and
 * `HEAD` works wherever `GET` does. Responses are not cacheable unless a route sets `cache-control`.
 *
 * @throws ServiceError `Listen`, `AccessPolicy`, `TlsFiles`
 */
export async function startHttpServer(options: HttpServerOptions): Promise<HttpServer> {
  const { host, tls, requestTimeoutMs = 60_000, logger = silentLogger } = options;
  const rejectionOf = requestPolicy(options);
  const hostPolicy = requestPolicy({ allowedHosts: options.allowedHosts, allowedOrigins: ["*"] });
  const writeCors = corsWriter(options.allowedOrigins, options.corsHeaders);
  const serve = nodeListener(options.app, logger);
  const upgrades = new Map(Object.entries(options.upgrades ?? {}).map(([path, to]) => [routePath(path), to]));
  const upgradeOf = ({ url = "", headers }: IncomingMessage) =>
    /^h2c?$/i.test(headers.upgrade ?? "") ? undefined : upgrades.get(routePath(url));
  const sockets = new Set<Duplex>();
  const unsent = new UnsentResponses(options);

  const settings: ServerOptions = {
    requestTimeout: requestTimeoutMs,
    headersTimeout: Math.min(HEADERS_TIMEOUT_MS, requestTimeoutMs),
    connectionsCheckingInterval: Math.min(HEADERS_TIMEOUT_MS, requestTimeoutMs) / 2,
    keepAliveTimeout: IDLE_CONNECTION_MS,
    maxHeaderSize: MAX_HEADER_BYTES,
    shouldUpgradeCallback: (request) => upgradeOf(request) !== undefined,
  };
  const server = tls === undefined ? createServer(settings) : createHttpsServer(settings, tls, logger);
  server.maxConnections = options.maxConnections ?? 1000;
  connectionGuard.protect(server, logger);
  server.on(tls === undefined ? "connection" : "secureConnection", (socket: Socket) => {
    hostPolicies.set(socket, hostPolicy);
    unsent.watch(socket);
  });
  server.on("connection", (socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  server.on("request", (request, response) => {
    // A response emits an error if, for example, a route writes to it after ending it. Without a listener, the error
    // would crash the process.
    response.on("error", (error) => sendError(response, error, logger));
    response.once("close", () => {
      // A request that finishes during shutdown would leave its keep-alive connection open.
      if (!server.listening) server.closeIdleConnections();
    });
    try {
      response.setHeader("x-content-type-options", "nosniff");
      response.setHeader("cache-control", "no-store");
      const rejection = rejectionOf(request);
      if (rejection !== undefined) throw new HttpError("Forbidden", rejection);
      writeCors(request, response);
      request.url = withoutEmptySegments(request.url ?? "/");
      if (request.method === "OPTIONS") response.writeHead(204).end();
      else void serve(request, response);
    } catch (error) {
      sendError(response, error, logger);
    }
  });
  server.on("upgrade", async (request, socket, head) => {
    socket.on("error", () => socket.destroy());
    try {
      const rejection = rejectionOf(request);
      if (rejection !== undefined) rejectConnection(socket, 403, "text/plain", `${rejection}\n`);
      else await upgradeOf(request)?.(request, socket, head);
    } catch (error) {
      logger.error({ at: errorLocation(error) }, "a connection upgrade failed unexpectedly");
      socket.destroy();
    }
  });
  await listen(server, host, options.port);
  // The server emits an error if, for example, it cannot accept a connection because the system is out of memory.
  server.on("error", (error) =>
    logger.error({ err: error }, "the HTTP server could not accept a connection"),
  );

  const { port } = server.address() as AddressInfo;
  const close = async ({ graceMs = GRACE_MS }: { readonly graceMs?: number } = {}) => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    const cutOff = setTimeout(() => {
      for (const socket of sockets) socket.destroy();
    }, graceMs);
    await closed;
    clearTimeout(cutOff);
  };
  const url = `${tls === undefined ? "http" : "https"}://${isIPv6(host) ? `[${host}]` : host}:${port}`;
  return { port, url, close, [Symbol.asyncDispose]: () => close() };
}

/** Creates an HTTPS server that reloads its certificate until it closes. @throws ServiceError `TlsFiles` */
function createHttpsServer(settings: ServerOptions, files: TlsFiles, logger: Logger): Server {
  const watcher = new TlsFileWatcher(files, (material) => server.setSecureContext(material), logger);
  const server = createTlsServer({ ...settings, ...watcher.material, handshakeTimeout: HEADERS_TIMEOUT_MS });
  return server.once("close", () => watcher.close());
}

/**
 * Applies the server's host check regardless of `acceptsAnyHost`, for routes that decide later whether a request needs it.
 *
 * @throws HttpError `Forbidden`
 */
export function requireAllowedHost(request: IncomingMessage): void {
  const rejection = (hostPolicies.get(request.socket) ?? DEFAULT_HOST_POLICY)(request);
  if (rejection !== undefined) throw new HttpError("Forbidden", rejection);
}

/** Responds to an upgrade request with an error and closes the connection. */
export function rejectConnection(socket: Duplex, status: number, type: string, body: string): void {
  const headers = `Connection: close\r\nContent-Type: ${type}\r\nContent-Length: ${Buffer.byteLength(body)}`;
  socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${headers}\r\n\r\n${body}`, () =>
    socket.destroy(),
  );
}

/** Returns the path of a URL as routes match it: without empty segments, a trailing slash or the query. */
export function routePath(url: string): string {
  const [path = ""] = url.split("?", 1);
  return `/${path.split("/").filter(Boolean).join("/")}`;
}

function withoutEmptySegments(url: string): string {
  if (!url.startsWith("/") || !url.includes("//")) return url;
  return url.replace(/^[^?]*/, (path) => path.replace(/\/{2,}/g, "/"));
}

function listen(server: Server, host: string, port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (cause: Error) => {
      server.close();
      const message = `cannot listen on ${host}:${port}: ${cause.message}; free the port or choose another`;
      reject(new ServiceError("Listen", message, cause));
    };
    server.once("error", fail).listen({ host, port }, () => {
      server.off("error", fail);
      resolve();
    });
  });
}
