import { type Logger, type MetricsRegistry, metricsAnswer } from "@mobilecoin-ts/service";
import { httpApp, nodeRoute, send, sendText, startHttpServer } from "@mobilecoin-ts/service/http";
import { PREFLIGHT_HEADERS, type RequestHandler } from "./http/api-handler.ts";

export interface ExplorerServerOptions {
  readonly host: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** The request handlers, which are tried in order until one returns true. */
  readonly handlers: readonly RequestHandler[];
  readonly metrics: MetricsRegistry;
  readonly logger?: Logger;
}

export interface ExplorerServer extends AsyncDisposable {
  readonly url: string;
  close(): Promise<void>;
}

/** Serves the explorer over plain HTTP, with `/health` and `/metrics` for operators. @throws ServiceError `Listen` */
export async function startExplorerServer(options: ExplorerServerOptions): Promise<ExplorerServer> {
  const { host, port, handlers, metrics, logger } = options;
  const app = httpApp();
  for (const handler of handlers) app.use(nodeRoute(handler));
  app.get("/health", (c) => sendText(c, 200, "SERVING\n"));
  app.get("/metrics", async (c) => {
    // Unlike chain data, metrics must not be readable by cross-origin web pages.
    c.env.outgoing.removeHeader("access-control-allow-origin");
    const { status, type, body } = metricsAnswer(await metrics.text());
    return send(c, status, type, body);
  });
  const server = await startHttpServer({
    ...{ host, port, app, logger, metrics, maxConnections: 10_000, requestTimeoutMs: 30_000 },
    ...{ allowedHosts: ["*"], allowedOrigins: ["*"], corsHeaders: PREFLIGHT_HEADERS },
  });
  // Close immediately, because event streams never end on their own.
  const close = () => server.close({ graceMs: 0 });
  return { url: `${server.url}/`, close, [Symbol.asyncDispose]: close };
}
