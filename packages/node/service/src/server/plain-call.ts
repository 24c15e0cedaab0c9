import type { IncomingHttpHeaders } from "node:http2";
import { contentTypeProto } from "@connectrpc/connect/protocol-grpc";
import { isCompressed } from "./request-encodings.ts";

/** Whether a call is one of gRPC with messages in the binary form, not compressed, and from no web page. */
export function isPlainCall(headers: IncomingHttpHeaders): boolean {
  return (
    headers[":method"] === "POST" &&
    (headers["content-type"] === "application/grpc" || headers["content-type"] === contentTypeProto) &&
    headers.origin === undefined &&
    URL.canParse(`http://${headers[":authority"]}`) &&
    !isCompressed({ headers })
  );
}
