import type { IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerResponse } from "node:http2";
import type { Logger } from "../logger.ts";
import { reserveBody } from "./unsent-responses.ts";

export interface HttpAnswer {
  readonly status: number;
  /** The content type. */
  readonly type: string;
  readonly body: string;
  readonly location?: string;
  /** The `www-authenticate` header, which makes a browser prompt for a password. */
  readonly challenge?: string;
}

export interface HttpPagesOptions {
  readonly host: string;
  /** The port to listen on. 0 selects a free port. */
  readonly port: number;
  /** The handlers, keyed by method and path, such as `GET /status`. */
  readonly pages: Readonly<Record<string, (request: IncomingMessage) => Promise<HttpAnswer>>>;
  /** Returns the response to send if a handler fails. */
  readonly onFailure: (error: unknown) => HttpAnswer;
  readonly logger?: Logger;
}

export interface HttpPages extends AsyncDisposable {
  readonly port: number;
  readonly url: string;
  close(): Promise<void>;
}

export function textAnswer(status: number, body: string): HttpAnswer {
  return { status, type: "text/plain; charset=utf-8", body };
}

export function metricsAnswer(body: string): HttpAnswer {
  return { status: 200, type: "text/plain; version=0.0.4; charset=utf-8", body };
}

/**
 * Serves a few routes for operators over plain HTTP. Requests from web pages of other origins are rejected.
 *
 * @throws ServiceError `Listen`
 */
export async function startHttpPages(options: HttpPagesOptions): Promise<HttpPages> {
  const { host, port, pages, onFailure, logger } = options;
  // Loaded lazily, because most applications that import this package serve only gRPC.
  const { httpApp, nodeRoute, startHttpServer } = await import("../http/index.ts");
  const app = httpApp();
  for (const [route, page] of Object.entries(pages)) {
    const [method = "", path = ""] = route.split(" ");
    app.on(
      method,
      path,
      nodeRoute(async (request, response) => sendAnswer(response, await page(request).catch(onFailure))),
    );
  }
  // Prometheus and operators reach these servers by their DNS names.
  const server = await startHttpServer({
    host,
    port,
    app,
    logger,
    allowedHosts: ["*"],
    allowsOwnOrigin: true,
  });
  const close = () => server.close({ graceMs: 0 });
  return { port: server.port, url: `${server.url}/`, close, [Symbol.asyncDispose]: close };
}

export function sendAnswer(response: ServerResponse | Http2ServerResponse, reply: HttpAnswer): void {
  const headers = {
    "content-type": reply.type,
    "x-content-type-options": "nosniff",
    "content-security-policy":
      "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'",
    "cache-control": "no-store",
    ...(reply.location === undefined ? {} : { location: reply.location }),
    ...(reply.challenge === undefined ? {} : { "www-authenticate": reply.challenge }),
  };
  response.statusCode = reply.status;
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
  const body = Buffer.from(reply.body);
  response.setHeader("content-length", body.length);
  void reserveBody(response, body).end();
}
