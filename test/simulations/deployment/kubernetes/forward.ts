import { request as httpRequest, type IncomingMessage, type ServerResponse } from "node:http";
import {
  type ClientHttp2Stream,
  constants,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import type { Endpoint } from "./services.ts";

/** The pod that was chosen for a request, and the cookies that lead the client to it again. */
export interface Target extends Endpoint {
  readonly cookies: string[];
}

/** A request to a pod, and the cookies that lead the client to the same pod again. */
export interface Backend {
  readonly request: ClientHttp2Stream;
  readonly cookies: string[];
}

/** Starts a request to a pod. Returns undefined if no pod is ready. */
export type Route = (headers: IncomingHttpHeaders) => Backend | undefined;

/** Relays an HTTP/2 request and its response, including the trailers that carry the gRPC status. */
export function forwardHttp2(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, route: Route): void {
  // A stream that fails also closes, which cancels the request to the pod.
  stream.on("error", () => undefined);
  const unavailable = () => stream.respond({ ":status": 503 }, { endStream: true });
  const backend = route(headers);
  if (backend === undefined) {
    unavailable();
    return;
  }
  const { request, cookies } = backend;
  let trailers: IncomingHttpHeaders = {};
  stream.pipe(request);
  stream.on("close", () => request.close(constants.NGHTTP2_CANCEL));
  stream.on("wantTrailers", () => stream.sendTrailers(trailers));
  request.on("trailers", (received) => {
    trailers = received;
  });
  request.on("response", (response, flags) => {
    if (stream.closed || stream.destroyed) return;
    const endStream = (flags & constants.NGHTTP2_FLAG_END_STREAM) !== 0;
    stream.respond({ ...response, "set-cookie": cookies }, { endStream, waitForTrailers: !endStream });
    if (!endStream) request.pipe(stream);
  });
  request.on("close", () => {
    if (stream.closed || stream.destroyed) return;
    if (!stream.headersSent) unavailable();
    else if (request.rstCode !== constants.NGHTTP2_NO_ERROR) stream.close(constants.NGHTTP2_CANCEL);
  });
}

/** Relays an HTTP/1.1 request to a pod over HTTP/2. */
export function forwardHttp1(incoming: IncomingMessage, response: ServerResponse, route: Route): void {
  const { host, connection: _connection, "transfer-encoding": _encoding, ...headers } = incoming.headers;
  const backend = route({
    ...headers,
    ":authority": host,
    ":method": incoming.method,
    ":path": incoming.url,
  });
  if (backend === undefined) {
    response.writeHead(503).end();
    return;
  }
  const { request, cookies } = backend;
  incoming.pipe(request);
  request.on("response", ({ ":status": status = 502, ...received }) => {
    request.pipe(response.writeHead(status, { ...received, "set-cookie": cookies }));
  });
  request.on("close", () => {
    if (!response.headersSent) response.writeHead(503).end();
  });
}

/** Relays an HTTP/1.1 request to a pod over HTTP/1.1. */
export function forwardPlain(
  incoming: IncomingMessage,
  response: ServerResponse,
  target: Target | undefined,
): void {
  if (target === undefined) {
    response.writeHead(503).end();
    return;
  }
  const { host, port } = target;
  const headers = { ...incoming.headers, "x-forwarded-for": incoming.socket.remoteAddress };
  const request = httpRequest(
    { host, port, method: incoming.method, path: incoming.url, headers },
    (received) => {
      const cookies = [...(received.headers["set-cookie"] ?? []), ...target.cookies];
      received.pipe(
        response.writeHead(received.statusCode ?? 502, { ...received.headers, "set-cookie": cookies }),
      );
    },
  );
  incoming.pipe(request).on("error", () => response.destroy());
}
