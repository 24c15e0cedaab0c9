import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { getRequestListener, type HttpBindings, RequestError } from "@hono/node-server";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { type Context, type Handler, Hono } from "hono";
import { type Logger, silentLogger } from "../logger.ts";
import { rejectForLackOfRoom, reserveBody, tryReserveBody } from "../server/unsent-responses.ts";
import { errorLocation, HttpError } from "./http-error.ts";

export interface HttpEnv {
  /** `c.env.incoming` and `c.env.outgoing` are Node's request and response. */
  readonly Bindings: HttpBindings;
}
export type HttpApp = Hono<HttpEnv>;
export type HttpContext = Context<HttpEnv>;

/** A handler written for `node:http`. It returns false to pass the request on to the next route. */
export type NodeHandler = (request: IncomingMessage, response: ServerResponse) => unknown;

const TEXT = "text/plain; charset=utf-8";
/**
 * How long to wait for more data while discarding the body of a rejected request. The request timeout limits the total
 * wait.
 */
const DISCARD_BODY_MS = 2_000;

/**
 * Creates a Hono app that ignores trailing slashes. Errors go to the server's error boundary, unless an `onError`
 * handler is set to convert them to the API's own format. That handler can rethrow errors that it does not recognize.
 */
export function httpApp(): HttpApp {
  return new Hono<HttpEnv>({ strict: false })
    .notFound(() => {
      throw new HttpError("NotFound", "no route matches this method and path");
    })
    .onError((error) => {
      throw error;
    });
}

/** Sends a complete response. This is much faster than `c.text` and `c.json`, which create a web stream for every body. */
export function send(c: HttpContext, status: number, type: string, body: string | Uint8Array): Response {
  write(c.env.outgoing, status, type, body);
  return RESPONSE_ALREADY_SENT;
}

export function sendText(c: HttpContext, status: number, text: string): Response {
  return send(c, status, TEXT, text);
}

/** Sends JSON that is already serialized. */
export function sendJson(c: HttpContext, status: number, json: string): Response {
  return send(c, status, "application/json", json);
}

function write(response: ServerResponse, status: number, type: string, body: string | Uint8Array): void {
  const { req: request } = response;
  const bytes = typeof body === "string" ? Buffer.from(body) : body;
  // Any other method may have had an effect, such as a payment, which a client would repeat after a rejection.
  const reserved = request.method === "GET" ? tryReserveBody(response, bytes) : reserveBody(response, bytes);
  if (reserved === undefined) {
    rejectForLackOfRoom(response);
    return;
  }
  response.writeHead(status, { "content-type": type, "content-length": bytes.length });
  const hasBody = () =>
    Number(request.headers["content-length"]) > 0 || "transfer-encoding" in request.headers;
  if (request.complete || !hasBody()) return void reserved.end();
  // Do not end the response yet. That may close the connection, and a client that is still sending would see a broken
  // pipe instead of the rejection.
  const written = reserved.write();
  const end = () => void written.then(() => response.end());
  const timer = setTimeout(end, DISCARD_BODY_MS);
  response.once("close", () => clearTimeout(timer));
  request.on("data", () => timer.refresh()).once("end", end);
}

/** Maps each listener that `routeListener` created to its original route handler. */
const routeHandlers = new WeakMap<NodeHandler, Handler<HttpEnv>>();

/** Adapts a `node:http` handler to a route. Exceptions and rejected promises reach the error boundary. */
export function nodeRoute(handler: NodeHandler): Handler<HttpEnv> {
  return async (c, next) =>
    (await handler(c.env.incoming, c.env.outgoing)) === false ? next() : RESPONSE_ALREADY_SENT;
}

/**
 * Adapts a `node:http` listener to a route. The listener is assumed to always respond, so its return value is ignored.
 */
export function listenerRoute(listener: NodeHandler): Handler<HttpEnv> {
  return (
    routeHandlers.get(listener) ??
    nodeRoute(async (request, response) => {
      await listener(request, response);
    })
  );
}

/**
 * Adapts a route to a `node:http` listener for any method and path. `listenerRoute` recovers the original route, so
 * converting it back adds no per-request overhead.
 */
export function routeListener(handler: Handler<HttpEnv>, logger?: Logger): RequestListener {
  const listener = nodeListener(httpApp().all("*", handler), logger);
  routeHandlers.set(listener, handler);
  return listener;
}

/** Adapts an app to a `node:http` listener that never throws or rejects. */
export function nodeListener(
  app: HttpApp,
  logger: Logger = silentLogger,
): (request: IncomingMessage, response: ServerResponse) => Promise<void> {
  return getRequestListener(
    async (request, env) => {
      try {
        return await app.fetch(request, env);
      } catch (error) {
        // This listener serves HTTP/1.1 only.
        sendError((env as HttpBindings).outgoing, error, logger);
        return RESPONSE_ALREADY_SENT;
      }
    },
    {
      hostname: "localhost",
      // A library must not replace the global Request and Response of the application that uses it.
      overrideGlobalObjects: false,
      errorHandler: (error) =>
        error instanceof RequestError
          ? new Response("the request has an invalid URL or Host header\n", { status: 400 })
          : new Response(null, { status: 500 }),
    },
  );
}

/** The error boundary: reports an `HttpError` as text, and logs any other error without revealing it to the client. */
export function sendError(response: ServerResponse, error: unknown, logger: Logger): void {
  const isExpected = error instanceof HttpError;
  if (!isExpected) logger.error({ at: errorLocation(error) }, "a request failed unexpectedly");
  if (response.headersSent) {
    if (!response.writableEnded) response.destroy();
  } else if (isExpected) write(response, error.status, TEXT, `${error.message}\n`);
  else write(response, 500, TEXT, "the server failed unexpectedly; see its log\n");
}
