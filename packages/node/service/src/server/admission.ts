import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";
import { codeToHttpStatus, errorToJsonBytes } from "@connectrpc/connect/protocol-connect";
import { isGrpcCall, rejectGrpcCall } from "./grpc-rejection.ts";
import { isGatewayCall, rejectGatewayCall, withoutGatewayPrefix } from "./http-gateway.ts";

/** The parts of a request that are known before its body is read. */
export interface CallHead {
  /** The method path (`/package.Service/Method`), without the query or the gateway prefix. */
  readonly path: string;
  readonly method: string | undefined;
  readonly headers: IncomingHttpHeaders;
}

/** Rejects a request by throwing a `ConnectError`. It may be called twice for a request, so it must have no side effects. */
export type Admission = (request: CallHead) => void;

/** Returns the error with which `admit` rejects a request, or undefined if it accepts the request. */
export function rejectionOf(
  admit: Admission | undefined,
  { method, url, headers }: Pick<Partial<IncomingMessage>, "method" | "url"> & Pick<CallHead, "headers">,
): ConnectError | undefined {
  if (admit === undefined) return undefined;
  const path = withoutGatewayPrefix(url?.split("?", 1)[0] ?? "");
  try {
    admit({ path, method, headers });
    return undefined;
  } catch (error) {
    return error instanceof ConnectError ? error : new ConnectError("internal error", Code.Internal);
  }
}

/** Sends an error in the protocol of the request, without reading its body. */
export function sendRejection(
  request: IncomingMessage | Http2ServerRequest,
  response: ServerResponse | Http2ServerResponse,
  error: ConnectError,
): void {
  if (isGrpcCall(request)) rejectGrpcCall(request, response, error.code, error.rawMessage);
  else if (isGatewayCall(request)) rejectGatewayCall(request, response, error.code, error.rawMessage);
  else {
    response.statusCode = codeToHttpStatus(error.code);
    response.setHeader("content-type", "application/json");
    response.end(errorToJsonBytes(error, undefined));
  }
}
