import type { IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import { type DescMessage, fromBinary, fromJsonString, toBinary, toJsonString } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import {
  createAsyncIterable,
  type UniversalHandler,
  type UniversalServerRequest,
  type UniversalServerResponse,
} from "@connectrpc/connect/protocol";
import { errorFromJsonBytes } from "@connectrpc/connect/protocol-connect";
import { utf8 } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { nodeHeaders } from "../web-headers.ts";
import { isCompressed } from "./request-encodings.ts";
import { NO_ROOM_MESSAGE, tryReserveBody } from "./unsent-responses.ts";

/*
 * The HTTP protocol that mobile clients use (07 section 2.12): a POST request with one protobuf or JSON message, and a response
 * with one message. The reference runs a gateway in front of each server for this. Here, `UnaryCalls` handles the
 * plain binary calls. The others are passed to Connect,
 * whose protocol is nearly identical, and the response is translated to the gateway's format.
 */

type Request = IncomingMessage | Http2ServerRequest;
type Response = ServerResponse | Http2ServerResponse;

type Format = "protobuf" | "json";

const CONTENT_TYPES = { protobuf: "application/x-protobuf", json: "application/json" } as const;
const CONNECT_TYPES = { protobuf: "application/proto", json: "application/json" } as const;

/** The HTTP status for each gRPC status. */
const HTTP_STATUSES: Readonly<Record<Code, number>> = {
  [Code.Canceled]: 499,
  [Code.Unknown]: 500,
  [Code.InvalidArgument]: 400,
  [Code.DeadlineExceeded]: 504,
  [Code.NotFound]: 404,
  [Code.AlreadyExists]: 409,
  [Code.PermissionDenied]: 403,
  [Code.ResourceExhausted]: 429,
  [Code.FailedPrecondition]: 400,
  [Code.Aborted]: 409,
  [Code.OutOfRange]: 400,
  [Code.Unimplemented]: 501,
  [Code.Internal]: 500,
  [Code.Unavailable]: 503,
  [Code.DataLoss]: 500,
  [Code.Unauthenticated]: 401,
};

/** The `google.rpc.Status` message, without the details field, which no server here uses. */
const statusCodec: Codec<{ readonly code: number; readonly message: string }> = message("Status", {
  code: f.uint32(1),
  message: f.string(2),
});

const METADATA_PREFIX = /^grpc-metadata-/i;

/**
 * Returns a method path without the `/gw` prefix that the public ingress uses. The iOS SDK sends `///gw` if the
 * service's URL has a trailing slash.
 */
export function withoutGatewayPrefix(path: string): string {
  return path.replace(/^\/+gw\//, "/");
}

/**
 * Returns whether a request is a gateway call. Connect calls can also be JSON, but identify themselves with a header.
 */
export function isGatewayCall({ method, headers }: Request): boolean {
  const format = formatNamed(headers["content-type"]);
  return (
    method === "POST" &&
    format !== undefined &&
    (format === "protobuf" || headers["connect-protocol-version"] === undefined)
  );
}

/** Returns whether a gateway call is binary in both directions, declares an allowed size and needs no header translation. */
export function isPlainGatewayCall({ headers }: Request, maxBytes: number): boolean {
  return (
    headers["content-type"] === CONTENT_TYPES.protobuf &&
    formatNamed(headers.accept) !== "json" &&
    Number(headers["content-length"]) <= maxBytes &&
    !isCompressed((name) => headers[name] !== undefined) &&
    !Object.keys(headers).some((name) => METADATA_PREFIX.test(name) || name.startsWith("connect-"))
  );
}

/** Sends the response message or the error of a plain gateway call, with the headers that its handler has set. */
export function sendGatewayResult(
  response: Response,
  result: Uint8Array | ConnectError,
  header: Headers | undefined,
): void {
  const isError = result instanceof ConnectError;
  const metadata = isError ? new Headers([...(header ?? []), ...result.metadata]) : header;
  const { status, body } = isError ? translateError(result, "protobuf") : { status: 200, body: result };
  const reserved = tryReserveBody(response, body);
  if (reserved === undefined) {
    sendGatewayResult(response, new ConnectError(NO_ROOM_MESSAGE, Code.ResourceExhausted), header);
    return;
  }
  const headers = metadata
    ? nodeHeaders(gatewayHeaders(metadata, "protobuf"))
    : { "content-type": CONTENT_TYPES.protobuf };
  response.statusCode = status;
  for (const [name, value = ""] of Object.entries(headers)) response.setHeader(name, value);
  response.setHeader("content-length", body.length);
  void reserved.end();
}

function formatNamed(types: string | null | undefined): Format | undefined {
  for (const part of types?.split(",") ?? []) {
    const type = part.split(";", 1)[0]?.trim().toLowerCase();
    if (type === CONTENT_TYPES.protobuf) return "protobuf";
    if (type === CONTENT_TYPES.json) return "json";
  }
  return undefined;
}

/** Returns the raw headers with the `Grpc-Metadata-` prefix removed from their names. */
export function gatewayMetadata(rawHeaders: readonly string[]): readonly string[] {
  return rawHeaders.map((text, i) => (i % 2 === 0 ? text.replace(METADATA_PREFIX, "") : text));
}

/** Responds with an error status, in the format that the caller accepts. */
export function rejectGatewayCall(
  { headers }: Request,
  response: Response,
  code: Code,
  reason: string,
): void {
  const format = formatNamed(headers.accept) ?? formatNamed(headers["content-type"]) ?? "json";
  response.statusCode = HTTP_STATUSES[code];
  response.setHeader("content-type", CONTENT_TYPES[format]);
  response.end(statusIn(format, code, reason));
}

/** Handles a gateway call with the Connect handler for its method, and returns the translated response. */
export async function handleGatewayCall(
  handler: UniversalHandler,
  request: UniversalServerRequest,
): Promise<UniversalServerResponse> {
  const sent = formatNamed(request.header.get("content-type")) ?? "json";
  const wanted = formatNamed(request.header.get("accept")) ?? sent;
  const {
    status,
    header = new Headers(),
    body,
  } = await handler({
    ...request,
    header: connectHeaders(request.header, sent),
  });
  const response = Buffer.concat(body === undefined ? [] : await Array.fromAsync(body));
  const responded = { header: gatewayHeaders(header, wanted) };
  if (status === 200) {
    const bytes = inFormat(handler.method.output, response, sent, wanted);
    return { ...responded, status, body: createAsyncIterable([bytes]) };
  }
  const unknown = new ConnectError(`HTTP status ${status}`, Code.Unknown);
  const failure = translateError(errorFromJsonBytes(response, undefined, unknown), wanted);
  return { ...responded, status: failure.status, body: createAsyncIterable([failure.body]) };
}

function translateError({ code: reportedCode, rawMessage }: ConnectError, format: Format) {
  // gRPC reports an undecodable message as INTERNAL. The reference's gateway decodes messages itself and reports a
  // client error.
  const code =
    reportedCode === Code.Internal && rawMessage.startsWith("parse binary:")
      ? Code.InvalidArgument
      : reportedCode;
  return { status: HTTP_STATUSES[code], body: statusIn(format, code, rawMessage) };
}

function connectHeaders(received: Headers, format: Format): Headers {
  const headers = new Headers(received);
  for (const [name, value] of received) {
    const own = name.replace(METADATA_PREFIX, "");
    if (own !== name && !received.has(own)) headers.append(own, value);
  }
  headers.set("content-type", CONNECT_TYPES[format]);
  return headers;
}

function gatewayHeaders(responded: Headers, format: Format): Headers {
  const headers = new Headers({ "content-type": CONTENT_TYPES[format] });
  for (const [name, value] of responded) {
    if (name === "set-cookie") headers.append(name, value);
    else if (!/^(?:content-|trailer-)/.test(name)) headers.append(`grpc-metadata-${name}`, value);
  }
  return headers;
}

/** Converts a response to the requested format. JSON output includes fields that have their default value. */
function inFormat(schema: DescMessage, response: Uint8Array, sent: Format, wanted: Format): Uint8Array {
  if (sent === "protobuf" && wanted === "protobuf") return response;
  const value =
    sent === "protobuf"
      ? fromBinary(schema, response)
      : fromJsonString(schema, new TextDecoder().decode(response));
  return wanted === "protobuf"
    ? toBinary(schema, value)
    : utf8(toJsonString(schema, value, { alwaysEmitImplicit: true }));
}

function statusIn(format: Format, code: Code, text: string): Uint8Array {
  const status = { code, message: text };
  return format === "protobuf"
    ? statusCodec.encode(status)
    : utf8(JSON.stringify({ ...status, details: [] }));
}
