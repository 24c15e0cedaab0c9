import http, { type IncomingMessage, type ServerResponse } from "node:http";
import https from "node:https";
import { pipeline } from "node:stream/promises";
import { TLSSocket } from "node:tls";
import { reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { type Counter, type Logger, type MetricsRegistry, RateLimiter } from "@mobilecoin-ts/service";
import { HTTP_LIMIT_HEADERS } from "@mobilecoin-ts/wire/internal";
import { cookiesForClient, cookiesForUpstream, expireCookies } from "./cookies.ts";
import type { Route } from "./routes.ts";

export const PROTOBUF = "application/x-protobuf";

/** Twice the SDK's timeout. It covers the whole call, including the time that the client takes to read the response. */
const TIMEOUT_MS = 60_000;
/** Twice the SDK's limit, so that a wallet reaches its own limit first and then requests fewer blocks. */
const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
/** Idle upstream connections are closed after this time, which is shorter than load balancers keep them open. */
const IDLE_MS = 30_000;

export interface RelayOptions {
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** Whether to forward a client's `Authorization` header to Fog view and Fog ledger servers. */
  readonly forwardsCredentials?: boolean;
  readonly timeoutMs?: number;
  readonly maxResponseBytes?: number;
}

/**
 * Sends calls to upstream servers in the plain HTTP protocol of the public networks (07 section 2.12), and streams the
 * responses back. Messages are never decoded, calls are never retried, and redirects are never followed.
 */
export class Relay {
  readonly #options: RelayOptions;
  readonly #httpAgent = new http.Agent({ keepAlive: true, timeout: IDLE_MS });
  readonly #httpsAgent = new https.Agent({ keepAlive: true, timeout: IDLE_MS });
  readonly #calls: Counter<"server" | "status">;
  readonly #warnings = new RateLimiter(systemClock);
  /** The servers with a logged failure and no successful call since then. */
  readonly #failing = new Set<string>();

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#calls = options.metrics.counter({
      name: "gateway_relayed_calls_total",
      help: "Relayed calls, by upstream server and by its HTTP status, or else failed, timeout or canceled",
      labels: ["server", "status"],
    });
  }

  /**
   * Relays one call and responds to the client. A failure is reported as 502 or 504, or by closing the connection. A
   * wallet treats all three as an unknown outcome, which matters because the server may have accepted a transaction.
   */
  async forward(route: Route, body: Buffer, response: ServerResponse): Promise<void> {
    const { logger, timeoutMs = TIMEOUT_MS } = this.#options;
    const { server } = route;
    const disconnected = new AbortController();
    response.once("close", () => {
      // The response also closes if the gateway ends it, or destroys it because of an upstream failure.
      if (!response.writableEnded && !response.errored) disconnected.abort();
    });
    await withTimeLimit(systemClock, timeoutMs, disconnected.signal, "timed out", async (signal) => {
      try {
        const upstream = await this.#send(route, body, response.req, signal);
        await this.#stream(route, upstream, response, signal);
        // Held requests are optional, so their outcome does not show whether a server is healthy.
        if (route.isHeld) return;
        this.#calls.inc({ server, status: response.statusCode });
        if (response.statusCode >= 500) this.#logFailure(server, "5xx", `HTTP status ${response.statusCode}`);
        else if (this.#failing.delete(server)) logger.info({ server }, "an upstream server has recovered");
      } catch (error) {
        const isTimeout = signal.aborted && signal.reason !== disconnected.signal.reason;
        const status = isTimeout ? "timeout" : signal.aborted ? "canceled" : "failed";
        if (!route.isHeld) this.#calls.inc({ server, status });
        if (status === "canceled") return;
        if (!route.isHeld) this.#logFailure(server, status, reasonOf(isTimeout ? signal.reason : error));
        if (response.headersSent) return;
        const statusCode = isTimeout ? 504 : 502;
        setCookies(route, response, statusCode);
        response.writeHead(statusCode).end();
      }
    });
  }

  close(): void {
    this.#httpAgent.destroy();
    this.#httpsAgent.destroy();
  }

  /** Logs at most one failure of each kind per minute for each server. */
  #logFailure(server: string, kind: "5xx" | "failed" | "timeout", reason: string): void {
    if (this.#warnings.count(`${kind} ${server}`, 1) !== undefined) return;
    this.#failing.add(server);
    this.#options.logger.warn({ server, reason }, "a call to an upstream server failed");
  }

  /** Sends the request. By default, the server's own cookies are the only header that is taken from the client. */
  #send(route: Route, body: Buffer, client: IncomingMessage, signal: AbortSignal): Promise<IncomingMessage> {
    const cookie = cookiesForUpstream(route.cookiePrefix, client.headers.cookie);
    const isForwarded = this.#options.forwardsCredentials && route.takesFogCredentials;
    const authorization = isForwarded ? client.headers.authorization : undefined;
    const headers = {
      ...(authorization === undefined ? {} : { authorization }),
      ...route.headers,
      "content-type": PROTOBUF,
      accept: PROTOBUF,
      ...(cookie === undefined ? {} : { cookie }),
    };
    const [{ request }, agent] =
      route.url.protocol === "https:" ? [https, this.#httpsAgent] : [http, this.#httpAgent];
    return new Promise((resolve, reject) => {
      request(route.url, { ...route.tls, method: "POST", headers, agent, signal }, resolve)
        .on("error", reject)
        .on("close", () => reject(new Error("the connection closed without a response")))
        .end(body);
    });
  }

  async #stream(
    route: Route,
    upstream: IncomingMessage,
    response: ServerResponse,
    signal: AbortSignal,
  ): Promise<void> {
    const { maxResponseBytes = MAX_RESPONSE_BYTES } = this.#options;
    const { statusCode = 0, headers } = upstream;
    if (statusCode !== 200 && (statusCode < 400 || statusCode > 599)) {
      upstream.destroy();
      throw new Error(`unexpected HTTP status ${statusCode} (redirects are not followed)`);
    }
    for (const name of ["content-length", "retry-after", ...HTTP_LIMIT_HEADERS]) {
      const value = headers[name];
      if (value !== undefined) response.setHeader(name, value);
    }
    setCookies(route, response, statusCode, headers["set-cookie"]);
    // The type is fixed, so that an upstream server cannot serve a page or a script from the wallet's origin.
    response.writeHead(statusCode, { "content-type": PROTOBUF });
    async function* limited(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
      let length = 0;
      for await (const chunk of chunks) {
        length += chunk.length;
        if (length > maxResponseBytes) throw new Error(`the response exceeds ${maxResponseBytes} bytes`);
        yield chunk;
      }
    }
    await pipeline(limited(upstream), response, { signal });
  }
}

/** Passes on a server's cookies. After a server error, deletes them instead, because their replica may be gone. */
function setCookies(
  { cookiePrefix, isHeld }: Route,
  response: ServerResponse,
  status: number,
  received: readonly string[] = [],
): void {
  if (isHeld) return;
  const { socket, headers } = response.req;
  const isSecure = socket instanceof TLSSocket;
  // Status 501 rejects only one method, and the attested session continues.
  const cookies =
    status >= 500 && status !== 501
      ? expireCookies(cookiePrefix, headers.cookie, isSecure)
      : cookiesForClient(cookiePrefix, received, isSecure);
  response.setHeader("set-cookie", cookies);
}
