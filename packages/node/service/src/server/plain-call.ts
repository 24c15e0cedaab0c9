import type { IncomingHttpHeaders } from "node:http2";
import { contentTypeProto } from "@connectrpc/connect/protocol-grpc";
import { isCompressed } from "./request-encodings.ts";

/** Returns whether a call is uncompressed binary gRPC that does not come from a web page. */
export function isPlainCall(headers: IncomingHttpHeaders): boolean {
  return (
    headers[":method"] === "POST" &&
    (headers["content-type"] === "application/grpc" || headers["content-type"] === contentTypeProto) &&
    headers.origin === undefined &&
    URL.canParse(`http://${headers[":authority"]}`) &&
    !isCompressed((name) => headers[name] !== undefined)
  );
}
