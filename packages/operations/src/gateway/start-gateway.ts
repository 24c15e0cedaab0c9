import { ConnectError } from "@connectrpc/connect";
import { systemClock } from "@mobilecoin-ts/runtime";
import { formatNetwork, type Network } from "@mobilecoin-ts/sdk";
import { staticFiles, type TlsFiles } from "@mobilecoin-ts/service";
import {
  type HttpApp,
  type HttpContext,
  HttpError,
  httpApp,
  nodeRoute,
  RESPONSE_SENT,
  readBytes,
  sendJson,
  sendText,
  startHttpServer,
} from "@mobilecoin-ts/service/http";
import { HeldRequests } from "@mobilecoin-ts/service/internal";
import { HTTP_LIMIT_HEADERS } from "@mobilecoin-ts/wire/internal";
import type { LimitOptions } from "../defaults.ts";
import { clientKey } from "./client-key.ts";
import { Limits, type Rejection } from "./limits.ts";
import { PROTOBUF, Relay, type RelayOptions } from "./relay.ts";
import { publishedNetwork, type Route, routesOf } from "./routes.ts";

/** About three times the size of a transaction with 16 inputs, which is the largest request that a wallet sends. */
const MAX_REQUEST_BYTES = 1024 * 1024;
/** A held request contains only a block count. */
const MAX_HELD_REQUEST_BYTES = 64;
const HSTS = "max-age=31536000";
/** HSTS applies to every port of a host, so on `localhost` it would break other local servers, such as a devnet. */
const LOCALHOST = /^localhost(?::\d+)?$/i;

export interface GatewayOptions extends RelayOptions {
  readonly network: Network;
  /** The Fog report servers to relay to, in addition to those that the network lists. */
  readonly reportServers: readonly string[];
  /** The directory of the built web wallet. Without it, the gateway serves no pages. */
  readonly pages?: string;
  /** Adds routes, which share the request rate limits. */
  readonly addRoutes?: (app: HttpApp) => void;
  /** The origins of other web pages that may call the gateway and send cookies, or `*` for all. Default: none. */
  readonly allowedOrigins?: readonly string[];
  readonly host: string;
  readonly port: number;
  readonly tls?: TlsFiles | undefined;
  /** The number of reverse proxies in front of the gateway that append to `X-Forwarded-For`. */
  readonly trustedProxies: number;
  readonly limits: LimitOptions;
}

export interface Gateway {
  /** The base URL, without a trailing slash. */
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Serves the web wallet and its network description, and relays the wallet's calls to the network.
 *
 * @throws ServiceError `Listen`, `TlsFiles`, `CaBundle`
 */
export async function startGateway(options: GatewayOptions): Promise<Gateway> {
  const { network, pages, host, port, tls, trustedProxies, allowedOrigins, logger, metrics } = options;
  const ownReportServer = network.fog === undefined ? [] : [network.fog.reportUrl];
  const reportServers = [
    ...new Set([...ownReportServer, ...(network.reportServers ?? []), ...options.reportServers]),
  ];
  const routes = routesOf(network, reportServers);
  const description = formatNetwork(publishedNetwork(network, reportServers));
  const limits = new Limits(options.limits, systemClock);
  const relay = new Relay(options);
  const held = new HeldRequests({ metrics, socketsPerRequest: 2 });
  const rejections = metrics.counter({
    name: "gateway_limited_requests_total",
    help: "Requests that were rejected with status 429, by the limit that they exceeded",
    labels: ["limit"],
  });
  metrics.gauge({
    name: "gateway_calls_in_progress",
    help: "Relayed calls in progress",
    collect: (gauge) => gauge.set(limits.calls),
  });

  const clientOf = ({ env: { incoming } }: HttpContext): string =>
    clientKey(
      incoming.socket.remoteAddress ?? "",
      String(incoming.headers["x-forwarded-for"] ?? ""),
      trustedProxies,
    );
  const reject = (c: HttpContext, { limit, retryAfterSeconds }: Rejection): Response => {
    rejections.inc({ limit });
    c.env.outgoing.setHeader("retry-after", retryAfterSeconds);
    return sendText(c, 429, `too many requests: retry in ${retryAfterSeconds} s\n`);
  };

  const relayHeld = async (c: HttpContext, route: Route): Promise<Response> => {
    const { incoming, outgoing } = c.env;
    const wait = async (closing: AbortSignal): Promise<undefined> => {
      closing.addEventListener("abort", () => incoming.socket.destroy());
      await relay.forward(route, await readBytes(incoming, MAX_HELD_REQUEST_BYTES), outgoing);
    };
    try {
      if ((await limits.runHeld(clientOf(c), () => held.hold(wait))) === undefined) return RESPONSE_SENT;
    } catch (error) {
      if (!(error instanceof ConnectError)) throw error;
    }
    return sendText(c, 429, "the gateway cannot hold another request; poll instead\n");
  };

  const app = httpApp();
  if (tls !== undefined) {
    app.use(({ env: { incoming, outgoing } }, next) => {
      if (!LOCALHOST.test(incoming.headers.host ?? "")) outgoing.setHeader("strict-transport-security", HSTS);
      return next();
    });
  }
  app.get("/health", (c) => sendText(c, 200, "SERVING\n"));
  app.use(async (c, next) => {
    const rejection = limits.countRequest(clientOf(c));
    return rejection === undefined ? next() : reject(c, rejection);
  });
  app.post("/relay/*", async (c) => {
    const { incoming, outgoing } = c.env;
    const route = routes.get(incoming.url ?? "");
    if (route === undefined)
      throw new HttpError("NotFound", "the gateway does not relay this server or method");
    if (incoming.headers["content-type"] !== PROTOBUF) {
      throw new HttpError(
        "UnsupportedMediaType",
        `send the request with the header Content-Type: ${PROTOBUF}`,
      );
    }
    if (route.isHeld) return relayHeld(c, route);
    const client = clientOf(c);
    // The body is read after the client is admitted, which bounds the memory that one client can occupy, and before
    // the server's slot is taken, so that slow uploads do not count against the server.
    const call = async () => {
      const body = await readBytes(incoming, MAX_REQUEST_BYTES);
      return limits.runUpstream(route.server, () => relay.forward(route, body, outgoing));
    };
    const rejection =
      (route.isNodeHandshake ? limits.countHandshake(client) : undefined) ?? (await limits.run(client, call));
    return rejection === undefined ? RESPONSE_SENT : reject(c, rejection);
  });
  app.get("/network.json", (c) => sendJson(c, 200, description));
  options.addRoutes?.(app);
  if (pages !== undefined) {
    // The redirect is relative, so that it works under a proxy's path prefix.
    app.on("GET", ["/", "/wallet"], async (c, next) =>
      c.env.incoming.url?.startsWith("/wallet/") ? next() : c.redirect("wallet/"),
    );
    app.use(nodeRoute(staticFiles(pages, "/wallet/")));
  }

  const server = await startHttpServer({
    ...{
      host,
      port,
      tls,
      app,
      logger,
      metrics,
      maxConnections: 10_000 + held.limit,
      requestTimeoutMs: 30_000,
    },
    ...{ allowedHosts: ["*"], allowedOrigins, allowsOwnOrigin: true },
    corsHeaders: {
      // A wallet first tries to send cookies, and browsers log every rejected attempt.
      "access-control-allow-credentials": "true",
      "access-control-expose-headers": HTTP_LIMIT_HEADERS.join(", "),
    },
  });
  return {
    url: server.url,
    async close() {
      held.close();
      await server.close({ graceMs: 5_000 });
      relay.close();
    },
  };
}
