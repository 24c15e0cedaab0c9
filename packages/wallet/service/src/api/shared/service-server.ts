import type { RequestListener } from "node:http";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { type HttpServer, type HttpServerOptions, startHttpServer } from "@mobilecoin-ts/service/http";

/** Request listeners by method and path, such as `GET /health`. */
export type Pages = Readonly<Record<string, RequestListener>>;

/** The options that the wallet service's HTTP ports have in common. */
export interface ServiceServerOptions {
  /**
   * The address to listen on. Defaults to `127.0.0.1`, because anyone who can reach a service that has no API keys can
   * spend its funds.
   */
  readonly host?: string;
  /** The port to listen on. Defaults to 9090. Pass 0 to select a free port. */
  readonly port?: number;
  /** Origins whose web pages may send requests, such as `https://shop.example`, or `*` for all. Default: none. */
  readonly allowedOrigins?: readonly string[];
  /**
   * The host names that clients may use without an API key, or `*` to allow all. IP addresses, `localhost` and
   * single-label names are always allowed.
   */
  readonly allowedHosts?: readonly string[];
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

/** Starts one of the wallet service's HTTP servers. @throws ServiceError `Listen`, `AccessPolicy` */
export async function startServiceServer(
  {
    host = "127.0.0.1",
    port = 9090,
    allowedOrigins,
    allowedHosts = [],
    logger,
    metrics,
  }: ServiceServerOptions,
  served: Pick<HttpServerOptions, "app" | "upgrades" | "acceptsAnyHost">,
): Promise<HttpServer> {
  // Also allow the host name that the server listens on, because it is part of the server's own URL.
  const hosts = host === "" ? allowedHosts : [host, ...allowedHosts];
  const server = await startHttpServer({
    host,
    port,
    allowedOrigins,
    allowedHosts: hosts,
    logger,
    metrics,
    ...served,
  });
  logger?.info({ host, port: server.port }, "the wallet service is listening");
  return server;
}
