/**
 * A response is lost if its stream ends without a status. The error depends only on how that stream ended, as the gRPC
 * specification requires (PROTOCOL-HTTP2, "Errors" and "Connection Management"). The server may have processed the call.
 */
import {
  type ClientHttp2Stream,
  constants,
  type Http2Session,
  type IncomingHttpHeaders,
  type IncomingHttpStatusHeader,
} from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";

/** Maps the codes of RST_STREAM frames to gRPC codes. All others map to INTERNAL. */
const RESETS: ReadonlyMap<number, readonly [code: Code, reason: string]> = new Map([
  [constants.NGHTTP2_NO_ERROR, [Code.Internal, "closed the stream without a status"]],
  [constants.NGHTTP2_REFUSED_STREAM, [Code.Unavailable, "refused the stream"]],
  [constants.NGHTTP2_CANCEL, [Code.Canceled, "canceled the stream"]],
  [constants.NGHTTP2_ENHANCE_YOUR_CALM, [Code.ResourceExhausted, "reset the stream to limit bandwidth"]],
  [constants.NGHTTP2_INADEQUATE_SECURITY, [Code.PermissionDenied, "requires a more secure protocol"]],
]);

/**
 * Makes a stream emit a `ConnectError` if its response is lost. Call this before adding other listeners, so that they
 * receive this error ahead of Node.js's own error, and ahead of the end of a truncated message.
 */
export function reportLostResponse(stream: ClientHttp2Stream, session: Http2Session | undefined): void {
  let isSettled = false;
  const readStatus = (headers: IncomingHttpHeaders & IncomingHttpStatusHeader) => {
    isSettled ||= headers["grpc-status"] !== undefined || (headers[":status"] ?? 200) !== 200;
  };
  const report = () => {
    if (isSettled) return;
    isSettled = true;
    stream.emit("error", describeLoss(stream, session));
  };
  stream.on("response", readStatus).on("trailers", readStatus);
  stream.on("error", report).on("end", report).on("close", report);
  // An unfinished request fails to write before the stream closes. The tick lets headers that have arrived go first.
  stream.on("aborted", () => process.nextTick(report));
}

function describeLoss(stream: ClientHttp2Stream, session: Http2Session | undefined): ConnectError {
  const { rstCode = constants.NGHTTP2_NO_ERROR } = stream;
  const cause = stream.errored ?? undefined;
  // This client closed the connection, and has specified the reason.
  if (cause instanceof ConnectError) return cause;
  const isSocketError = cause !== undefined && "syscall" in cause;
  // If a connection fails, Node.js assigns its streams a reset code that the server never sent.
  if (session === undefined || session.destroyed || isSocketError) {
    const reason = cause ?? new Error("it closed before the response was complete");
    const message = `the connection was lost: ${reason.message}`;
    return new ConnectError(message, Code.Unavailable, undefined, undefined, reason);
  }
  const [code, reason] = RESETS.get(rstCode) ?? [Code.Internal, "reset the stream"];
  const message = `the server or a proxy ${reason} (HTTP/2 code ${rstCode})`;
  return new ConnectError(message, code, undefined, undefined, cause);
}
