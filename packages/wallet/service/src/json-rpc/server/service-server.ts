import type { Logger } from "@mobilecoin-ts/service";
import { type HttpServer, type HttpServerOptions, startHttpServer } from "@mobilecoin-ts/service/http";

/** The options that the wallet service's HTTP ports have in common. */
export interface ServiceServerOptions {
  /** Default: `127.0.0.1`, because anyone who can reach a service without API keys can spend its funds. */
  readonly host?: string;
  /** Default: 9090. 0 selects a free port. */
  readonly port?: number;
  /** Origins whose web pages may send requests, such as `https://shop.example`, or `*` for all. Default: none. */
  readonly allowedOrigins?: readonly string[];
  /** Host names that work without an API key, in addition to IP addresses, `localhost` and single-label names; or `*` for all. */
  readonly allowedHosts?: readonly string[];
  readonly logger?: Logger;
}

/** Starts one of the wallet service's HTTP ports. @throws ServiceError `Listen`, `AccessPolicy` */
export async function startServiceServer(
  { host = "127.0.0.1", port = 9090, allowedOrigins, allowedHosts = [], logger }: ServiceServerOptions,
  served: Pick<HttpServerOptions, "app" | "upgrades" | "acceptsAnyHost">,
): Promise<HttpServer> {
  // The name on which the operator chose to listen is part of the server's own URL.
  const hosts = host === "" ? allowedHosts : [host, ...allowedHosts];
  const server = await startHttpServer({
    host,
    port,
    allowedOrigins,
    allowedHosts: hosts,
    logger,
    ...served,
  });
  logger?.info({ host, port: server.port }, "the wallet service is listening");
  return server;
}
