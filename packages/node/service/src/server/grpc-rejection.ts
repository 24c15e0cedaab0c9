import type { IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import type { Code } from "@connectrpc/connect";
import { ACCEPTED_ENCODINGS } from "./request-encodings.ts";

type Request = IncomingMessage | Http2ServerRequest;
type Response = ServerResponse | Http2ServerResponse;

/** Returns whether a request uses gRPC or gRPC-web, whose clients expect a gRPC status instead of an HTTP status. */
export function isGrpcCall({ method, headers }: Request): boolean {
  return method === "POST" && /^application\/grpc(?:$|[-+;])/i.test(headers["content-type"] ?? "");
}

/** Sends a "Trailers-Only" response with an error status, without waiting for the rest of the request. */
export function rejectGrpcCall(request: Request, response: Response, code: Code, reason: string): void {
  const headers = {
    "content-type": request.headers["content-type"] ?? "application/grpc",
    "grpc-status": `${code}`,
    "grpc-message": reason.replace(/[^ -$&-~]+/g, encodeURIComponent),
    "grpc-accept-encoding": ACCEPTED_ENCODINGS,
  };
  if (!("stream" in response)) {
    response.writeHead(200, headers).end();
    return;
  }
  // gRPC over HTTP/2 requires the HEADERS frame to end the stream, but the response object would end it with an empty
  // DATA frame.
  response.stream.respond({ ":status": 200, ...response.getHeaders(), ...headers }, { endStream: true });
}
